"""People who have not accepted yet: reminding them, and accepting by the link of a mail about a vote or a task."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.inviting import end_open_invitations
from govern.people.accounts.actions.login import make_link
from govern.people.accounts.actions.mailboxes import send_password_link
from govern.people.accounts.actions.people import accept_roles, has_signed_in
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import Invitation, list_invitations
from govern.people.accounts.queries.mailboxes import has_own_proof, shares_mailbox
from govern.people.accounts.rules.sign_in import INVITATION
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.notifications.queries import list_queued

REMIND_JOB = "accounts.remind_invited"


def remind_invited(actor: Actor, invitations: Sequence[Invitation]) -> int:
    """Have the worker remind them, each at most once a day; returns how many had no reminder today."""
    due = sorted(post.id for post, _user in _not_reminded(invitations))
    if due:
        # A second press before the worker has run makes the same key, and so no second job.
        which = sha256_hex(canonical_text(due).encode())
        arguments = {"appointments": due, "by": actor.user_id, "name": actor.name}
        enqueue(f"{REMIND_JOB}:{today_here()}:{which}", REMIND_JOB, arguments)
    return len(due)


def mail_reminders(arguments: Mapping[str, Any]) -> None:
    """Job queued by ``remind_invited``: mail the reminders, except to those who answered or got one meanwhile."""
    actor = Actor(user_id=arguments["by"], name=arguments["name"])
    invitations = list_invitations(Appointment.id.in_(arguments["appointments"]), today_here())
    for post, user in _not_reminded(invitations):
        token = ""
        if not has_signed_in(user):
            end_open_invitations(user.id)
            _link, token = make_link(user, INVITATION, appointment_id=post.id)
        mails.invitation_reminder(user, post, token)
        record(actor, "invitation.sent", "user", user.id, after={"appointment": post.id})


def _not_reminded(invitations: Sequence[Invitation]) -> list[Invitation]:
    by_key: dict[str, Invitation] = {}
    for invitation in invitations:
        by_key.setdefault(mails.reminder_key(invitation[0]), invitation)
    queued = list_queued(by_key)
    return [invitation for key, invitation in by_key.items() if key not in queued]


def accept_by_link(user: User, appointment_ids: Collection[int]) -> None:
    """Accept the appointments that the page of the person's link showed, as far as they still wait."""
    if not appointment_ids:
        return
    me = Actor(user_id=user.id, name=user.name)
    if accept_roles(me, user.id, appointment_ids) and shares_mailbox(user) and not has_own_proof(user):
        # The link sets no password, and without one nobody with a shared mailbox can sign in.
        send_password_link(me, user, said=mails.PASSWORD_NEEDED)
