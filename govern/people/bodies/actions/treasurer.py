"""Say which seat carries the role of treasurer.

Nothing here hands the role to a person: ``is_treasurer_by_seat`` derives it from who holds the seat.
"""

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.ending import dismiss, end_appointment
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies import mails, queries
from govern.people.bodies.actions.corrections import check_one_holder
from govern.people.bodies.models import Seat
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def give_role_to_seat(actor: Actor, seat: Seat) -> None:
    """Let whoever holds the seat be treasurer. Its holder's own appointment as treasurer gives way to that."""
    db.session.refresh(seat, with_for_update=True)
    if seat.abolished:
        raise RuleBrokenError(_("This seat has been abolished. Choose another one."))
    check_one_holder(seat)
    _store(actor, seat, carries=True)
    today = today_here()
    for appointment in queries.list_appointed_treasurers(today):
        holders = list_seat_holders([seat.id], max(today, appointment.valid_from))
        if any(user.id == appointment.user_id for _appointment, user in holders):
            # It would outlast the seat. Nobody is told that it has ended, because they stay treasurer.
            end_appointment(actor, appointment, document=seat.full_name)


def take_role_from_seat(actor: Actor, seat: Seat) -> None:
    db.session.refresh(seat, with_for_update=True)
    _store(actor, seat, carries=False)


def _store(actor: Actor, seat: Seat, *, carries: bool) -> None:
    if seat.carries_treasurer == carries:
        return
    seat.carries_treasurer = carries
    db.session.flush()
    record(actor, "seat.changed", "seat", seat.id, before={"treasurer": not carries}, after={"treasurer": carries})
    mails.tell_of_treasurer(actor, seat)


def state_seat_of(actor: Actor, appointment: Appointment, seat: Seat | None) -> None:
    """Say which seat carries the role to which somebody was appointed, or that none does.

    With a seat the appointment ends. If somebody else holds that seat by now, its treasurer loses the role.
    """
    db.session.refresh(appointment, with_for_update=True)
    if appointment not in queries.list_appointed_treasurers(today_here()):
        raise RuleBrokenError(_("This appointment has already ended."))
    if seat is None:
        appointment.seatless = True
        db.session.flush()
        record(actor, "appointment.corrected", "appointment", appointment.id, after={"seatless": True})
        return
    give_role_to_seat(actor, seat)
    if appointment.ended_at is None:
        dismiss(actor, appointment, document=seat.full_name)
