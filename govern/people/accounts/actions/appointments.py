"""Handing over a seat: whoever stays until somebody follows leaves when somebody does."""

from datetime import date, timedelta

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_ended
from govern.people.accounts.actions.appointment_days import note_change
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_appointment_label, list_seat_holders
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def relieve(actor: Actor, successor: Appointment) -> None:
    """End the appointments to a seat that the ``successor`` takes over from, on the day before it does."""
    if successor.seat_id is None:
        return
    for earlier, user in list_seat_holders([successor.seat_id], successor.valid_from):
        is_reappointed = user.id == successor.user_id
        takes_over_on = successor.valid_from
        if not is_reappointed:  # somebody else is never relieved retroactively
            takes_over_on = max(takes_over_on, today_here())
        # ``term_to`` marks a holder who stays only until somebody follows. A person's own last term gives way too.
        gives_way = earlier.term_to or (is_reappointed and earlier.valid_to)
        if not gives_way or earlier.id == successor.id or earlier.valid_from >= takes_over_on:
            continue
        earlier.valid_to = takes_over_on - timedelta(days=1)
        db.session.flush()
        record(actor, "appointment.ended", "appointment", earlier.id, after={"last_day": earlier.valid_to})
        if not is_reappointed:
            tell_ended(actor, [earlier], successor=successor.user.name)
            signals.roles_changed.send(user.id)


def end_before(actor: Actor, appointment: Appointment, day: date) -> None:
    """Let an appointment that began before ``day`` end on the day before it."""
    appointment.valid_to = day - timedelta(days=1)
    db.session.flush()
    record(actor, "appointment.ended", "appointment", appointment.id, after={"last_day": appointment.valid_to})
    signals.roles_changed.send(appointment.user_id)
    note_change()


def resume(actor: Actor, appointment: Appointment, *, valid_to: date | None, term_to: date | None) -> None:
    """Let a term go on that gave way to a successor who does not come after all, and tell its holder."""
    was_cut_short = appointment.ended_at is not None or appointment.valid_to != valid_to
    appointment.valid_to = valid_to
    appointment.term_to = term_to
    appointment.ended_at = None
    db.session.flush()
    record(actor, "appointment.resumed", "appointment", appointment.id, after={"last_day": valid_to or term_to})
    signals.roles_changed.send(appointment.user_id)
    note_change()
    if was_cut_short and appointment.awaits is None:
        mails.appointed(appointment.user, appointment, get_appointment_label(appointment), again=True)
