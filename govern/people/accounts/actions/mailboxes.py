"""Several people with one mailbox: each needs something of its own to sign in with."""

from flask_babel import gettext as _

from govern import config
from govern.kernel.actor import Actor
from govern.people.accounts.actions.login import end_invitations, make_link
from govern.people.accounts.actions.mails import written_for
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import has_own_proof, list_sharing
from govern.people.accounts.rules.sign_in import INVITATION
from govern.services.audit.actions import record
from govern.services.notifications.actions.queue import queue_mail


def tell_apart(actor: Actor, newcomer: User) -> None:
    """Have everybody who signed in by links alone choose a password, now that ``newcomer`` has the same mailbox."""
    for user in list_sharing(newcomer):
        if user.id != newcomer.id and not has_own_proof(user):
            with written_for(user):
                said = _(
                    "%(name)s also uses this mailbox, so a link sent here can no longer identify which of you is "
                    "signing in.",
                    name=newcomer.name,
                )
            send_password_link(actor, user, said=said)


def send_password_link(actor: Actor, user: User, *, said: str = "") -> None:
    """Send one person the link to choose a password with; one sent before stops working."""
    end_invitations(user.id, None)
    link, token = make_link(user, INVITATION)
    record(actor, "invitation.sent", "user", user.id, after={"until": link.expires_at})
    with written_for(user) as cluster:
        queue_mail(
            key=f"password-link:{link.token_hash}",
            to=user.email,
            subject=_("Choose your password for %(cluster)s", cluster=cluster.name),
            text=said or _("%(actor)s has sent you this link because you need a new password.", actor=actor.signature),
            button=(_("Choose a password"), config.address(f"/invitations/{token}")),
            small=_("The link is for %(name)s only. It can be used once and expires after 14 days.", name=user.name),
            user_id=user.id,
            secret=True,
            urgent=True,
        )
