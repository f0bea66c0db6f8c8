"""When an appointment counts and when it gives its rights, as SQL conditions. Both end when its member leaves."""

from collections.abc import Collection
from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import Any

from sqlalchemy import ColumnElement, Select, String, and_, case, exists, func, literal_column, or_, select
from sqlalchemy.orm import aliased

from govern.database import start_of_day_here
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import UNACCEPTED, Awaits, Ending
from govern.people.bodies.models import Seat
from govern.people.members.models import Member, StatusChange
from govern.services.cluster.queries import get_cluster, today_here

GONE = (
    literal_column("'resigned'", String),
    literal_column("'excluded'", String),
    literal_column("'mistaken'", String),
)
"""The statuses of a member that has left."""
_CHANGES = StatusChange.__table__.alias(), StatusChange.__table__.alias()
"""Made once: a new alias costs more than the database's answer."""


def recorded_status(member_id: Any, day: Any) -> ColumnElement[Any]:
    """Return, as a column, the member's status on ``day`` by its recorded changes; NULL if it never changed."""
    begun, coming = _CHANGES
    last = (
        select(begun.c.status)
        .where(begun.c.member_id == member_id, begun.c.valid_from <= day)
        .order_by(begun.c.valid_from.desc(), begun.c.id.desc())
    )
    before = (
        select(coming.c.before)
        .where(coming.c.member_id == member_id, coming.c.valid_from > day)
        .order_by(coming.c.valid_from, coming.c.id)
    )
    # Before its first change, a member had the status which that change started from.
    return func.coalesce(_first_value(last, begun), _first_value(before, coming))


_LEAVER = Member.__table__.alias()


def has_left(member_id: Any, day: Any) -> ColumnElement[bool]:
    """Condition: the member had left the cluster by ``day``, its first day outside included; false without a member."""
    member = _LEAVER
    is_out = and_(member.c.status.in_(GONE), or_(member.c.left_on.is_(None), member.c.left_on <= day))
    unchanged = select(case((is_out, GONE[0]), else_="")).where(member.c.id == member_id)
    return func.coalesce(recorded_status(member_id, day), _first_value(unchanged, member), "").in_(GONE)


def _first_value(statement: Select[Any], own: Any) -> ColumnElement[Any]:
    """Return the statement's first value as a subquery. All tables but ``own`` are those of the enclosing statement."""
    return statement.limit(1).correlate_except(own).scalar_subquery()


def stands_on(day: Any, appointment: Any = Appointment) -> ColumnElement[bool]:
    """Return the condition that an appointment has not ended by ``day``. It may not have begun or been agreed to
    yet.
    """
    return and_(or_(appointment.valid_to.is_(None), appointment.valid_to >= day), appointment.ended_at.is_(None))


def agreed_on(day: Any, appointment: Any = Appointment) -> ColumnElement[bool]:
    """Return the condition that an appointment has begun, was agreed to, and has not ended by ``day``.

    Unlike ``valid_on`` it holds for the people of a member that has left, who still answer for its dues.
    """
    return and_(stands_on(day, appointment), appointment.valid_from <= day, appointment.awaits.is_(None))


