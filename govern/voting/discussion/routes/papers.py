"""Papers of comments and replies, as govern.services.attachments asks about them."""

from typing import NamedTuple

from flask import url_for

from govern.database import fetch
from govern.kernel.messages import gettext as _
from govern.services.attachments.rules import Holder
from govern.voting.discussion import rules
from govern.voting.discussion.models import Comment
from govern.voting.discussion.queries import Forum, get_forum
from govern.voting.votes.queries.records import votes_of


class Said(NamedTuple):
    """A comment with the discussion it stands in."""

    comment: Comment
    forum: Forum


def _find(comment_id: int) -> Said:
    comment = fetch(Comment, comment_id)
    return Said(comment, get_forum(votes_of(comment.motion_id)[-1].id))


def _why_fixed(said: Said) -> str:
    return _("The comment has its answer.") if said.comment.disposition else ""


PAPERS = Holder(
    find=_find,
    lock=_find,
    reads=lambda actor, said: rules.may_read_discussion(actor, said.forum),
    adds=lambda actor, said: said.comment.user_id == actor.user_id and rules.may_comment(actor, said.forum),
    fixed=_why_fixed,
    name=lambda said: str(said.forum.motion.title),
    href=lambda said: url_for("discussion.index", vote_id=said.forum.vote.id, _anchor=f"comment-{said.comment.id}"),
    readers=lambda said: "body" if said.forum.confidential else "decision",
)
