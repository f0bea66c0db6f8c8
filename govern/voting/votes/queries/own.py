"""Which line of a roll an actor votes for, who votes for none, and whether a ballot was cast for one."""

from typing import Any

from sqlalchemy import ColumnElement, FromClause, and_, exists, false, func, or_, select

from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.models import Appointment
from govern.people.bodies.models import Seat
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes.models import Ballot, BallotReceipt, Conflict, Elector, OptionBallot, Vote

TOOK_PART = or_(
    exists().where(Ballot.elector_id == Elector.id),
    exists().where(OptionBallot.elector_id == Elector.id),
    exists().where(BallotReceipt.elector_id == Elector.id),
)
"""Condition on Elector: it took part in its vote."""


def own(actor: Actor) -> ColumnElement[bool]:
    """Condition: the elector is the one this actor may vote for."""
    if actor.capacity is Capacity.MEMBER:
        return and_(Elector.member_id == actor.member_id, Elector.kind == ElectorKind.MEMBER)
    if actor.seat_id is not None:
        return Elector.seat_id == actor.seat_id
    return false()


def is_bound(user_id: Any, vote_id: Any) -> ColumnElement[bool]:
    """Condition: the person has a conflict of interest, as queries.papers says it, at some time while the vote runs."""
    line, conflict = Elector.__table__.alias("recused"), Conflict.__table__.alias("off_roll")
    return or_(_acts_for(user_id, vote_id, line, line.c.recused.is_(True)), _acts_for(user_id, vote_id, conflict))


def _acts_for(user_id: Any, vote_id: Any, line: FromClause, *which: ColumnElement[bool]) -> ColumnElement[bool]:
    post, vote = Appointment.__table__.alias("post"), Vote.__table__.alias("run")
    seats_of_member = select(Seat.id).where(Seat.member_id == line.c.member_id)
    other = Appointment.__table__.alias("other")
    # A seat says for whom somebody acts only where nothing else does.
    acts_elsewhere = exists().where(
        other.c.user_id == post.c.user_id,
        other.c.member_id.is_not(None),
        other.c.ended_at.is_(None),
        other.c.awaits.is_(None),
        other.c.valid_from <= func.date(vote.c.closes_at),
        or_(other.c.valid_to.is_(None), other.c.valid_to >= vote.c.record_date),
    )
    return exists().where(
        vote.c.id == vote_id,
        line.c.vote_id == vote.c.id,
        *which,
        post.c.user_id == user_id,
        post.c.ended_at.is_(None),
        post.c.awaits.is_(None),
        post.c.valid_from <= func.date(vote.c.closes_at),
        or_(post.c.valid_to.is_(None), post.c.valid_to >= vote.c.record_date),
        or_(
            post.c.member_id == line.c.member_id,
            post.c.seat_id == line.c.seat_id if "seat_id" in line.c else false(),
            and_(post.c.seat_id.in_(seats_of_member), ~acts_elsewhere),
        ),
    )