@lru_cache(maxsize=32)  # composing it takes longer than the database does with it
def lost_by(day: date, appointment: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment gives nothing on ``day`` because a member has left, though nobody ended it."""
    return or_(
        has_left(appointment.member_id, day), and_(appointment.seat_id.is_not(None), seat_fell_vacant(day, appointment))
    )


def valid_on(day: date, appointment: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment gives its rights on ``day``. Those of a member, and its seats, end when it leaves."""
    return and_(agreed_on(day, appointment), ~lost_by(day, appointment))


_CARRYING = Seat.__table__.alias()


def is_treasurer_by_seat(day: Any) -> ColumnElement[bool]:
    """Condition: the appointment is to a seat that carries the role of treasurer. Ask besides whether it is valid.

    The role is derived here and stored with no person, so nothing that changes a seat's holder or dates can miss it.
    """
    carrying = select(_CARRYING.c.id).where(_CARRYING.c.carries_treasurer, ~_CARRYING.c.abolished)
    return and_(Appointment.seat_id.is_not(None), Appointment.seat_id.in_(carrying), ~_has_given_way(day, Appointment))


def gives_rights(day: date, *, once_accepted: bool = False) -> ColumnElement[bool]:
    """Return ``valid_on`` or, with ``once_accepted``, the condition that only its holder's acceptance is missing."""
    if once_accepted:
        return and_(stands_on(day), Appointment.valid_from <= day, Appointment.awaits.in_(UNACCEPTED), ~lost_by(day))
    return valid_on(day)


def gives_role(roles: Collection[Role], day: date, *, once_accepted: bool = False) -> ColumnElement[bool]:
    """Condition: the appointment gives one of ``roles`` on ``day``, by itself or through its seat."""
    has_role: ColumnElement[bool] = Appointment.role.in_(roles)
    if Role.TREASURER in roles:
        has_role = or_(has_role, is_treasurer_by_seat(day))
    return and_(has_role, gives_rights(day, once_accepted=once_accepted))


def is_registered(appointment: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment waits for nobody, or only for its holder."""
    return or_(
        appointment.awaits.is_(None), appointment.awaits == Awaits.PERSON, appointment.awaits == Awaits.INVITATION
    )


def is_term(appointment: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment is or was a term of office. One that was declined, or made by mistake, never was."""
    return and_(is_registered(appointment), or_(appointment.ending.is_(None), appointment.ending == Ending.SERVED))


def in_office_on(day: date, appointment: Any = Appointment, *, at: datetime | None = None) -> ColumnElement[bool]:
    """Condition: the office is held at the end of ``day``, accepted or not, whatever has become of it since.

    This is the one answer for pages, attendance lists and rolls. Access and recipients go by ``valid_on``.
    ``at``: an instant of that day that has passed, such as the start of a meeting after which somebody resigned.
    """
    if at is None and day >= today_here():
        # Nothing has happened since, which makes the question much cheaper.
        return and_(
            stands_on(day, appointment),
            appointment.valid_from <= day,
            is_registered(appointment),
            ~lost_by(day, appointment),
            ~_has_given_way(day, appointment),
        )
    day_ends = last_instant_of(day)
    return _was_in_office(day, appointment, at or day_ends, day_ends)


def could_act_on(day: date, at: datetime | None = None) -> ColumnElement[bool]:
    """Condition: the appointment was accepted and in office then. It says nothing about the holder's rights now."""
    return and_(in_office_on(day, at=at), Appointment.awaits.is_(None))


def last_instant_of(day: date) -> datetime:
    """Return the last microsecond of a day in the cluster."""
    # The calendar has no day after its last one.
    day = min(day, date.max - timedelta(days=2))
    return clock.end_of_day(day, get_cluster().zone) - timedelta(microseconds=1)


_OTHER_HOLDER = aliased(Appointment)
_OLD_SEAT = aliased(Seat)
_NEW_SEAT = aliased(Seat)


def _has_same_office(appointment: Any, other: Any) -> ColumnElement[bool]:
    are_delegates = and_(
        appointment.role == Role.DELEGATE, other.role == Role.DELEGATE, other.member_id == appointment.member_id
    )
    return or_(other.seat_id == appointment.seat_id, are_delegates)


@lru_cache(maxsize=32)  # composing it takes longer than the database does with it
def _has_given_way(day: date, appointment: Any) -> ColumnElement[bool]:
    """Condition: ``day``, today or later, is the last of this term and the first of a successor, who has all of it.

    Somebody whom an earlier release let stay beside a successor still has rights, so is not hidden: Home asks.
    """
    other = _OTHER_HOLDER
    is_followed = exists().where(
        other.seat_id == appointment.seat_id,
        other.user_id != appointment.user_id,
        other.valid_from == day,
        other.ended_at.is_(None),
        is_registered(other),
    )
    is_last_day = and_(appointment.valid_to.is_not(None), appointment.valid_to == day, appointment.valid_from < day)
    return and_(is_last_day, is_followed.correlate_except(other))


@lru_cache(maxsize=32)
def _was_in_office(day: date, appointment: Any, moment: datetime, day_ends: datetime) -> ColumnElement[bool]:
    other = _OTHER_HOLDER
    # On the day of a handover, the office is the predecessor's until it is taken from them.
    has_yet_to_leave = and_(appointment.valid_from == day, other.id < appointment.id, other.ended_at <= day_ends)
    # Where no instant is known, as in imported terms, the successor has the whole day.
    gives_way = and_(appointment.ended_at.is_(None), or_(appointment.valid_to == day, appointment.term_to.is_not(None)))
    has_taken_over = and_(gives_way, other.valid_from > appointment.valid_from)
    is_anothers = exists().where(
        _has_same_office(appointment, other), _runs_at(day, other, moment), or_(has_yet_to_leave, has_taken_over)
    )
    # Nor does somebody who changes seats within a body have the new one before they have left the old one.
    sits_elsewhere = exists().where(
        other.user_id == appointment.user_id,
        has_yet_to_leave,
        _runs_at(day, other, moment),
        _NEW_SEAT.id == appointment.seat_id,
        _OLD_SEAT.id == other.seat_id,
        _OLD_SEAT.body_id == _NEW_SEAT.body_id,
    )
    return and_(
        _runs_at(day, appointment, moment),
        ~is_anothers.correlate_except(other),
        ~sits_elsewhere.correlate_except(other, _OLD_SEAT, _NEW_SEAT),
        ~has_left(appointment.member_id, day),
        func.coalesce(lapsed_on(appointment), date.max) > day,
    )


def _runs_at(day: date, appointment: Any, moment: datetime) -> ColumnElement[bool]:
    lasts = or_(appointment.valid_to.is_(None), appointment.valid_to >= day)
    is_not_ended = or_(appointment.ended_at.is_(None), appointment.ended_at > moment)
    return and_(is_term(appointment), appointment.valid_from <= day, lasts, is_not_ended)


def ran_on(appointment: Any, day: Any) -> ColumnElement[bool]:
    """Condition: the appointment was in force for some of a day that may have passed, whatever became of it since."""
    lasted = or_(appointment.valid_to.is_(None), appointment.valid_to >= day)
    return and_(
        is_term(appointment),
        appointment.valid_from <= day,
        lasted,
        or_(appointment.ended_at.is_(None), appointment.ended_at >= start_of_day_here(day)),
    )


@lru_cache(maxsize=8)
def lapsed_on(appointment: Any = Appointment) -> ColumnElement[date]:
    """Return, as a column, the day on which an appointment lapsed because a member left the cluster.

    That is the appointment's own member or, for a seat, the one it belongs to or its holder acted for. A holder who
    also acts for another member keeps the seat.
    """
    gone = aliased(StatusChange)
    acted = aliased(Appointment)
    other = aliased(Appointment)
    day = gone.valid_from
    seat_of = select(Seat.id).where(Seat.id == appointment.seat_id, Seat.member_id == gone.member_id)
    sat_for = select(acted.id).where(
        acted.user_id == appointment.user_id,
        acted.member_id == gone.member_id,
        ties_to_member(acted),
        acted.valid_from < day,
        ran_on(acted, day),
    )
    acts_for_another = select(other.id).where(
        other.user_id == appointment.user_id,
        other.member_id.is_not(None),
        other.awaits.is_(None),
        other.valid_from < day,
        ran_on(other, day),
        ~has_left(other.member_id, day),
    )
    vacated = and_(
        appointment.seat_id.is_not(None),
        or_(seat_of.correlate(appointment, gone).exists(), sat_for.correlate(appointment, gone).exists()),
        ~acts_for_another.correlate(appointment, gone).exists(),
    )
    return (
        select(func.min(day))
        .where(gone.status.in_(GONE), day > appointment.valid_from, has_left(gone.member_id, day))
        .where(or_(gone.member_id == appointment.member_id, vacated))
        .correlate(appointment)
        .scalar_subquery()
    )


def ties_to_member(appointment: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment makes its holder one of the member's people, for seats and conflicts of interest.

    Before it is accepted only a delegate's does. A member gives the other roles by itself, and could otherwise pass its
    conflicts to anybody on the board by inviting them.
    """
    is_invited_delegate = and_(appointment.role == Role.DELEGATE, appointment.awaits == Awaits.PERSON)
    return and_(appointment.member_id.is_not(None), or_(appointment.awaits.is_(None), is_invited_delegate))


_VACATING = Member.__table__.alias(), aliased(Appointment), aliased(Appointment), Member.__table__.alias()


def seat_fell_vacant(day: Any, appointment: Any) -> ColumnElement[bool]:
    """Condition: since this seat was taken, a member left that it belongs to or that its holder acted for.

    Whoever acted for another member too keeps the seat; whoever comes to one later gets nothing back.
    """
    gone, acted, other, stayed = _VACATING
    of_seat = exists().where(Seat.id == appointment.seat_id, Seat.member_id == gone.c.id).correlate_except(Seat)
    of_holder = exists().where(
        acted.user_id == appointment.user_id,
        acted.member_id == gone.c.id,
        acted.valid_from < gone.c.left_on,
        ties_to_member(acted),
        stands_on(gone.c.left_on, acted),
    )
    acts_still = exists().where(
        other.user_id == appointment.user_id,
        other.valid_from < gone.c.left_on,
        agreed_on(day, other),
        stayed.c.id == other.member_id,
        or_(stayed.c.left_on.is_(None), stayed.c.left_on > day),
    )
    vacated = exists().where(
        gone.c.left_on > appointment.valid_from,
        gone.c.left_on <= day,
        or_(of_seat, of_holder.correlate_except(acted)),
        ~acts_still.correlate_except(other, stayed),
    )
    return vacated.correlate_except(gone)
