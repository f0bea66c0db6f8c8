"""What the dossier, and the page that opens a vote, show of its discussion."""

from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.discussion.queries.comments import list_unanswered, list_unanswered_of_departments
from govern.voting.discussion.routes.labels import ANSWERS, STATES
from govern.voting.votes.queries.dossiers import DossierContents
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes import wording


def describe_discussion(dossier: DossierContents) -> dict[str, Any]:
    """Return the template values for a dossier: comments with their replies, and amendments compared word by word."""
    comments = db.session.scalars(select(Comment).filter_by(motion_id=dossier.motion_id).order_by(Comment.id)).all()
    amendments = db.session.scalars(select(Amendment).filter_by(motion_id=dossier.motion_id).order_by(Amendment.id))
    replies: dict[int, list[Comment]] = {}
    for comment in comments:
        if comment.parent_id is not None:
            replies.setdefault(comment.parent_id, []).append(comment)
    threads = [(comment, replies.get(comment.id, [])) for comment in comments if comment.parent_id is None]
    compared = [(amendment, wording.diff_words(amendment.old_text, amendment.new_text)) for amendment in amendments]
    return {"remarks": threads, "amendments": compared, "answers": ANSWERS, "settled": STATES}


def describe_unanswered(vote: VoteDetail) -> dict[str, Any]:
    """Return the template values for the comments that have no answer as the vote is about to open."""
    unanswered = list_unanswered(vote.motion.id)
    department_waits = bool(unanswered and list_unanswered_of_departments(vote.motion.id))
    return {"unanswered": unanswered, "department_waits": department_waits}
