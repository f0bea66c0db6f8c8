"""Appoint the successor of somebody who leaves, with every check that an invitation has."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.appointments import check_sole_holder
from govern.people.accounts.actions.consent import awaited
from govern.people.accounts.actions.inviting import release_office, send_invitation
from govern.people.accounts.actions.people import (
    add_user,
    appoint,
    ask_or_tell,
    check_invitation,
    check_mandate,
    check_seat_owner,
    has_signed_in,
)
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import list_held
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.queries.validity import stands_on
from govern.people.accounts.rules.appointments import AGREED_FIRST, Awaits, check_other
from govern.people.accounts.rules.leaving import Successor
from govern.people.accounts.rules.term_dates import TermDates
from govern.people.bodies.models import Seat
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.shape import Listing, Part


def find_or_add_successor(actor: Actor, successor: Successor, predecessor: User) -> User:
    user = find_person(successor.email, successor.name)
    if user is None and not successor.name:
        raise InputError(_("This email address is not registered yet. Enter the person's full name as well."))
    if user is None:
        return add_user(actor, email=successor.email, name=successor.name)
    if user.id == predecessor.id:
        raise RuleBrokenError(_("%(name)s already has this role. Enter the successor's email address.", name=user.name))
    return user


class Vacancy(NamedTuple):
    """An office to be filled from ``first_day``, with the last days that its term had before its holder left."""

    appointment: Appointment
    first_day: date
    valid_to: date | None
    term_to: date | None

    @property
    def last_day(self) -> date | None:
        return self.valid_to or self.term_to

    @property
    def has_predecessor(self) -> bool:
        return bool(self.appointment.user_id)


def find_vacancy(seat_id: int) -> Vacancy | None:
    """Return a seat that its holder has left, with the last days of their term if any of it remains."""
    today = today_here()
    body = db.session.get_one(Seat, seat_id).body
    in_body = list_terms(body_id=body.id, day=today)
    in_seat = [term for term in in_body if term.appointment.seat_id == seat_id]
    if not in_seat or any(term.is_held or term.first > today for term in in_seat):
        return None
    old = in_seat[0].appointment
    ends = {old.full_term}
    may_be_cut_short = not old.resigned and (old.ended_at is not None or not body.term_months)
    if may_be_cut_short and old.valid_to is not None and old.valid_to < today:
        # Earlier releases kept no last day of a term that was left. Those who began with the holder still have it.
        colleagues = [term.appointment for term in in_body if term.is_held and term.first == old.valid_from]
        ends = {colleague.full_term for colleague in colleagues}
    if len(ends) == 1:
        valid_to, term_to = ends.pop()
        if (valid_to or term_to or date.min) >= today:
            return Vacancy(old, today, valid_to, term_to)
    return Vacancy(old, today, None, None)


def find_move(user: User, seat_id: int) -> Vacancy | None:
    """Return a seat in which the person succeeds nobody, if they would move to it from another in the same body."""
    today = today_here()
    seat = db.session.get_one(Seat, seat_id)
    # Never stored: it describes the office, as a predecessor's appointment would.
    office = Appointment(kind=Capacity.SEAT, role=seat.role, seat_id=seat_id, rank=0, title="")
    if not list_other_seats(user, office) or _find_held(user, office, None):
        return None
    return Vacancy(office, today, None, None)


def with_own_last_day(vacancy: Vacancy, given_up: Sequence[Appointment]) -> Vacancy:
    """Let somebody who changes seats keep their last day if nothing else gives one, or they would sit for ever."""
    has_last_day = vacancy.last_day is not None and vacancy.last_day >= vacancy.first_day
    if not given_up or has_last_day or db.session.get_one(Seat, vacancy.appointment.seat_id).body.term_months:
        return vacancy
    latest = max(given_up, key=lambda appointment: appointment.valid_from)
    valid_to, term_to = latest.full_term
    return vacancy._replace(valid_to=valid_to, term_to=term_to)


def list_other_seats(user: User, appointment: Appointment) -> list[Appointment]:
    """Return what a person gives up to take over this seat: nobody votes twice in one body."""
    if appointment.seat_id is None:
        return []
    body_id = db.session.get_one(Seat, appointment.seat_id).body_id
    statement = select(Appointment).join(Seat).where(Seat.body_id == body_id, Seat.id != appointment.seat_id)
    return list(db.session.scalars(statement.where(Appointment.user_id == user.id, stands_on(today_here()))))


def fill_vacancy(actor: Actor, user: User, vacancy: Vacancy, *, document: str, moves_up: bool) -> Appointment:
    """Give the person the office, unless they have it already, and return their appointment. Nobody is told yet.

    ``moves_up``: they had accepted another seat in the same body, so their address needs no proof.
    """
    old, first_day, valid_to, term_to = vacancy
    check_invitation(actor, old.role, old.kind, old.target_id, document)
    check_other(old.role, actor, user.id)
    if (valid_to or term_to or date.max) < first_day:
        # Nothing is left of the term, so the successor begins a new one.
        valid_to = term_to = None
    if held := _find_held(user, old, valid_to):
        return held
    if old.seat_id is not None:
        # A term that began in the past must be allowed today as well.
        checked_on = max(first_day, today_here())
        check_seat_owner(user, old.seat_id, checked_on)
        signals.seat_term.get()(user.id, old.seat_id, checked_on)
    if old.member_id is not None:
        check_mandate(user, old.role, old.member_id, (first_day, valid_to))
    new = appoint(
        actor,
        user,
        old.kind,
        old.role,
        valid_from=first_day,
        valid_to=valid_to,
        member_id=old.member_id,
        seat_id=old.seat_id,
        department_id=old.department_id,
        rank=old.rank,
        title=old.title,
        document=document,
        awaits=None if moves_up else awaited(actor, user, old.role, old.member_id or 0),
    )
    if term_to is not None:
        new.valid_to = valid_to
        new.term_to = term_to
    check_sole_holder(new, TermDates(first_day, new.valid_to))
    if first_day < today_here():
        signals.past_corrected.send(new)
    return new


def _find_held(user: User, old: Appointment, until: date | None) -> Appointment | None:
    """Return the person's own appointment to the same office, if it lasts as long."""
    for held, _label in list_held(user.id, today_here()):
        if capacity_of(held) != capacity_of(old):
            continue
        lasts = (held.valid_to or date.max) >= (until or date.max)
        if old.seat_id is not None or (held.role is old.role and held.rank == old.rank and lasts):
            return held
    return None


def tell_successor(actor: Actor, predecessor: User, began: Sequence[Appointment], more: Sequence[Part]) -> None:
    """Write one email to the successor. What others must agree to first is put to them instead."""
    user = began[0].user
    for appointment in began:
        if appointment.awaits in AGREED_FIRST:
            ask_or_tell(actor, user, appointment)
        elif appointment.awaits is Awaits.INVITATION:
            release_office(actor, user, appointment)
    settled = [appointment for appointment in began if appointment.awaits not in AGREED_FIRST]
    invitations = [appointment for appointment in settled if appointment.awaits]
    if invitations and not has_signed_in(user):
        # An open invitation covers the new roles, but cannot say what else changes hands.
        has_news = any(isinstance(part, Listing) and part.items for part in more)
        send_invitation(actor, user, invitations[0], again=has_news, more=more)
    elif settled:
        mails.takes_over(actor, predecessor, settled, more)
