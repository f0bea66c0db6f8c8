"""Delete a person who was entered by mistake. Somebody who has taken part can only have their data erased."""

from sqlalchemy import exists, or_, select

from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.announcements import tell_others
from govern.people.accounts.actions.appointments import resume_relieved
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.leaving import get_person
from govern.people.accounts.rules.appointments import Awaits, Ending
from govern.services.audit.actions import record
from govern.services.audit.models import AuditEntry
from govern.services.deletions.actions import check_unused, delete_unused
from govern.services.deletions.queries import Deletion, table_named, uses_in

PARTS = ("appointment", "sign_in_link", "mail", "mail_opt_out", "summary_reader")


def deletion_of_person(user: User) -> Deletion:
    # A ballot link lets somebody vote without ever signing in.
    has_acted = or_(exists().where(SignInSession.user_id == user.id), exists().where(AuditEntry.user_id == user.id))
    # A roll names the seat. Only the appointment says who held it.
    elector = table_named("elector")
    vote = table_named("vote").c
    sat_then = select(Appointment.seat_id).where(
        Appointment.user_id == user.id,
        Appointment.recorded_at <= vote.opens_at,
        or_(Appointment.ended_at.is_(None), Appointment.ended_at >= vote.opens_at),
        or_(Appointment.valid_to.is_(None), Appointment.valid_to >= vote.record_date),
    )
    was_counted = (elector.c.vote_id == vote.id) & elector.c.seat_id.in_(sat_then)
    uses = [(_("This person's activity in Govern"), has_acted), *uses_in(elector, was_counted)]
    return Deletion(user, user.name, PARTS, uses)


def delete_person(actor: Actor, user: User) -> None:
    """Delete the person with their appointments, links and emails. Whoever heard of an appointment hears of its end."""
    deletion = deletion_of_person(user)
    check_unused(deletion)
    standing = get_person(user.id).appointments
    for appointment in standing:
        if appointment.ended_at is None:  # a deputy has gone with the delegate
            end_appointment(actor, appointment, ending=Ending.MISTAKE)
            resume_relieved(actor, appointment)
    if announced := [appointment for appointment in standing if appointment.awaits is not Awaits.INVITATION]:
        tell_others(actor, ended=announced)
    delete_unused(deletion)
    record(actor, "person.deleted", "user", user.id, before={"name": user.name})
