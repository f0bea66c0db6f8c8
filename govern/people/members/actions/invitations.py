"""Invite the people whom member lists name: all at once, each under the rules for a single invitation."""

from collections.abc import Collection, Mapping

from flask_babel import gettext as _
from sqlalchemy import delete

from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.actions.announcements import tell_others
from govern.people.accounts.actions.people import invite
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.mailboxes import find_person, is_usable_address, list_people_at
from govern.people.accounts.rules.appointments import AGREED_FIRST
from govern.people.members.models import Contact
from govern.people.members.queries.contacts import Invitee, list_invitees
from govern.services.cluster.queries import today_here


def invite_people(actor: Actor, chosen: Mapping[int, str], *, document: str) -> tuple[list[Appointment], list[str]]:
    """Invite the chosen contacts; return the appointments made, and why each of the others was refused.

    ``chosen``: the typed address by the id of the contact, "" to use the known one. If any typed text is no address,
    InputError is raised and nobody is invited.
    """
    invitees = [invitee for invitee in list_invitees(today_here()) if invitee.id in chosen]
    faults = []
    for invitee in invitees:
        typed = chosen[invitee.id]
        if typed and not is_usable_address(typed):
            faults.append(_("%(name)s: %(text)s is not an email address.", name=invitee.person.name, text=typed))
    if faults:
        raise InputError(faults)

    appointments: list[Appointment] = []
    refusals: list[str] = []
    for invitee in invitees:
        # Inviting deletes the contact, so two people who press at once invite nobody twice.
        if db.session.get(Contact, invitee.id, with_for_update=True) is None:
            continue
        email = chosen[invitee.id] or invitee.person.email
        just_invited = {appointment.user_id for appointment in appointments}
        try:
            with db.session.begin_nested():
                appointments.append(_invite(actor, invitee, email, document, just_invited))
        except RuleBrokenError as refusal:
            refusals.append(f"{invitee.person.name} ({invitee.member}): {refusal}")
    # An appointment that somebody must first agree to is announced once they have.
    to_announce = [appointment for appointment in appointments if appointment.awaits not in AGREED_FIRST]
    if to_announce:
        tell_others(actor, began=to_announce)
    return appointments, refusals


def _invite(actor: Actor, invitee: Invitee, email: str, document: str, just_invited: Collection[int]) -> Appointment:
    """Invite one contact. Refuse an address known under another name, because only a person can say who is meant.

    ``just_invited``: the users invited by the same press of the button. They may share a mailbox.
    """
    name = invitee.person.name
    others = [user.name for user in list_people_at(email) if user.id not in just_invited]
    if others and find_person(email, name) is None:
        raise RuleBrokenError(
            _("%(email)s is already registered to %(names)s.", email=email, names=", ".join(others))
            + " "
            + _("Make the appointment on the member's page, where you will be asked which person you mean.")
        )
    appointment = invite(
        actor,
        email=email,
        name=name,
        role=invitee.person.role or Role.DELEGATE,
        target=invitee.member_id,
        target_name=invitee.member,
        day=today_here(),
        document=document,
        phone=invitee.person.phone,
        alone=False,
    )
    db.session.execute(delete(Contact).where(Contact.id == invitee.id))
    return appointment
