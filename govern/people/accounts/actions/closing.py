"""Closing an account, and signing a person out everywhere."""

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_duties, tell_ended, tell_others
from govern.people.accounts.actions.login import end_links, end_sessions
from govern.people.accounts.actions.people import end_appointment
from govern.people.accounts.models import RecoveryCode, User
from govern.people.accounts.queries.leaving import Person
from govern.services.audit.actions import record


def see_off(actor: Actor, person: Person, *, document: str) -> bool:
    """End all that ``actor`` may end of the person's appointments; returns whether its account closed with them.

    RuleBrokenError as ``end_appointment``.
    """
    ended = [post for post, _label in person.ended_by(actor)]
    closes = person.is_closed_by(actor)
    for post in ended:
        db.session.refresh(post)
        if post.ended_at is None:  # whoever stands in for a delegate has gone with it
            end_appointment(actor, post, document=document)
    if ended:
        tell_others(actor, ended=ended)
    tell_duties(person.user)
    if not closes:
        if ended:
            tell_ended(actor, ended)
        return False
    _close(actor, person.user, document=document)
    return True


def _close(actor: Actor, user: User, *, document: str) -> None:
    """Close an account, so that nothing signs the person in. A new invitation reopens it, without its old ways in."""
    mails.account_changed(
        user,
        _("Your account has been closed and you have been signed out on all devices. You no longer act for anybody."),
    )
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
