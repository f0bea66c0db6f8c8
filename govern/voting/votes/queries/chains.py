"""Motions that take up earlier ones: what a decision follows, and what followed it."""

from typing import Any, NamedTuple

from sqlalchemy import ScalarSelect, Select, case, or_, select, true

from govern.extensions import db
from govern.voting.votes.models import Decision, Motion, Vote


class Step(NamedTuple):
    """A decision before or behind another one."""

    later: bool
    number: str
    title: str


def list_chain(motion: Motion) -> list[Step]:
    """Return the decisions that the motion takes up again, and those that took it up, by number."""
    later = Motion.id != motion.follows_id if motion.follows_id else true()
    statement = (
        select(later.label("later"), Decision.number, case((Vote.confidential, ""), else_=Decision.title))
        .select_from(Decision)
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.annulled_at.is_(None), or_(Motion.id == motion.follows_id, Motion.follows_id == motion.id))
    )
    return sorted(Step(*row) for row in db.session.execute(statement))


def text_of(vote_id: Any) -> ScalarSelect[str]:
    """What was decided by the vote with this key, as a column of a statement about it."""
    return select(Vote.text).where(Vote.id == vote_id).scalar_subquery()


def votes_taken_up(motion_id: int) -> Select[int]:
    """Keys of the votes that this motion takes up again, and of those they took up, as far back as it goes."""
    found = select(Motion.follows_id.label("id")).where(Motion.id == motion_id).cte(recursive=True)
    found = found.union(select(Motion.follows_id).join(found, Motion.id == found.c.id))
    return select(Vote.id).where(Vote.motion_id.in_(select(found.c.id)))
