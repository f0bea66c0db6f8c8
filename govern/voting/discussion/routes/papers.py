"""Who may read and add the papers that are attached to a comment."""

from typing import NamedTuple

from flask import url_for
from flask_babel import gettext as _

from govern.database import fetch
from govern.services.attachments.rules.places import Holder
from govern.voting.discussion.models import Comment
from govern.voting.discussion.queries.forum import Forum, get_forum
from govern.voting.discussion.rules.access import may_comment_on_motion, may_read_discussion
from govern.voting.votes.queries.votes import votes_of


class CommentInForum(NamedTuple):
    """A comment with the discussion it stands in."""

    comment: Comment
    forum: Forum


def _find_comment(comment_id: int) -> CommentInForum:
    comment = fetch(Comment, comment_id)
    latest_vote = votes_of(comment.motion_id)[-1]
    return CommentInForum(comment, get_forum(latest_vote.id))


def _why_fixed(found: CommentInForum) -> str:
    """Return why the papers of a comment can no longer change, or "" while they can."""
    if found.comment.disposition:
        return str(_("Comment answered"))
    return ""


PAPERS = Holder(
    find=_find_comment,
    lock=_find_comment,
    may_read=lambda actor, found: may_read_discussion(actor, found.forum),
    may_add=lambda actor, found: found.comment.user_id == actor.user_id and may_comment_on_motion(actor, found.forum),
    why_fixed=_why_fixed,
    name=lambda found: str(found.forum.motion.title),
    href=lambda found: url_for("discussion.index", vote_id=found.forum.vote.id, _anchor=f"comment-{found.comment.id}"),
    readers=lambda found: "body" if found.forum.confidential else "decision",
)
