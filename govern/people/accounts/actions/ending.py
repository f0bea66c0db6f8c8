"""End an appointment, and say whether it has a past."""

from datetime import date, timedelta
from json import loads

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions.announcements import tell_chairs, tell_ended, tell_others
from govern.people.accounts.actions.appointments import check_sole_holder, end_before, resume_relieved
from govern.people.accounts.actions.belongings import CLERK, pass_on
from govern.people.accounts.actions.closing import ACCOUNT_CLOSED, close_if_idle
from govern.people.accounts.actions.inviting import pass_on_invitation
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.acting import list_deputies
from govern.people.accounts.queries.leaving import is_last_one, list_lost
from govern.people.accounts.queries.term_dates import dates_of_term, is_elected_term
from govern.people.accounts.rules.appointments import LAST_ONES, UNACCEPTED, Ending
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def end_appointment(
    actor: Actor, appointment: Appointment, *, document: str = "", ending: Ending = Ending.SERVED
) -> None:
    """End it at this instant: the person loses its rights at once; votes already cast stay valid.

    Whoever stood in for a delegate goes with it.

    RuleBrokenError when it has ended already (the instant it ended at is part of the record), and for the last one in a
    role that the cluster cannot do without.
    """
    # It may have been loaded with its holder, and PostgreSQL cannot lock the far side of an outer join.
    db.session.refresh(appointment, with_for_update={"of": Appointment})
    if appointment.ended_at is not None:
        raise RuleBrokenError(_("This appointment has already ended."))
    check_not_last_one(appointment)
    _end_vacated_seats(actor, appointment)
    appointment.ended_at = clock.now()
    appointment.ending = ending
    db.session.flush()
    pass_on_invitation(appointment)
    signals.register_changed.send()
    record(actor, "appointment.ended", "appointment", appointment.id, after={"document": document, "kind": ending})
    signals.roles_changed.send(appointment.user_id)
    if ending is not Ending.SERVED:
        signals.past_corrected.send(appointment)
    if appointment.role is Role.DELEGATE and appointment.member_id is not None:
        for deputy in list_deputies(appointment.member_id, today_here()):
            dismiss(actor, deputy, document=document)


def _end_vacated_seats(actor: Actor, appointment: Appointment) -> None:
    """End the seats that the person lost when this member left. Without this appointment they would count again."""
    if appointment.member_id is None:
        return
    for lost in list_lost(appointment.member_id, today_here()):
        if lost.seat_id is not None and lost.user_id == appointment.user_id:
            end_appointment(actor, lost)


def dismiss(actor: Actor, appointment: Appointment, *, document: str = "", ending: Ending = Ending.SERVED) -> None:
    """End an appointment, and tell the person, the member's people or the body's chair, and the secretariat."""
    end_appointment(actor, appointment, document=document, ending=ending)
    is_restored = ending is Ending.DECLINED and any(signals.election_declined.send(actor, appointment))
    if ending is not Ending.SERVED and not is_restored:
        resume_relieved(actor, appointment)
    tell_ended(actor, [appointment])
    tell_others(actor, ended=[appointment])


def end_after(actor: Actor, appointment: Appointment, last_day: date, *, document: str) -> None:
    """End an appointment with ``last_day``, which may have passed or be still to come."""
    today = today_here()
    check_not_last_one(appointment)
    if last_day <= today or last_day < appointment.valid_from:
        end_appointment(actor, appointment, document=document)
    if last_day != today:
        shorten(actor, appointment, last_day, document=document)


def shorten(actor: Actor, appointment: Appointment, last_day: date, *, document: str) -> None:
    """Make ``last_day`` the last of an appointment, if it is one of its days."""
    if not appointment.valid_from <= last_day <= (appointment.valid_to or date.max):
        return
    note_resignation(appointment)
    # Whoever leaves does not stay until somebody follows.
    appointment.term_to = None
    end_before(actor, appointment, last_day + timedelta(days=1), document=document)
    if last_day < today_here():
        signals.past_corrected.send(appointment)


def note_resignation(appointment: Appointment) -> None:
    """Keep the last days of a seat's term for a successor, before the day of leaving overwrites them."""
    if appointment.seat_id is not None:
        appointment.full_valid_to, appointment.full_term_to = appointment.full_term
        appointment.resigned = True


def check_not_last_one(appointment: Appointment) -> None:
    if is_last_one(appointment):
        raise RuleBrokenError(LAST_ONES[appointment.role])


def check_not_elected(appointment: Appointment) -> None:
    """Refuse to let one person erase the past of an elected term, whose dates take two people to correct."""
    if is_elected_term(appointment):
        raise RuleBrokenError(
            _(
                "This person was elected, so their term of office must stay on record. "
                "End the term or correct its dates instead."
            )
        )


def relieve_last_one(actor: Actor, successor: Appointment) -> None:
    """End the role of the last secretary or administrator, if her successor can now act in it."""
    if successor.relieves_id is None:
        return
    earlier = db.session.get(Appointment, successor.relieves_id)
    if earlier is None or earlier.ended_at is not None or successor.ended_at is not None or is_last_one(earlier):
        return
    end_appointment(actor, earlier, document=successor.document)
    # She hears of it once, when the last of the roles that she hands over has gone.
    handed_over = select(Appointment.relieves_id).filter_by(user_id=successor.user_id, ended_at=None)
    roles = db.session.scalars(
        select(Appointment).where(Appointment.id.in_(handed_over)).filter_by(user_id=earlier.user_id)
    ).all()
    if all(role.ended_at for role in roles):
        rest = loads(successor.inherits)
        pass_on(CLERK, earlier.user, rest["keys"], [successor])
        is_closed = rest["closes"] and close_if_idle(actor, earlier.user)
        more = [ACCOUNT_CLOSED] if is_closed else []
        tell_ended(actor, roles, successor=successor.user.name, more=more)


def state_ending(actor: Actor, appointment: Appointment, ending: Ending) -> None:
    """Say, or correct, how an appointment ended that was never accepted, and so whether it has a past."""
    db.session.refresh(appointment, with_for_update=True)
    if appointment.ended_at is None or appointment.awaits not in UNACCEPTED:
        raise RuleBrokenError(_("You can only do this if the appointment ended before it was accepted."))
    if ending is Ending.SERVED:
        check_sole_holder(appointment, dates_of_term(appointment))
    elif appointment.ending is Ending.SERVED:
        check_not_elected(appointment)
    old = appointment.ending
    appointment.ending = ending
    db.session.flush()
    record(actor, "appointment.corrected", "appointment", appointment.id, before={"kind": old}, after={"kind": ending})
    if (old is Ending.SERVED) != (ending is Ending.SERVED):
        signals.past_corrected.send(appointment)
        tell_chairs(actor, ended=[appointment])
