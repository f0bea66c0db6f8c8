"""The comments on a motion."""

from collections.abc import Mapping, Sequence
from datetime import timedelta

from sqlalchemy import String, and_, cast, select

from govern.extensions import db
from govern.kernel.actor import Capacity
from govern.kernel.errors import NotFoundError
from govern.services.attachments.queries import PaperVersions, group_versions, with_papers
from govern.services.audit.models import AuditEntry
from govern.voting.discussion.models import Comment, CommentWording
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.lifecycle import VoteState

MOST_SHOWN = 500
TOLD_FOR = timedelta(days=7)
"""How long home says that a comment is answered."""
IS_PREPARED = in_state(VoteState.PREPARED)
IS_UNANSWERED = and_(Comment.parent_id.is_(None), Comment.late.is_(False), Comment.disposition.is_(None))


def list_comments(motion_id: int, *, limit: int | None = MOST_SHOWN) -> Sequence[Comment]:
    """Return the comments and replies in the order in which they were written."""
    statement = select(Comment).where(Comment.motion_id == motion_id).order_by(Comment.id).limit(limit)
    return db.session.scalars(statement).all()


def list_comments_with_papers(motion_id: int) -> tuple[list[Comment], Mapping[int, list[PaperVersions]]]:
    """Return the comments and replies in the order in which they were written, and their papers by comment id."""
    statement = select(Comment).where(Comment.motion_id == motion_id).order_by(Comment.id).limit(MOST_SHOWN)
    rows = db.session.execute(with_papers(statement, "comment", Comment.id)).all()
    # A comment comes once for each of its papers.
    comments = list(dict.fromkeys(comment for comment, _paper in rows))
    return comments, group_versions(paper for _comment, paper in rows)


def get_comment(motion_id: int, number: int) -> Comment:
    """Return a comment on this motion, or raise NotFoundError."""
    comment = db.session.get(Comment, number)
    if comment is None or comment.motion_id != motion_id:
        raise NotFoundError
    return comment


def list_wordings(comment_id: int) -> Sequence[CommentWording]:
    """Return the earlier wordings of a comment, oldest first."""
    statement = select(CommentWording).where(CommentWording.comment_id == comment_id).order_by(CommentWording.id)
    return db.session.scalars(statement).all()


def list_unanswered(motion_id: int) -> Sequence[Comment]:
    """Return the comments that await an answer, in the order in which they were written."""
    statement = select(Comment).where(Comment.motion_id == motion_id, IS_UNANSWERED)
    return db.session.scalars(statement.order_by(Comment.id).limit(MOST_SHOWN)).all()


def list_unanswered_of_departments(motion_id: int) -> Sequence[Comment]:
    """Return those of the comments that await an answer which a liaison wrote for a department."""
    # The log has the role in which it was written. A person may have two roles, and a department may be renamed.
    written_as_liaison = select(AuditEntry.id).where(
        AuditEntry.object_kind == "comment",
        AuditEntry.object_id == cast(Comment.id, String),
        AuditEntry.action == "comment.written",
        AuditEntry.hat.startswith(Capacity.LIAISON.value),
    )
    statement = select(Comment).where(Comment.motion_id == motion_id, IS_UNANSWERED, written_as_liaison.exists())
    return db.session.scalars(statement.order_by(Comment.id)).all()
