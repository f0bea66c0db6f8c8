"""Closing an account, and signing a person out everywhere."""

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.login import end_links, end_sessions
from govern.people.accounts.models import RecoveryCode, User
from govern.people.accounts.queries.leaving import list_duties
from govern.people.accounts.queries.people import list_held
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here

ACCOUNT_CLOSED = _(
    "Your account has been closed and you have been signed out on all devices. You no longer have any roles."
)


def close_if_idle(actor: Actor, user: User, *, document: str = "") -> bool:
    """Close the account of somebody who holds nothing any more, and return whether it was. The caller tells them."""
    is_bound = any(duty.binds for duty in list_duties(user.id))
    if not user.active or is_bound or list_held(user.id, today_here()):
        return False
    _close(actor, user, document=document)
    return True


def _close(actor: Actor, user: User, *, document: str) -> None:
    """Close an account, so that nothing signs the person in. A new invitation reopens it, without its old ways in."""
    end_links(user.id)
    end_sessions(actor, user.id)
    db.session.execute(delete(RecoveryCode).where(RecoveryCode.user_id == user.id))
    signals.closed.send(user.id)
    user.password_hash = None
    user.totp_secret = None
    user.active = False
    db.session.flush()
    record(actor, "account.closed", "user", user.id, after={"document": document})


def sign_out_everywhere(actor: Actor, user: User) -> int:
    """End every session of a person who has lost a device, tell them, and return how many ended."""
    ended = end_sessions(actor, user.id)
    mails.account_changed(user, _("You have been signed out on all devices by %(actor)s.", actor=actor.signature))
    return ended
