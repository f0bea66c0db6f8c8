"""The invitation that opens an account. A person has one, and it covers all their appointments."""

from collections.abc import Sequence

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.appointment_days import plan_days
from govern.people.accounts.actions.appointments import relieve
from govern.people.accounts.actions.login import end_invitations, make_link
from govern.people.accounts.actions.mailboxes import tell_apart
from govern.people.accounts.models import Appointment, SignInLink, User
from govern.people.accounts.queries.invited import find_open_invitation, list_invitations_of
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.sign_in import INVITATION
from govern.services.audit.actions import record
from govern.services.notifications.rules.shape import Part


def send_invitation(
    actor: Actor, user: User, held: Appointment, *, again: bool = False, more: Sequence[Part] = ()
) -> None:
    """Invite somebody who has never signed in, unless they have an invitation already. ``again`` replaces that."""
    if find_open_invitation(user.id) is not None and not again:
        mails.open_votes(user, held)
        return
    end_open_invitations(user.id)
    _link, token = renew_invitation(user, held.id)
    mails.invitation(actor, user, held, token, more)
    record(actor, "invitation.sent", "user", user.id, after={"appointment": held.id})


def renew_invitation(user: User, appointment_id: int | None = None) -> tuple[SignInLink, str]:
    """Return a new link that accepts an appointment, and its token. Earlier invitations to it stop working.

    None: an invitation to sign in, for whoever holds its appointments already.
    """
    end_invitations(user.id, appointment_id, purposes=[INVITATION])
    return make_link(user, INVITATION, appointment_id=appointment_id)


def end_open_invitations(user_id: int) -> None:
    """Make way for a new invitation. The links to ballots and tasks in earlier emails go on working."""
    for appointment in list_invitations_of(user_id):
        end_invitations(user_id, appointment.id, purposes=[INVITATION])


def pass_on_invitation(ended: Appointment) -> None:
    """End the links that accept this appointment, but keep the invitation if it covers another one."""
    link = find_open_invitation(ended.user_id)
    if link is not None and link.appointment_id == ended.id and (others := list_invitations_of(ended.user_id)):
        link.appointment_id = others[0].id
        db.session.flush()
    end_invitations(ended.user_id, ended.id)


def release_office(actor: Actor, user: User, held: Appointment, *, must_accept: bool = True) -> None:
    """Give an imported office to its holder, whose account is opened for that, and send what they have missed."""
    held.awaits = Awaits.PERSON if must_accept else None
    if not user.active:
        user.active = True
        record(actor, "account.opened", "user", user.id)
        tell_apart(actor, user)
    db.session.flush()
    relieve(actor, held)
    plan_days(held)
    signals.register_changed.send()
    signals.became_reachable.send(user, [held])
