"""The secretariat puts a person's name, phone number or email address right.

An address is the key to its person's offices, so correcting it is checked and announced like appointing them.
"""

from collections.abc import Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_corrected_address
from govern.people.accounts.actions.consent import ask_member, awaited
from govern.people.accounts.actions.identity import rename
from govern.people.accounts.actions.inviting import send_invitation
from govern.people.accounts.actions.login import end_links
from govern.people.accounts.actions.mailboxes import tell_apart
from govern.people.accounts.actions.people import ask_or_tell, check_mandate, check_seat_owner, has_signed_in
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import list_invitations_of
from govern.people.accounts.queries.mailboxes import (
    choose_person,
    find_person,
    has_used_address,
    list_people_at,
    was_written_to,
)
from govern.people.accounts.queries.people import list_held, list_staff
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules.appointments import CASTS_VOTES, Awaits, check_other, roles_to_give
from govern.people.accounts.rules.erasure import pseudonym
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.preferences import choose_mails
from govern.services.notifications.actions.queue import drop_unsent
from govern.services.notifications.rules.mail import MailKind


def edit_person(actor: Actor, user: User, *, name: str, phone: str) -> None:
    """Change name and phone number. Somebody who uses their account is told of a new name."""
    _check_not_erased(user)
    old_name = user.name
    if name != old_name:
        _check_no_namesake(user, user.email, name)
        rename(user, name, confirmed=True)
        record(actor, "user.changed", "user", user.id, before={"name": old_name}, after={"name": name})
        if user.active and user.id != actor.user_id and has_used_address(user):
            mails.account_changed(
                user, _("%(actor)s has changed your name to %(name)s.", actor=actor.signature, name=name), by_other=True
            )
    if phone != user.phone:
        user.phone = phone
        # The number stays out of the log, from which nothing can be erased.
        record(actor, "user.changed", "user", user.id, after={"phone": bool(phone)})
    db.session.flush()


def correct_address(actor: Actor, user: User, email: str) -> User:
    """Replace an address that its person has never used, end its links, and send again what is waiting.

    Return the person. If they are registered with the right address too, that entry takes over the appointments.
    """
    email = email.strip().lower()
    db.session.refresh(user, with_for_update=True)
    old_email = user.email
    if email == old_email:
        return user
    # Before the check, because this waits for anybody who is following one of the links just now.
    end_links(user.id)
    appointments = [appointment for appointment, _label in list_held(user.id, today_here())]
    _check_not_erased(user)
    if has_used_address(user):
        raise RuleBrokenError(explain_fixed_address(user))
    check_may_give_address(actor, user, email)

    record(actor, "user.address_corrected", "user", user.id, before={"email": old_email}, after={"email": email})
    drop_unsent(user.id)
    was_invited = user.active
    if was_invited and was_written_to(old_email):
        mails.address_withdrawn(user, old_email)
    if same_person := find_person(email, user.name):
        _hand_over(actor, user, same_person, appointments)
        user = same_person
    else:
        user.email = email
        choose_mails(user.id, list(MailKind))  # a stranger may have switched some off
    # Otherwise nobody has heard of the address, and nothing has gone to it.
    if was_invited:
        _ask_again(actor, user, appointments)
        tell_corrected_address(actor, user, old_email, appointments)
        _send_again(actor, user, appointments)
        signals.address_corrected.send(actor, user, old_email)
    elif seats := [appointment for appointment in appointments if appointment.seat_id]:
        tell_corrected_address(actor, user, old_email, seats)
    return user


def _hand_over(actor: Actor, duplicate: User, person: User, appointments: Sequence[Appointment]) -> None:
    """Move the appointments of a second entry to the person, each checked like a new one, and close that entry."""
    today = today_here()
    held = {(capacity_of(appointment), appointment.role) for appointment, _label in list_held(person.id, today)}
    for appointment in appointments:
        if (capacity_of(appointment), appointment.role) in held:
            raise RuleBrokenError(
                _(
                    "%(name)s already has this role under the correct email address. End the duplicate appointment.",
                    name=person.name,
                )
            )
        check_other(appointment.role, actor, person.id)
        if appointment.member_id is not None and appointment.role in CASTS_VOTES:
            # As a deputy, because this very appointment would count as the member's delegate.
            check_mandate(person, Role.ALTERNATE, appointment.member_id, (appointment.valid_from, appointment.valid_to))
        if appointment.seat_id is not None:
            check_seat_owner(person, appointment.seat_id, max(today, appointment.valid_from))
            signals.seat_term.get()(person.id, appointment.seat_id, max(today, appointment.valid_from))
        appointment.user_id = person.id
        appointment.recorded_at = clock.now()  # waiting times start again
        db.session.flush()
        db.session.expire(appointment, ["user"])
        record(
            actor,
            "appointment.corrected",
            "appointment",
            appointment.id,
            before={"user": duplicate.id},
            after={"user": person.id},
        )
    if duplicate.active and not person.active and appointments:
        person.active = True
        record(actor, "account.opened", "user", person.id)
    duplicate.active = False
    signals.merged.send(duplicate, person)
    signals.register_changed.send()


def _send_again(actor: Actor, user: User, appointments: Sequence[Appointment]) -> None:
    invitations = [appointment for appointment in list_invitations_of(user.id) if appointment in appointments]
    if not invitations:
        return
    if has_signed_in(user):
        for appointment in invitations:
            ask_or_tell(actor, user, appointment)
    else:
        tell_apart(actor, user)
        send_invitation(actor, user, invitations[0], again=True)
    signals.became_reachable.send(user, invitations)


def check_may_give_address(actor: Actor, user: User, email: str) -> None:
    """Refuse an address through which the actor, or the secretariat, would gain a role that it may not have."""
    appointments = [appointment for appointment, _label in list_held(user.id, today_here())]
    if any(appointment.role not in roles_to_give(actor) for appointment in appointments):
        raise RuleBrokenError(_("Only a system administrator can correct the address of another system administrator."))
    is_staff_mailbox = not list_staff().isdisjoint(other.id for other in list_people_at(email))
    if is_staff_mailbox and any(appointment.kind is not Capacity.STAFF for appointment in appointments):
        raise RuleBrokenError(_("This email address belongs to the secretariat. Enter the person's own address."))


def explain_fixed_address(user: User) -> str:
    return _("%(name)s has already used this email address, so they change it under “My account”.", name=user.name)


def _check_not_erased(user: User) -> None:
    if user.email == pseudonym(user.id)[1]:
        raise RuleBrokenError(_("This person's data has been erased, so it cannot be edited."))


def _check_no_namesake(user: User, email: str, name: str) -> None:
    others = [other for other in list_people_at(email) if other.id != user.id]
    if namesake := choose_person(others, name):
        raise RuleBrokenError(
            _(
                "%(name)s is already registered with this email address. Delete this duplicate entry or end its "
                "appointments, then appoint the person who is already registered.",
                name=namesake.name,
            )
        )


def _ask_again(actor: Actor, user: User, appointments: Sequence[Appointment]) -> None:
    """Let appointments that never had to be accepted wait like new ones, as nobody has confirmed the new address."""
    agreed = [appointment for appointment in appointments if appointment.awaits is None]
    waits_for = {
        appointment: awaited(actor, user, appointment.role, appointment.member_id or 0) or Awaits.PERSON
        for appointment in agreed
    }
    for appointment, awaits in waits_for.items():
        appointment.awaits = awaits
        if awaits is Awaits.MEMBER:
            ask_member(actor, appointment)
    db.session.flush()
    signals.roles_changed.send(user.id)
    signals.register_changed.send()
