"""Conditions on the lines of a roll: whose they are, who took part, and who may cast their ballot."""

from typing import Any

from sqlalchemy import ColumnElement, FromClause, Select, and_, exists, false, or_, select

from govern.database import start_of_day_here
from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import is_registered, ties_to_member
from govern.people.bodies.models import Seat
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes import signals
from govern.voting.votes.models import Ballot, BallotReceipt, Conflict, Elector, OptionBallot, Vote
from govern.voting.votes.rules.lifecycle import Room

TOOK_PART = or_(
    exists().where(Ballot.elector_id == Elector.id),
    exists().where(OptionBallot.elector_id == Elector.id),
    exists().where(BallotReceipt.elector_id == Elector.id),
)
"""Condition on Elector: it took part in its vote."""


def is_own_elector(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the elector is the one that this actor may vote for."""
    if actor.capacity is Capacity.MEMBER:
        return and_(Elector.member_id == actor.member_id, Elector.kind == ElectorKind.MEMBER)
    if actor.seat_id is not None:
        return Elector.seat_id == actor.seat_id
    return false()


def is_bound(user_id: Any, vote_id: Any) -> ColumnElement[bool]:
    """Return the condition that the person acts, at some time while the vote runs, for somebody with a conflict."""
    return exists().where(
        _VOTE.c.id == vote_id,
        _POST.c.user_id == user_id,
        _holds_during_vote(_POST),
        or_(_acts_for(_RECUSED, _RECUSED.c.recused.is_(True)), _acts_for(_OFF_ROLL)),
    )


def has_conflict(member_id: Any, vote_id: Any) -> ColumnElement[bool]:
    """Return the condition that the vote opened with a conflict of this member, whether or not it has a vote."""
    recused = exists().where(
        _RECUSED.c.vote_id == vote_id, _RECUSED.c.member_id == member_id, _RECUSED.c.recused.is_(True)
    )
    off_roll = exists().where(_OFF_ROLL.c.vote_id == vote_id, _OFF_ROLL.c.member_id == member_id)
    return or_(recused.correlate_except(_RECUSED), off_roll.correlate_except(_OFF_ROLL))


def has_frozen_conflicts(vote_id: Any) -> ColumnElement[bool]:
    """Return the condition that a vote opened with any conflict. Most did not, and then nobody need be looked at."""
    recused = exists().where(_RECUSED.c.vote_id == vote_id, _RECUSED.c.recused.is_(True))
    return or_(recused, exists().where(_OFF_ROLL.c.vote_id == vote_id))


# These are made once, because a new alias costs more than the database's answer.
_POST = Appointment.__table__.alias("post")

_OTHER_POST = Appointment.__table__.alias("other")

_VOTE = Vote.__table__.alias("run")

_RECUSED = Elector.__table__.alias("recused")

_OFF_ROLL = Conflict.__table__.alias("off_roll")


def _holds_during_vote(post: FromClause) -> ColumnElement[bool]:
    """Return the condition that an appointment counts on some day between opening and closing."""
    return and_(
        post.c.ended_at.is_(None),
        # The hand of somebody who has not accepted can be recorded too.
        or_(ties_to_member(post.c), and_(post.c.member_id.is_(None), is_registered(post.c))),
        start_of_day_here(post.c.valid_from) < _VOTE.c.closes_at,
        or_(post.c.valid_to.is_(None), post.c.valid_to >= _VOTE.c.record_date),
    )


def _acts_for(line: FromClause, *which: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition that ``_POST`` is for the member or seat of a row of ``line`` that meets ``which``.

    ``line`` is the roll, or the table of conflicts off the roll, which has no seats.
    """
    represents_member = _POST.c.member_id == line.c.member_id
    holds_seat = _POST.c.seat_id == line.c.seat_id if "seat_id" in line.c else false()
    # A seat says for which member somebody acts only where no appointment for a member does.
    represents_any_member = (
        exists()
        .where(
            _OTHER_POST.c.user_id == _POST.c.user_id,
            _OTHER_POST.c.member_id.is_not(None),
            _holds_during_vote(_OTHER_POST),
        )
        .correlate(_POST, _VOTE)
    )
    seats_of_member = select(Seat.id).where(Seat.member_id == line.c.member_id)
    sits_for_member = and_(_POST.c.seat_id.in_(seats_of_member), ~represents_any_member)
    is_for_line = or_(represents_member, holds_seat, sits_for_member)
    return exists().where(line.c.vote_id == _VOTE.c.id, *which, is_for_line).correlate(_POST, _VOTE)


def is_in_room(user_id: Any = None) -> ColumnElement[bool]:
    """Return the condition on Elector that somebody is present for it in the meeting that holds its vote.

    With ``user_id`` it must be this person, or somebody whom the attendance list knows by name alone.
    """
    here = signals.people_here.get().c
    for_member = and_(Elector.kind == ElectorKind.MEMBER, here.member_id == Elector.member_id)
    conditions = [here.vote_id == Elector.vote_id, or_(for_member, here.seat_id == Elector.seat_id)]
    if user_id is not None:
        conditions.append(or_(here.user_id == user_id, here.user_id.is_(None)))
    return exists().where(*conditions).correlate(Elector)


def is_away(user_id: Any) -> ColumnElement[bool]:
    """Return the condition on Elector that its vote is held in a meeting, and is on paper or without this person."""
    cannot_vote_here = or_(_VOTE.c.room == Room.PAPER, ~is_in_room(user_id))
    return exists().where(_VOTE.c.id == Elector.vote_id, _VOTE.c.room.is_not(None), cannot_vote_here).correlate(Elector)


Cast = type[Ballot] | type[OptionBallot] | type[BallotReceipt]


def gate_columns(cast: Cast, user_id: Any) -> list[ColumnElement[Any]]:
    """Return the columns that say whether a person may cast an elector's ballot; ``behind_gates`` adds their joins.

    They tell whether the person's interests must be and are confirmed, who cast the ballot that is in the table
    ``cast`` already, whether the person also acts for somebody with a conflict (``bound``), and whether they are
    missing from the meeting that votes (``away``).
    """
    return [
        InterestDuty.asked_at.label("asked_at"),
        InterestConfirmation.valid_until.label("confirmed_until"),
        cast.rank.label("standing_rank"),
        cast.user_id.label("standing_user"),
        is_bound(user_id, Elector.vote_id).label("bound"),
        is_away(user_id).label("away"),
    ]


def behind_gates(statement: Select[*tuple[Any, ...]], user_id: Any) -> Select[*tuple[Any, ...]]:
    """Join the tables that ``gate_columns`` needs, so that casting reads everything in one statement."""
    return statement.outerjoin(InterestDuty, InterestDuty.id == 1).outerjoin(
        InterestConfirmation, InterestConfirmation.user_id == user_id
    )
