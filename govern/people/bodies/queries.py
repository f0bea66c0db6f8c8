"""Reads of bodies and seats."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    and_,
    exists,
    func,
    or_,
    select,
)
from sqlalchemy.orm import aliased

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.pending import select_item
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.signed_in import agreed_on, has_left, stands_on, valid_on
from govern.people.accounts.queries.terms import sitting
from govern.people.accounts.rules import seat_label
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import SOON, BodyKind
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class SeatLine:
    """A seat and the people who hold it on a day, each once; nobody while it is vacant.

    ``label`` and ``member_id``: the seat as whoever sits there fills it, for which organisation.
    """

    seat: Seat
    people: tuple[User, ...]
    label: str
    member_id: int | None

    @property
    def holders(self) -> tuple[str, ...]:
        return tuple(user.name for user in self.people)


def get_body_by_id(body_id: int) -> Body:
    """The body, or NotFoundError."""
    return fetch(Body, body_id)


def list_bodies() -> Sequence[Body]:
    return db.session.scalars(select(Body).order_by(Body.id)).all()


def count_seats() -> dict[int, tuple[int, int]]:
    """Seats and voting seats of each body that has any."""
    voting = func.count().filter(Seat.votes.is_(True))
    rows = db.session.execute(select(Seat.body_id, func.count(), voting).group_by(Seat.body_id)).all()
    return {body_id: (seats, votes) for body_id, seats, votes in rows}


def list_seats(body_id: int) -> Sequence[Seat]:
    return db.session.scalars(select(Seat).where(Seat.body_id == body_id).order_by(Seat.position)).all()


def list_chair_seats() -> frozenset[int]:
    """Keys of the seats whose holders preside over a board, and so over the assembly."""
    statement = select(Seat.id).join(Body).where(Body.kind == BodyKind.BOARD, Seat.is_chair.is_(True))
    return frozenset(db.session.scalars(statement))


def get_seat(seat_id: int) -> Seat:
    """The seat, or NotFoundError."""
    return fetch(Seat, seat_id)


def list_seat_lines(body_id: int, day: date) -> list[SeatLine]:
    """The seats of a body by position with those who hold them on ``day``."""
    seats = list_seats(body_id)
    people: dict[int | None, dict[int, User]] = {}
    for appointment, user in list_seat_holders([seat.id for seat in seats], day):
        people.setdefault(appointment.seat_id, {})[user.id] = user
    organisations = _organisations(body_id, day)
    return [SeatLine(seat, tuple(people.get(seat.id, {}).values()), *organisations[seat.id]) for seat in seats]


def list_seats_of(member_id: int, body_id: int, day: date, *, besides: int | None = None) -> Sequence[str]:
    """Names of the seats that a member has in a body on ``day``: where its people sit, and vacant ones of its own.

    ``besides``: a seat that is not looked at.
    """
    sits = sitting(day).subquery("sits")
    theirs = select(sits.c.seat_id).where(sits.c.member_id == member_id)
    statement = select(Seat.label).where(Seat.body_id == body_id, Seat.id.in_(theirs), Seat.id != (besides or 0))
    return db.session.scalars(statement.order_by(Seat.position)).all()


_ORGANISATIONS = aliased(Member, name="theirs"), aliased(Member, name="own")


def _organisations(body_id: int, day: date) -> dict[int, tuple[str, int | None]]:
    """Label and organisation of each seat; of somebody who acts for several the one the seat belongs to, if any."""
    sits, (theirs, own) = sitting(day).subquery("sits"), _ORGANISATIONS
    statement = (
        select(Seat, sits.c.member_id, theirs.name, own.name.label("belongs"))
        .join(sits, sits.c.seat_id == Seat.id)
        .outerjoin(theirs, theirs.id == sits.c.member_id)
        .outerjoin(own, own.id == Seat.member_id)
        .where(Seat.body_id == body_id)
        .order_by((sits.c.member_id == Seat.member_id).desc(), sits.c.member_id)
    )
    found: dict[int, tuple[str, int | None]] = {}
    for seat, member_id, name, belongs in db.session.execute(statement):
        found.setdefault(seat.id, (seat_label(seat.label, belongs=belongs or "", sits=name or ""), member_id))
    return found


_LAST = func.coalesce(Appointment.valid_to, Appointment.term_to)
"""The last day of a term of office, whether or not its holder then stays."""


def _ending(day: date) -> ColumnElement[bool]:
    """Condition: somebody sits there whose term ends soon or is over, and nobody follows."""
    later = aliased(Appointment)
    follows = exists().where(
        later.seat_id == Appointment.seat_id, later.valid_from > Appointment.valid_from, stands_on(day, later)
    )
    return and_(valid_on(day), day + SOON >= _LAST, ~follows.correlate(Appointment))


def list_ending(body_id: int, day: date) -> Sequence[Row[Appointment, User, date]]:
    """(appointment, person, last day) of the terms in a body that end soon or are over, by seat."""
    statement = (
        select(Appointment, User, _LAST)
        .join(Appointment.user)
        .join(Seat, Seat.id == Appointment.seat_id)
        .where(Seat.body_id == body_id, _ending(day))
    )
    return db.session.execute(statement.order_by(Seat.position, Appointment.id)).all()


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kinds "vacancy" and "term".

    Vacancies are for the secretariat: seats that fell vacant when a member left or a term ended, until somebody has or
    is to have them. A term of office that ends is also for whoever sits there.
    """
    today = today_here()
    ending = (
        select_item("term", Body.id, Body.name, due_on=func.min(_LAST))
        .join(Seat, Seat.body_id == Body.id)
        .join(Appointment, Appointment.seat_id == Seat.id)
        .where(_ending(today))
        .group_by(Body.id, Body.name)
    )
    if not actor.is_staff:
        return ending.where(Seat.id == actor.seat_id, today <= _LAST) if actor.seat_id is not None else None
    held, kept = (exists().where(Appointment.seat_id == Seat.id, holds(today)) for holds in (valid_on, agreed_on))
    coming = exists().where(Appointment.seat_id == Seat.id, stands_on(today), ~agreed_on(today))
    vacant = _seat("vacancy").where(~held, ~coming, or_(kept, has_left(Seat.member_id, today), Body.term_months > 0))
    return select(ending.union_all(vacant).subquery())


def held_by(member_id: int, day: date) -> Select[*tuple[Any, ...]]:
    """Kind "seat": the seats where somebody sits for this member on ``day``, and for no other."""
    sits = sitting(day).subquery()
    others = select(sits.c.seat_id).where(sits.c.member_id != member_id)
    theirs = select(sits.c.seat_id).where(sits.c.member_id == member_id)
    held = exists().where(Appointment.seat_id == Seat.id, valid_on(day))
    return _seat("seat").where(Seat.id.in_(theirs), Seat.id.not_in(others), held)


def _seat(kind: str) -> Select[*tuple[Any, ...]]:
    return select_item(kind, Seat.id, Seat.label, Body.name).join(Seat.body)
