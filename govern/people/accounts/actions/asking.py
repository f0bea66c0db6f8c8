"""Appointments that give no right before somebody has agreed: who is asked."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern import config
from govern.kernel import messages
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts import rules
from govern.people.accounts.actions.mails import ROLE_NAMES, written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.asked import acts_for, list_confirmers, list_staff
from govern.people.accounts.queries.people import get_appointment_label, get_user, list_holders
from govern.people.accounts.rules import Awaits
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.queue import queue_mail

AWAITED = {
    Awaits.PERSON: lazy("Has not accepted yet"),
    Awaits.MEMBER: lazy("Waits for the member"),
    Awaits.SECRETARIAT: lazy("Waits for the secretariat"),
}


def awaited(actor: Actor, user: User, role: Role, member_id: int) -> Awaits | None:
    """Who has to agree when ``actor`` appoints ``user``; RuleBrokenError when nobody could.

    The member for somebody of the secretariat, the secretariat for whom a member's administrator gives the vote.
    """
    if role not in rules.CASTS_VOTES or not rules.must_confirm(role, actor, user.id, list_staff()):
        return Awaits.SECRETARIAT if rules.must_be_seen(role, actor) else awaited_then(actor, user, member_id)
    if not list_confirmers(member_id):
        raise RuleBrokenError(
            messages.gettext(
                "%(name)s works in the secretariat, so the member has to confirm this appointment. "
                "Nobody of the member can do so yet. Invite an administrator of the member first.",
                name=user.name,
            )
        )
    return Awaits.MEMBER


def awaited_then(actor: Actor, user: User, member_id: int) -> Awaits | None:
    """The person itself, unless it acts for the same member already: then its address is known to be right."""
    return None if user.id == actor.user_id or acts_for(user.id, member_id) else Awaits.PERSON


def ask_secretariat(actor: Actor, appointment: Appointment) -> None:
    """Ask the secretariat whether it has seen the document."""
    person, label = get_user(appointment.user_id), get_appointment_label(appointment)
    for reader in list_holders({Role.SECRETARIAT}, today_here()):
        with written_for(reader):
            queue_mail(
                key=f"seen:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("Have you seen the document? %(name)s for %(label)s", name=person.name, label=label),
                text=_(
                    "%(actor)s has named %(name)s as %(role)s of %(label)s. %(name)s votes once somebody of the "
                    "secretariat has seen the document.\n\nDocument: %(document)s",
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
    """Tell those who speak for the member that the secretariat did not accept whom they named."""
    person, label = get_user(appointment.user_id), get_appointment_label(appointment)
    for reader in list_confirmers(appointment.member_id or 0):
        with written_for(reader):
            queue_mail(
                key=f"refused:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s cannot vote for %(label)s yet", name=person.name, label=label),
                text=_(
                    "The secretariat has not accepted the appointment of %(name)s as %(role)s of %(label)s.\n\n"
                    "Reason: %(reason)s\n\nYou can name the person again with another document.",
                    name=person.name,
                    role=ROLE_NAMES[appointment.role],
                    label=label,
                    reason=reason,
                ),
                user_id=reader.id,
            )


def ask_member(actor: Actor, appointment: Appointment) -> None:
    """Ask those who speak for the member whether the person shall vote for it."""
    person, label = get_user(appointment.user_id), get_appointment_label(appointment)
    for reader in list_confirmers(appointment.member_id or 0):
        with written_for(reader):
            queue_mail(
                key=f"confirm:{appointment.id}:{reader.id}",
                to=reader.email,
                subject=_("Shall %(name)s vote for %(label)s?", name=person.name, label=label),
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
                small=_("It counts once somebody of %(label)s has confirmed it.", label=label),
                user_id=reader.id,
            )


def told_after(appointment: Appointment, done: str) -> str:
    """What whoever has appointed somebody reads then: ``done``, or who has to agree first."""
    if appointment.awaits is None:
        return done
    if appointment.awaits is Awaits.PERSON:
        return str(_("The person gets an e-mail and can act after accepting."))
    if appointment.awaits is Awaits.SECRETARIAT:
        return str(_("The secretariat looks at the document first. Send it there if you have not done so yet."))
    return str(_("This person works in the secretariat, so the member is asked to confirm the appointment first."))
