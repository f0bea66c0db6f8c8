"""When an appointment counts and when it gives its rights, as SQL conditions. Both end when its member leaves."""

from datetime import date
from functools import lru_cache
from typing import Any

from sqlalchemy import ColumnElement, Select, String, and_, case, exists, func, literal_column, or_, select
from sqlalchemy.orm import aliased

from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.models import Seat
from govern.people.members.models import Member, StatusChange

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


def stands_on(day: Any, post: Any = Appointment) -> ColumnElement[bool]:
    """Return the condition that an appointment has not ended by ``day``. It may not have begun or been agreed to
    yet.
    """
    return and_(or_(post.valid_to.is_(None), post.valid_to >= day), post.ended_at.is_(None))


def agreed_on(day: Any, post: Any = Appointment) -> ColumnElement[bool]:
    """Return the condition that an appointment has begun, was agreed to, and has not ended by ``day``.

    Unlike ``valid_on`` it holds for the people of a member that has left, who still answer for its dues.
    """
    return and_(stands_on(day, post), post.valid_from <= day, post.awaits.is_(None))


@lru_cache(maxsize=32)  # composing it takes longer than the database does with it
def lost_by(day: date, post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment gives nothing on ``day`` because a member has left, though nobody ended it."""
    return or_(has_left(post.member_id, day), and_(post.seat_id.is_not(None), seat_fell_vacant(day, post)))


def valid_on(day: date, post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment gives its rights on ``day``. Those of a member, and its seats, end when it leaves."""
    return and_(agreed_on(day, post), ~lost_by(day, post))


def is_registered(post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment waits for nobody, or only for its holder."""
    return or_(post.awaits.is_(None), post.awaits == Awaits.PERSON, post.awaits == Awaits.INVITATION)


def in_office_on(day: date, post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the office counts on ``day``, accepted or not. Reading and acting go by ``valid_on`` instead."""
    return and_(stands_on(day, post), post.valid_from <= day, is_registered(post), ~lost_by(day, post))


def ties_to_member(post: Any = Appointment) -> ColumnElement[bool]:
    """Condition: the appointment makes its holder one of the member's people, for seats and conflicts of interest.

    Before it is accepted only a delegate's does. A member gives the other roles by itself, and could otherwise pass its
    conflicts to anybody on the board by inviting them.
    """
    is_invited_delegate = and_(post.role == Role.DELEGATE, post.awaits == Awaits.PERSON)
    return and_(post.member_id.is_not(None), or_(post.awaits.is_(None), is_invited_delegate))


_VACATING = Member.__table__.alias(), aliased(Appointment), aliased(Appointment), Member.__table__.alias()


def seat_fell_vacant(day: Any, post: Any) -> ColumnElement[bool]:
    """Condition: since this seat was taken, a member left that it belongs to or that its holder acted for.

    Whoever acted for another member too keeps the seat; whoever comes to one later gets nothing back.
    """
    gone, acted, other, stayed = _VACATING
    of_seat = exists().where(Seat.id == post.seat_id, Seat.member_id == gone.c.id).correlate_except(Seat)
    of_holder = exists().where(
        acted.user_id == post.user_id,
        acted.member_id == gone.c.id,
        acted.valid_from < gone.c.left_on,
        ties_to_member(acted),
        stands_on(gone.c.left_on, acted),
    )
    acts_still = exists().where(
        other.user_id == post.user_id,
        other.valid_from < gone.c.left_on,
        agreed_on(day, other),
        stayed.c.id == other.member_id,
        or_(stayed.c.left_on.is_(None), stayed.c.left_on > day),
    )
    vacated = exists().where(
        gone.c.left_on > post.valid_from,
        gone.c.left_on <= day,
        or_(of_seat, of_holder.correlate_except(acted)),
        ~acts_still.correlate_except(other, stayed),
    )
    return vacated.correlate_except(gone)
