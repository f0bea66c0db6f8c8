"""What other pages show of a discussion."""

from typing import Any

from sqlalchemy import select

from govern import texts
from govern.extensions import db
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.discussion.queries import list_unanswered
from govern.voting.discussion.routes.words import ANSWERS, STATES
from govern.voting.votes.queries.dossiers import Papers
from govern.voting.votes.queries.records import VoteDetail


def tell_discussion(papers: Papers) -> dict[str, Any]:
    """Comments with their replies, and amendments word by word."""
    comments = db.session.scalars(select(Comment).filter_by(motion_id=papers.motion_id).order_by(Comment.id)).all()
    amendments = db.session.scalars(select(Amendment).filter_by(motion_id=papers.motion_id).order_by(Amendment.id))
    replies = dict[int, list[Comment]]()
    for comment in comments:
        if comment.parent_id is not None:
            replies.setdefault(comment.parent_id, []).append(comment)
    return {
        "remarks": [(each, replies.get(each.id, [])) for each in comments if each.parent_id is None],
        "amendments": [(each, texts.diff_words(each.old_text, each.new_text)) for each in amendments],
        "answers": ANSWERS,
        "settled": STATES,
    }


def tell_unanswered(sheet: VoteDetail) -> dict[str, Any]:
    """Comments that must be answered before the vote opens."""
    return {"unanswered": list_unanswered(sheet.motion.id)}
