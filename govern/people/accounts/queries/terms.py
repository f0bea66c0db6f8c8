"""Who held which office and seat, from when to when: read from the appointments, whatever became of them since."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Integer, Row, String, and_, case, column, func, or_, select, table
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.belonging import CHANGES, GONE, has_left
from govern.people.accounts.queries.signed_in import MEMBER, SEAT
from govern.people.accounts.rules import seat_label
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster

_BODY = table("body", column("id", Integer), column("name", String))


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
        """The last day of the term, whether or not the person then stays until somebody follows."""
        return self.last or self.post.term_to

    def holds_on(self, day: date) -> bool:
        """Whether the office was held at the end of ``day``: who was replaced on it holds it no more."""
        lasts = self.last is None or self.last > day or (self.last == day and self.post.ended_at is None)
        return self.first <= day and lasts


def list_terms(
    *,
    member_id: int | None = None,
    user_id: int | None = None,
    body_id: int | None = None,
    department_id: int | None = None,
    role: Role | None = None,
) -> list[Term]:
    """All that was, is and will be held, narrowed by what is given; the newest first.

    Who presides over a body has its seat in two roles: that is one term.
    """
    wanted: dict[Any, Any] = {Appointment.member_id: member_id, Appointment.user_id: user_id, SEAT.c.body_id: body_id}
    wanted |= {Appointment.department_id: department_id, Appointment.role: role}
    owner, acted = MEMBER.alias(), aliased(Appointment)
    acted_then = and_(acted.user_id == Appointment.user_id, _held_on(acted, Appointment.valid_from))
    acted_for = select(MEMBER.c.name).join(acted, acted.member_id == MEMBER.c.id).where(acted_then).order_by(acted.id)
    for_owner = select(acted.id).where(acted_then, acted.member_id == SEAT.c.member_id).correlate(Appointment, SEAT)
    statement = (
        select(
            Appointment,
            User,
            func.coalesce(MEMBER.c.name, SEAT.c.label, Department.name, Appointment.title),
            _BODY.c.name,
            owner.c.name,
            case((for_owner.exists(), owner.c.name), else_=acted_for.limit(1).correlate(Appointment).scalar_subquery()),
            _left_on(),
        )
        .join(User, User.id == Appointment.user_id)
        .outerjoin(MEMBER, MEMBER.c.id == Appointment.member_id)
        .outerjoin(SEAT, SEAT.c.id == Appointment.seat_id)
        .outerjoin(owner, owner.c.id == SEAT.c.member_id)
        .outerjoin(_BODY, _BODY.c.id == SEAT.c.body_id)
        .outerjoin(Department, Department.id == Appointment.department_id)
        .where(Appointment.awaits.is_(None), *(key == value for key, value in wanted.items() if value is not None))
        .order_by(Appointment.valid_from.desc(), (Appointment.role != Role.CHAIR), Appointment.id.desc())
    )
    return list(_each_once(db.session.execute(statement)))


def _held_on(post: Any, day: Any) -> ColumnElement[bool]:
    """Condition: the appointment was in force on a day that may have passed, whatever became of it since."""
    lasted = or_(post.valid_to.is_(None), post.valid_to >= day)
    return and_(post.valid_from <= day, lasted, or_(post.ended_at.is_(None), func.date(post.ended_at) >= day))


def _left_on() -> ColumnElement[date | None]:
    """The day on which the appointment ended because a member left: its own, or the one its holder sat for."""
    gone, acted, other = CHANGES.alias(), aliased(Appointment), aliased(Appointment)
    day = gone.c.valid_from
    seat_of = select(SEAT.c.id).where(SEAT.c.id == Appointment.seat_id, SEAT.c.member_id == gone.c.member_id)
    sat_for = select(acted.id).where(
        acted.user_id == Appointment.user_id, acted.member_id == gone.c.member_id, _held_on(acted, day)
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
        .where(gone.c.status.in_(GONE), day > Appointment.valid_from, has_left(gone.c.member_id, day))
        .where(or_(gone.c.member_id == Appointment.member_id, vacated))
        .correlate(Appointment)
        .scalar_subquery()
    )


def _each_once(rows: Iterable[Row[*tuple[Any, ...]]]) -> Iterator[Term]:
    zone, seen = get_cluster().zone, set()
    for post, user, label, body, belongs, acted_for, left_on in rows:
        ended = clock.local_day(post.ended_at, zone) if post.ended_at else None
        last_days = [day for day in (post.valid_to, ended, left_on and left_on - timedelta(days=1)) if day]
        last = min(last_days, default=None)
        key = (user.id, post.seat_id or -post.id, post.valid_from, last)
        if (last is None or last >= post.valid_from) and key not in seen:
            seen.add(key)
            name = label or get_cluster().name
            if post.seat_id:
                name = seat_label(label, belongs=belongs or "", sits=acted_for or "")
            yield Term(post, user, name, body or "", post.valid_from, last)
