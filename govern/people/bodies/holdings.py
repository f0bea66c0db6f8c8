"""The seats that fall vacant when a member leaves, and those that its people have yet to take."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists, select

from govern.extensions import db
from govern.holdings import Holding
from govern.kernel.links import link_to
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import sitting
from govern.people.accounts.queries.validity import in_office_on, stands_on
from govern.people.bodies.models import Body, Seat


def list_holdings(member_id: int, day: date) -> Iterator[Holding]:
    yield from _held_seats(member_id, day)
    yield from _coming_terms(member_id, day)


def _coming_terms(member_id: int, day: date) -> Iterator[Holding]:
    """A departure ends only terms that began before it, so the secretariat has to decide about later ones."""
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, stands_on(day))
    theirs = Appointment.user_id.in_(people) | (Seat.member_id == member_id)
    statement = (
        select(Seat.id, Seat.label, User.name, Appointment.user_id, Appointment.valid_from)
        .join(Appointment, Appointment.seat_id == Seat.id)
        .join(Appointment.user)
        .where(theirs, stands_on(day), Appointment.valid_from > day)
        .distinct()
        .order_by(Seat.id, Appointment.valid_from)
    )
    for term in db.session.execute(statement):
        link = link_to("people.privacy", user_id=term.user_id)
        yield Holding("coming_term", term.id, term.name, link, detail=term.label, due_on=term.valid_from)


def _held_seats(member_id: int, day: date) -> Iterator[Holding]:
    sitters = sitting(day).subquery()
    for_this_member = select(sitters.c.seat_id).where(sitters.c.member_id == member_id)
    # Somebody who also acts for another member keeps the seat.
    for_another_member = select(sitters.c.seat_id).where(sitters.c.member_id != member_id)
    is_taken = exists().where(Appointment.seat_id == Seat.id, in_office_on(day))
    statement = (
        select(Seat.id, Seat.label, Body.name.label("body_name"))
        .join(Seat.body)
        .where(Seat.id.in_(for_this_member), Seat.id.not_in(for_another_member), is_taken)
        .order_by(Seat.id)
    )
    for seat in db.session.execute(statement):
        yield Holding("seat", seat.id, seat.label, link_to("bodies.edit_seat", seat_id=seat.id), detail=seat.body_name)
