"""Terms of office: who held which office or seat, from when to when."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Row, and_, case, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import start_of_day_here
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import GONE, has_left, is_registered, stands_on
from govern.people.accounts.rules.names import seat_label
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member, StatusChange
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here


@dataclass(frozen=True, slots=True)
class Term:
    """Somebody in an office or a seat from the first to the last day; ``last`` is None where no end is known.

    ``label``: for whom or what; a seat is called after the organisation its holder acted for when taking it. ``body``:
    the one the seat is in, "" for other offices.
    """

    post: Appointment
    user: User
    label: str
    body: str
    first: date
    last: date | None

    @property
    def ends(self) -> date | None:
        """Return the last day of the term, whether or not the person then stays until somebody follows."""
        return self.last or self.post.term_to

    def holds_on(self, day: date) -> bool:
        """Tell whether the office was held at the end of ``day``. Somebody replaced that day no longer holds it."""
        lasts = self.last is None or self.last > day or (self.last == day and self.post.ended_at is None)
        return self.first <= day and lasts


def list_terms(  # noqa: PLR0913 - its filters
    *,
    member_id: int | None = None,
    user_id: int | None = None,
    body_id: int | None = None,
    department_id: int | None = None,
    role: Role | None = None,
    awaited: bool = False,
) -> list[Term]:
    """Return the past, present and future terms that match the given arguments, the newest first.

    Who presides over a body has its seat in two roles: that is one term. ``awaited`` adds those that wait to be agreed.
    """
    # An appointment that was declined or withdrawn before its holder accepted is no term.
    counts = or_(Appointment.awaits.is_(None), and_(is_registered(), Appointment.ended_at.is_(None)))
    if awaited:
        counts = or_(counts, stands_on(today_here()))
    wanted: dict[Any, Any] = {Appointment.member_id: member_id, Appointment.user_id: user_id, Seat.body_id: body_id}
    wanted |= {Appointment.department_id: department_id, Appointment.role: role}
    owner = aliased(Member)
    acted = aliased(Appointment)
    acted_then = and_(acted.user_id == Appointment.user_id, _held_on(acted, Appointment.valid_from))
    belonged_then = or_(Member.left_on.is_(None), Member.left_on > Appointment.valid_from)
    acted_for = select(Member.name).join(acted, acted.member_id == Member.id)
    acted_for = acted_for.where(acted_then, belonged_then).order_by(acted.id)
    for_owner = select(acted.id).where(acted_then, acted.member_id == Seat.member_id).correlate(Appointment, Seat)
    statement = (
        select(
            Appointment,
            User,
            func.coalesce(Member.name, Seat.label, Department.name, Appointment.title),
            Body.name,
            owner.name,
            case((for_owner.exists(), owner.name), else_=acted_for.limit(1).correlate(Appointment).scalar_subquery()),
            _left_on(),
        )
        .join(Appointment.user)
        .outerjoin(Member, Member.id == Appointment.member_id)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .outerjoin(owner, owner.id == Seat.member_id)
        .outerjoin(Seat.body)
        .outerjoin(Department, Department.id == Appointment.department_id)
        .where(counts, *(key == value for key, value in wanted.items() if value is not None))
        .order_by(Appointment.valid_from.desc(), (Appointment.role != Role.CHAIR), Appointment.id.desc())
    )
    return list(_each_once(db.session.execute(statement)))


def _held_on(post: Any, day: Any) -> ColumnElement[bool]:
    """Condition: the appointment was in force on a day that may have passed, whatever became of it since."""
    lasted = or_(post.valid_to.is_(None), post.valid_to >= day)
    return and_(post.valid_from <= day, lasted, or_(post.ended_at.is_(None), post.ended_at >= start_of_day_here(day)))


def _left_on() -> ColumnElement[date]:
    """Return, as a column, the day on which an appointment lapsed because a member left the cluster.

    That is the appointment's own member or, for a seat, the one it belongs to or its holder acted for. A holder who
    also acts for another member keeps the seat.
    """
    gone = aliased(StatusChange)
    acted = aliased(Appointment)
    other = aliased(Appointment)
    day = gone.valid_from
    seat_of = select(Seat.id).where(Seat.id == Appointment.seat_id, Seat.member_id == gone.member_id)
    sat_for = select(acted.id).where(
        acted.user_id == Appointment.user_id, acted.member_id == gone.member_id, _held_on(acted, day)
    )
    acts_for_another = select(other.id).where(
        other.user_id == Appointment.user_id,
        other.member_id.is_not(None),
        _held_on(other, day),
        ~has_left(other.member_id, day),
    )
    vacated = and_(
        Appointment.seat_id.is_not(None),
        or_(seat_of.correlate(Appointment, gone).exists(), sat_for.correlate(Appointment, gone).exists()),
        ~acts_for_another.correlate(Appointment, gone).exists(),
    )
    return (
        select(func.min(day))
        .where(gone.status.in_(GONE), day > Appointment.valid_from, has_left(gone.member_id, day))
        .where(or_(gone.member_id == Appointment.member_id, vacated))
        .correlate(Appointment)
        .scalar_subquery()
    )


def _each_once(rows: Iterable[Row[*tuple[Any, ...]]]) -> Iterator[Term]:
    """Turn the rows of ``list_terms`` into terms, without duplicates and those that ended before they began."""
    zone = get_cluster().zone
    seen = set()
    for post, user, label, body, belongs, acted_for, left_on in rows:
        last = _last_day(post, left_on, zone)
        if last is not None and last < post.valid_from:
            continue
        # A chair holds its seat by two appointments, which are one term. The minus keeps other keys apart from seats'.
        key = (user.id, post.seat_id or -post.id, post.valid_from, last)
        if key in seen:
            continue
        seen.add(key)
        name = label or get_cluster().name
        if post.seat_id:
            name = seat_label(label, belongs=belongs or "", sits=acted_for or "")
        yield Term(post=post, user=user, label=name, body=body or "", first=post.valid_from, last=last)


def _last_day(post: Appointment, left_on: date | None, zone: str) -> date | None:
    """Return the earliest of the planned last day, the day it was ended, and the day before its member left."""
    days = []
    if post.valid_to:
        days.append(post.valid_to)
    if post.ended_at:
        days.append(clock.local_day(post.ended_at, zone))
    if left_on:
        days.append(left_on - timedelta(days=1))
    return min(days, default=None)
