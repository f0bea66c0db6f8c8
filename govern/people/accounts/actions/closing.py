"""Closing an account, and erasing the person while the organisation's record stays."""

from typing import Any

from sqlalchemy import delete, select, update

from govern.extensions import Model, db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import rules, signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.appointments import tell_duties, tell_ended, tell_others
from govern.people.accounts.actions.login import end_links, end_sessions
from govern.people.accounts.actions.people import end_appointment
from govern.people.accounts.models import Appointment, Erasure, RecoveryCode, Rescue, SignInLink, SignInSession, User
from govern.people.accounts.queries.people import shares_mailbox
from govern.people.accounts.queries.privacy import SENT_TO, collect, exchanged, still_acts, went_to
from govern.people.accounts.queries.terms import Person, list_duties
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.services.notifications.actions.queue import forget_mails

# --- A person leaves, or has lost a device.


def see_off(actor: Actor, person: Person, *, document: str) -> bool:
    """End all that ``actor`` may end of the person's appointments; returns whether its account closed with them.

    RuleBrokenError as ``end_appointment``.
    """
    ended, closes = [post for post, _label in person.ended_by(actor)], person.is_closed_by(actor)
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
    """Nothing signs this person in any more; a new invitation opens the account again, without its old ways in."""
    mails.account_changed(user, _("Your account is closed and signed out everywhere. You act for nobody any more."))
    end_links(user.id)
    end_sessions(actor, user.id)
    db.session.execute(delete(RecoveryCode).where(RecoveryCode.user_id == user.id))
    signals.closed.send(user.id)
    user.password_hash, user.totp_secret, user.active = None, None, False
    db.session.flush()
    record(actor, "account.closed", "user", user.id, after={"document": document})


def sign_out_everywhere(actor: Actor, user: User) -> int:
    """For a lost device: end every session and tell the person; returns how many ended."""
    ended = end_sessions(actor, user.id)
    mails.account_changed(user, _("You were signed out everywhere by %(actor)s.", actor=actor.signature))
    return ended


# --- Erasing a person and keeping the organisation's record: what was decided stays, who it was is taken out.


def fetch_data(actor: Actor, user: User) -> dict[str, list[dict[str, Any]]]:
    """All that is held about ``user`` and that ``actor`` may read; it is logged, and the person is told."""
    found = collect(user.id, for_others=actor.user_id != user.id)
    record(actor, "person.data_fetched", "user", user.id)
    if user.active:
        mails.data_fetched(actor, user)
    return found


def request_erasure(actor: Actor, user: User, *, reason: str) -> Erasure:
    """Ask for ``user``'s data to be erased; nothing happens until a second person confirms."""
    if not reason.strip():
        raise RuleBrokenError(_("Say who asks for it and why, such as the person's letter."))
    waiting = select(Erasure.id).where(Erasure.user_id == user.id, Erasure.refused_at.is_(None))
    if db.session.scalar(waiting) is not None:
        raise RuleBrokenError(_("This was asked for already."))
    made = Erasure(user_id=user.id, reason=reason.strip(), asked_by=actor.user_id, asked_at=clock.now())
    db.session.add(made)
    db.session.flush()
    record(actor, "person.erasure_asked", "user", user.id, after={"request": made.id})
    return made


def refuse_erasure(actor: Actor, request: Erasure) -> None:
    _check_open(request)
    request.refused_at = clock.now()
    db.session.flush()
    record(actor, "person.erasure_refused", "user", request.user_id, after={"request": request.id})


def confirm_erasure(actor: Actor, request: Erasure) -> None:
    """Erase, as the second person: name, address, ways in, devices and mails go; keys, days and decisions stay.

    RuleBrokenError for the person who asked, and while the person still acts for somebody.
    """
    _check_open(request)
    today = today_here()
    rules.check_erasure(request.asked_by, actor.user_id, acts=still_acts(request.user_id, today))
    if bound := [duty.text for duty in list_duties(request.user_id) if duty.binds]:
        raise RuleBrokenError(*bound)
    user = db.session.get_one(User, request.user_id)
    shared = shares_mailbox(user)  # then the address stays what it was for the others
    forget_mails(user.id, "" if shared else user.email)
    for model in (SignInSession, SignInLink, RecoveryCode, Rescue):
        db.session.execute(delete(model).where(model.user_id == user.id))
    signals.closed.send(user.id)
    db.session.execute(update(Appointment).where(Appointment.user_id == user.id).values(document=""))
    name, address = rules.pseudonym(user.id)
    for table in Model.metadata.sorted_tables:
        if SENT_TO in table.c and not shared:
            changed = update(table).where(went_to(table.c[SENT_TO], user.email))
            db.session.execute(changed.values({SENT_TO: exchanged(table.c[SENT_TO], user.email, address)}))
    user.name, user.asked_name, user.email, user.phone = in_cluster_language(name), "", address, ""
    user.password_hash, user.totp_secret, user.active, user.locale = None, None, False, ""
    request.confirmed_by, request.done_at, request.reason = actor.user_id, clock.now(), ""
    db.session.flush()
    record(actor, "person.erased", "user", user.id, after={"request": request.id, "asked_by": request.asked_by})


def _check_open(request: Erasure) -> None:
    if request.done_at is not None or request.refused_at is not None:
        raise RuleBrokenError(_("This request is decided already."))
