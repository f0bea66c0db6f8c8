"""Reads of bodies and seats."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import ColumnElement, Row, and_, exists, func, select
from sqlalchemy.orm import aliased

from govern.database import fetch
from govern.extensions import db
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.posts import sitting
from govern.people.accounts.queries.validity import in_office_on, stands_on
from govern.people.accounts.rules.names import seat_label
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import SOON, BodyKind
from govern.people.members.models import Member


@dataclass(frozen=True, slots=True)
class SeatLine:
    """A seat with the people who hold it on a day, each once; nobody while it is vacant.

    ``member_id``: the organisation for which the seat counts on that day. ``label``: the seat's name, adapted to that.
    """

    seat: Seat
    people: tuple[User, ...]
    label: str
    member_id: int | None

    @property
    def holders(self) -> tuple[str, ...]:
        return tuple(user.name for user in self.people)


def get_body_by_id(body_id: int) -> Body:
    return fetch(Body, body_id)


def list_bodies() -> Sequence[Body]:
    return db.session.scalars(select(Body).order_by(Body.id)).all()


def count_seats() -> dict[int, tuple[int, int]]:
    """Return (seats, voting seats) by the id of each body that has any."""
    voting = func.count().filter(Seat.votes.is_(True))
    rows = db.session.execute(select(Seat.body_id, func.count(), voting).group_by(Seat.body_id)).all()
    return {body_id: (seats, votes) for body_id, seats, votes in rows}


def list_seats(body_id: int) -> Sequence[Seat]:
    return db.session.scalars(select(Seat).where(Seat.body_id == body_id).order_by(Seat.position)).all()


def list_all_seats() -> Sequence[Seat]:
    return db.session.scalars(select(Seat).order_by(Seat.body_id, Seat.position)).all()


def list_chair_seats() -> frozenset[int]:
    """Return the ids of the seats whose holders preside over a board, and so over the assembly."""
    statement = select(Seat.id).join(Body).where(Body.kind == BodyKind.BOARD, Seat.is_chair.is_(True))
    return frozenset(db.session.scalars(statement))


def get_seat(seat_id: int) -> Seat:
    return fetch(Seat, seat_id)


def list_seat_lines(body_id: int, day: date) -> list[SeatLine]:
    """Return the seats of a body by position, with those who hold them on ``day``."""
    seats = list_seats(body_id)
    # By user id, so that somebody with two appointments to one seat, such as a chair, is listed once.
    holders_by_seat: dict[int | None, dict[int, User]] = {}
    for appointment, user in list_seat_holders([seat.id for seat in seats], day):
        holders_by_seat.setdefault(appointment.seat_id, {})[user.id] = user
    organisations = _organisations(body_id, day)
    lines = []
    for seat in seats:
        label, member_id = organisations[seat.id]
        people = tuple(holders_by_seat.get(seat.id, {}).values())
        lines.append(SeatLine(seat=seat, people=people, label=label, member_id=member_id))
    return lines


_HOLDERS_MEMBER = aliased(Member, name="theirs")

_SEATS_MEMBER = aliased(Member, name="own")


def list_seats_of(member_id: int, body_id: int, day: date, *, besides: int | None = None) -> Sequence[str]:
    """Return the names of a member's seats in a body on ``day``: those of its people, and its own vacant ones.

    ``besides``: a seat to leave out.
    """
    sits = sitting(day).subquery("sits")
    theirs = select(sits.c.seat_id).where(sits.c.member_id == member_id)
    statement = select(Seat.label).where(Seat.body_id == body_id, Seat.id.in_(theirs), Seat.id != (besides or 0))
    return db.session.scalars(statement.order_by(Seat.position)).all()


def _organisations(body_id: int, day: date) -> dict[int, tuple[str, int | None]]:
    """Return, by the id of each seat, its label and the member for which it counts on ``day``."""
    sits = sitting(day).subquery("sits")
    statement = (
        select(Seat, sits.c.member_id, _HOLDERS_MEMBER.name, _SEATS_MEMBER.name.label("belongs"))
        .join(sits, sits.c.seat_id == Seat.id)
        .outerjoin(_HOLDERS_MEMBER, _HOLDERS_MEMBER.id == sits.c.member_id)
        .outerjoin(_SEATS_MEMBER, _SEATS_MEMBER.id == Seat.member_id)
        .where(Seat.body_id == body_id)
        # A holder may act for several members. The first row counts, so the one that owns the seat comes first.
        .order_by((sits.c.member_id == Seat.member_id).desc(), sits.c.member_id)
    )
    organisations: dict[int, tuple[str, int | None]] = {}
    for seat, member_id, member_name, owner_name in db.session.execute(statement):
        label = seat_label(seat.label, belongs=owner_name or "", sits=member_name or "")
        organisations.setdefault(seat.id, (label, member_id))
    return organisations


LAST_DAY_OF_TERM = func.coalesce(Appointment.valid_to, Appointment.term_to)
"""The last day of a term of office, whether or not its holder then stays."""


def term_is_ending(day: date) -> ColumnElement[bool]:
    """Condition: the appointment's term of office ends soon or is over, and no successor is appointed."""
    later = aliased(Appointment)
    follows = exists().where(
        later.seat_id == Appointment.seat_id, later.valid_from > Appointment.valid_from, stands_on(day, later)
    )
    return and_(in_office_on(day), day + SOON >= LAST_DAY_OF_TERM, ~follows.correlate(Appointment))


def list_ending(body_id: int, day: date) -> Sequence[Row[Appointment, User, date]]:
    """Return (appointment, person, last day) of the terms in a body that end soon or are over, by seat."""
    statement = (
        select(Appointment, User, LAST_DAY_OF_TERM)
        .join(Appointment.user)
        .join(Seat, Seat.id == Appointment.seat_id)
        .where(Seat.body_id == body_id, term_is_ending(day))
    )
    return db.session.execute(statement.order_by(Seat.position, Appointment.id)).all()
