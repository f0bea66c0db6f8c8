"""Terms of office: who held which office or seat, from when to when."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Row, and_, case, false, func, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import join_targets, target_label
from govern.people.accounts.queries.validity import in_office_on, is_term, lapsed_on, ran_on, stands_on
from govern.people.accounts.rules.appointments import UNACCEPTED
from govern.people.accounts.rules.names import seat_label
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here


@dataclass(frozen=True, slots=True)
class Term:
    """Somebody in an office or a seat from the first to the last day; ``last`` is None where no end is known.

    ``label``: for whom or what; a seat is called after the organisation its holder acted for when taking it. ``body``:
    the one the seat is in, "" for other offices. ``is_held``: on the day that ``list_terms`` was asked about.
    """

    appointment: Appointment
    user: User
    label: str
    body: str
    first: date
    last: date | None
    is_held: bool

    @property
    def ends(self) -> date | None:
        """Return the last day of the term, whether or not the person then stays until somebody follows."""
        return self.last or self.appointment.term_to


def list_terms(  # noqa: PLR0913 - its filters
    *,
    member_id: int | None = None,
    user_id: int | None = None,
    body_id: int | None = None,
    seat_id: int | None = None,
    department_id: int | None = None,
    role: Role | None = None,
    awaited: bool = False,
    day: date | None = None,
) -> list[Term]:
    """Return the past, present and future terms that match the given arguments, the newest first.

    A chair of earlier releases has the seat in two roles: that is one term.
    ``awaited`` adds those that wait to be agreed.
    """
    counts = is_term()
    if awaited:
        counts = or_(counts, stands_on(today_here()))
    wanted: dict[Any, Any] = {Appointment.member_id: member_id, Appointment.user_id: user_id, Seat.body_id: body_id}
    wanted |= {Appointment.department_id: department_id, Appointment.role: role, Appointment.seat_id: seat_id}
    owner = aliased(Member)
    acted = aliased(Appointment)
    acted_then = and_(acted.user_id == Appointment.user_id, ran_on(acted, Appointment.valid_from))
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
            lapsed_on(),
            in_office_on(day) if day else false(),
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


def _each_once(rows: Iterable[Row[*tuple[Any, ...]]]) -> Iterator[Term]:
    """Turn the rows of ``list_terms`` into terms, without duplicates and those that ended before they began."""
    zone = get_cluster().zone
    seen = set()
    for appointment, user, label, body, belongs, acted_for, left_on, is_held in rows:
        last = _last_day(appointment, left_on, zone)
        if last is not None and last < appointment.valid_from:
            continue
        # A chair holds its seat by two appointments, which are one term. The minus keeps other keys apart from seats'.
        key = (user.id, appointment.seat_id or -appointment.id, appointment.valid_from, last, is_held)
        if key in seen:
            continue
        seen.add(key)
        name = label or get_cluster().name
        if appointment.seat_id:
            name = seat_label(label, belongs=belongs or "", sits=acted_for or "")
        yield Term(
            appointment=appointment,
            user=user,
            label=name,
            body=body or "",
            first=appointment.valid_from,
            last=last,
            is_held=is_held,
        )


def _last_day(appointment: Appointment, left_on: date | None, zone: str) -> date | None:
    """Return the earliest of the planned last day, the day it was ended, and the day before its member left."""
    days = []
    if appointment.valid_to:
        days.append(appointment.valid_to)
    if appointment.ended_at:
        days.append(clock.local_day(appointment.ended_at, zone))
    if left_on:
        days.append(left_on - timedelta(days=1))
    return min(days, default=None)


ENDED_UNACCEPTED = and_(Appointment.ended_at.is_not(None), Appointment.awaits.in_(UNACCEPTED))


def list_ended_unaccepted(which: ColumnElement[bool]) -> Sequence[Row[Appointment, User, str]]:
    """Return, with holder and name, those of these appointments of which only the secretariat knows how they ended."""
    statement = join_targets(select(Appointment, User, target_label()).select_from(Appointment).join(Appointment.user))
    return db.session.execute(statement.where(ENDED_UNACCEPTED, which).order_by(Appointment.id)).all()
