"""Who has to agree to an appointment before it gives any right, and asking them."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern import config
from govern.kernel import messages
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.actions.mails import ROLE_NAMES, written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import is_covered
from govern.people.accounts.queries.people import acts_for, get_appointment_label, list_holders, list_staff
from govern.people.accounts.queries.questions import list_confirmers
from govern.people.accounts.rules.appointments import CASTS_VOTES, Awaits, must_be_seen, must_confirm
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.queue import queue_mail

AWAITED = {
    Awaits.INVITATION: _l("Not invited yet"),
    Awaits.PERSON: _l("Has not accepted yet"),
    Awaits.MEMBER: _l("Waiting for the member"),
    Awaits.SECRETARIAT: _l("Waiting for the secretariat"),
}


def awaited(actor: Actor, user: User, role: Role, member_id: int) -> Awaits | None:
    """Return who must agree first when the actor appoints this person, or None if the appointment holds at once."""
    # The secretariat must not give a member's vote to one of its own people, so the member confirms that.
    if role in CASTS_VOTES and must_confirm(role, actor, user.id, list_staff()):
        if not list_confirmers(member_id):
            raise RuleBrokenError(
                messages.gettext(
                    "%(name)s works in the secretariat, so the member has to confirm this appointment. Nobody"
                    " at the member organisation can do so yet. Invite an administrator for the member first.",
                    name=user.name,
                )
            )
        return Awaits.MEMBER
    # When a member's administrator gives away its vote, the secretariat looks at the document.
    if must_be_seen(role, actor):
        return Awaits.SECRETARIAT
    return awaited_then(actor, user, member_id)


def awaited_then(actor: Actor, user: User, member_id: int) -> Awaits | None:
    """Return whether the appointed person must still accept, which proves that their address is right.

    That is known already if they appoint themselves, or act for the same member.
    """
    if user.id == actor.user_id or acts_for(user.id, member_id):
        return None
    return Awaits.PERSON


def ask_secretariat(actor: Actor, appointment: Appointment) -> None:
    person = appointment.user
    label = get_appointment_label(appointment)
    for reader in list_holders({Role.SECRETARIAT}, today_here()):
        with written_for(reader):
            queue_mail(
                key=f"seen:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("Check the appointment document: %(name)s for %(label)s", name=person.name, label=label),
                text=_(
                    "%(actor)s has named %(name)s as %(role)s of %(label)s. %(name)s will be able to vote once the "
                    "secretariat has checked the appointment document.\n\nDocument: %(document)s",
                    actor=actor.signature,
                    name=person.name,
                    role=ROLE_NAMES[appointment.role],
                    label=label,
                    document=appointment.document or _("none"),
                ),
                button=(_("See the appointment"), config.address(f"/appointments/{appointment.id}")),
                user_id=reader.id,
            )


def tell_refused(appointment: Appointment, reason: str) -> None:
    person = appointment.user
    label = get_appointment_label(appointment)
    for reader in list_confirmers(appointment.member_id or 0):
        with written_for(reader):
            queue_mail(
                key=f"refused:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s cannot vote on behalf of %(label)s yet", name=person.name, label=label),
                text=_(
                    "The secretariat has not accepted the appointment of %(name)s as %(role)s of %(label)s.\n\n"
                    "Reason: %(reason)s\n\nYou can appoint this person again with a different document.",
                    name=person.name,
                    role=ROLE_NAMES[appointment.role],
                    label=label,
                    reason=reason,
                ),
                user_id=reader.id,
            )


def ask_member(actor: Actor, appointment: Appointment) -> None:
    """Ask those who speak for the member whether the person shall vote for it."""
    person = appointment.user
    label = get_appointment_label(appointment)
    for reader in list_confirmers(appointment.member_id or 0):
        with written_for(reader):
            queue_mail(
                key=f"confirm:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("Should %(name)s vote on behalf of %(label)s?", name=person.name, label=label),
                text=_(
                    "%(actor)s wants to appoint %(name)s, who works in the secretariat, as %(role)s of %(label)s.\n\n"
                    "Document: %(document)s",
                    actor=actor.signature,
                    name=person.name,
                    role=ROLE_NAMES[appointment.role],
                    label=label,
                    document=appointment.document or _("none"),
                ),
                button=(_("Confirm or refuse"), config.address(f"/appointments/{appointment.id}")),
                small=_("The appointment will take effect once somebody from %(label)s has confirmed it.", label=label),
                user_id=reader.id,
            )


def describe_outcome(appointment: Appointment, done: str) -> str:
    """Return the message for whoever made the appointment: ``done``, or who still has to agree."""
    if appointment.awaits is None:
        return done
    if appointment.awaits is Awaits.PERSON:
        if is_covered(appointment):
            return str(_("This person already has an invitation, which now covers this role too."))
        return str(_("The person will get an email and can take up the role once they have accepted."))
    if appointment.awaits is Awaits.SECRETARIAT:
        return str(
            _(
                "The secretariat will check the appointment document first. "
                "Send it to them if you have not already done so."
            )
        )
    return str(_("This person works in the secretariat, so the member will be asked to confirm the appointment first."))
