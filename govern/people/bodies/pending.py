"""To-do items about bodies: a vacant seat, a term that ends, a doubtful seat, and a treasurer without a seat."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Row, Select, and_, bindparam, exists, func, or_, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems, Timing
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import agreed_on, has_left, in_office_on, stands_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import LAST_DAY_OF_TERM, list_appointed_treasurers, list_seat_doubts, term_is_ending
from govern.people.bodies.rules import RENEWABLE_FOR, describe_term_end

VACANCY = PendingKind(
    name="vacancy",
    menu_entry="bodies",
    icon="landmark",
    action=_("Fill the seat"),
    headline_for_many=lambda num: ngettext("%(num)s seat is vacant", "%(num)s seats are vacant", num),
)
UNCHECKED_SEAT = PendingKind(
    name="unchecked_seat",
    menu_entry="bodies",
    icon="landmark",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext("%(num)s seat to check", "%(num)s seats to check", num),
)
TREASURERS_SEAT = PendingKind(name="treasurers_seat", menu_entry="bodies", icon="landmark", action=_("Answer"))
TERM_ENDS = PendingKind(
    name="term",
    menu_entry="bodies",
    icon="landmark",
    action=_("See the seats"),
    headline_for_many=lambda num: ngettext(
        "Terms of office are ending in %(num)s governing body",
        "Terms of office are ending in %(num)s governing bodies",
        num,
    ),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if actor.is_staff:
        for body in fetch_rows(_select_ending_terms(today)):
            yield _term_ends(body, today)
        yield from _vacancies(today)
    elif actor.seat_id is not None:
        for body in fetch_rows(_select_own_ending_term(today), seat_id=actor.seat_id):
            yield _term_ends(body, today)


def _term_ends(body: Row[*tuple[Any, ...]], today: date) -> PendingItem:
    return PendingItem(
        TERM_ENDS,
        headline=describe_term_end(body.name, is_over=body.ends_on < today),
        link=link_to("bodies.show", body_id=body.id),
        due_on=body.ends_on,
        timing=Timing.LAST_DAY,
    )


@build_once
def _select_ending_terms(today: date) -> Select[*tuple[Any, ...]]:
    """Select each body in which terms end, with the day on which the first one does."""
    return (
        select(Body.id, Body.name, func.min(LAST_DAY_OF_TERM).label("ends_on"))
        .join(Seat, Seat.body_id == Body.id)
        .join(Appointment, Appointment.seat_id == Seat.id)
        .where(term_is_ending(today))
        .group_by(Body.id, Body.name)
        .order_by(Body.id)
    )


@build_once
def _select_own_ending_term(today: date) -> Select[*tuple[Any, ...]]:
    # Once the term is over, finding a successor is the secretariat's business alone.
    return _select_ending_terms(today).where(Seat.id == bindparam("seat_id"), today <= LAST_DAY_OF_TERM)


def _vacancies(today: date) -> Iterator[PendingItem]:
    for seat in fetch_rows(_select_vacancies(today)):
        yield PendingItem(
            VACANCY,
            headline=_("Vacant seat: %(title)s", title=seat.label),
            link=link_to("bodies.edit_seat", seat_id=seat.id),
            detail=seat.body_name,
        )


@build_once
def _select_vacancies(today: date) -> Select[*tuple[Any, ...]]:
    """Select the seats that fell vacant when the chair or a member left or a term ended, until a successor is named."""
    of_this_seat = Appointment.seat_id == Seat.id
    is_taken = exists().where(of_this_seat, in_office_on(today))
    has_successor = exists().where(of_this_seat, stands_on(today), ~agreed_on(today))
    # The appointment would still run, but it no longer counts: the holder's member has left.
    holder_dropped_out = exists().where(of_this_seat, agreed_on(today))
    has_lost_chair = and_(Seat.is_chair, exists().where(of_this_seat))
    # A resignation that was entered ahead takes effect while nobody is looking.
    holder_resigned = exists().where(
        of_this_seat,
        Appointment.resigned,
        Appointment.ended_at.is_(None),
        Appointment.valid_to >= today - RENEWABLE_FOR,
    )
    must_be_filled = or_(
        has_lost_chair, holder_resigned, holder_dropped_out, has_left(Seat.member_id, today), Body.term_months > 0
    )
    return (
        select(Seat.id, Seat.label, Body.name.label("body_name"))
        .join(Seat.body)
        .where(~Seat.abolished, ~is_taken, ~has_successor, must_be_filled)
        .order_by(Seat.id)
    )


def _unchecked_seats(_actor: Actor, today: date) -> Iterator[PendingItem]:
    for seat, doubts in list_seat_doubts(today).items():
        headline = _("Check the details of this seat: %(seat)s", seat=seat.full_name)
        yield PendingItem(UNCHECKED_SEAT, headline, link_to("bodies.edit_seat", seat_id=seat.id), detail=doubts[0])


UNCHECKED_SEATS = RareItems(lambda actor: actor.is_staff, exists().where(Seat.unchecked), _unchecked_seats)


def _treasurers_to_ask(_actor: Actor, today: date) -> Iterator[PendingItem]:
    for appointment in list_appointed_treasurers(today):
        if not appointment.seatless:
            headline = _("Link the treasurer role held by %(name)s to a seat", name=appointment.user.name)
            yield PendingItem(
                TREASURERS_SEAT, headline, link_to("bodies.treasurers_seat", appointment_id=appointment.id)
            )


_IS_UNASKED = and_(Appointment.role == Role.TREASURER, ~Appointment.seatless, Appointment.ended_at.is_(None))
# While there are no seats, "none" would be the only answer, and would be wrong as soon as the board is entered.
TREASURERS_TO_ASK = RareItems(
    lambda actor: actor.is_staff, and_(exists().where(_IS_UNASKED), exists().where(~Seat.abolished)), _treasurers_to_ask
)
