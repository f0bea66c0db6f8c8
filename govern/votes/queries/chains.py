"""Motions that take up earlier ones: what a decision follows, and what followed it."""

from typing import Any, NamedTuple

from sqlalchemy import Row, ScalarSelect, Select, case, select
from sqlalchemy.orm import aliased

from govern.votes.models import Decision, Motion, Vote
from govern.votes.queries.notes import joined, pairs


class Step(NamedTuple):
    """A decision before or behind another one."""

    later: bool
    number: str
    title: str


def with_chain(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    """The statement about motions with two more columns, which ``chain_of`` reads; no further statement."""
    other, vote, decision = aliased(Motion), aliased(Vote), aliased(Decision)
    decided = (
        select(decision.number.label("label"), case((vote.confidential, ""), else_=decision.title).label("told"))
        .join(vote, vote.id == decision.vote_id)
        .join(other, other.id == vote.motion_id)
        .where(vote.annulled_at.is_(None))
    )
    return statement.add_columns(
        joined(decided.where(other.id == Motion.follows_id), Motion).label("before"),
        joined(decided.where(other.follows_id == Motion.id), Motion).label("after"),
    )


def chain_of(row: Row[*tuple[Any, ...]]) -> list[Step]:
    """What the motion of this row takes up again, and what took it up, by number."""
    return [Step(later, *pair) for later, told in ((False, row.before), (True, row.after)) for pair in pairs(told)]


def text_of(vote_id: Any) -> ScalarSelect[str]:
    """What was decided by the vote with this key, as a column of a statement about it."""
    return select(Vote.text).where(Vote.id == vote_id).scalar_subquery()


def votes_taken_up(motion_id: int) -> Select[int]:
    """Keys of the votes that this motion takes up again, and of those they took up, as far back as it goes."""
    found = select(Motion.follows_id.label("id")).where(Motion.id == motion_id).cte(recursive=True)
    found = found.union(select(Motion.follows_id).join(found, Motion.id == found.c.id))
    return select(Vote.id).where(Vote.motion_id.in_(select(found.c.id)))
