"""Giving out and erasing a person's data. What was decided stays on record; who it was is taken out."""

from typing import Any

from sqlalchemy import delete, select, update

from govern.extensions import Model, db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.forgetting import forget_name
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.accounts.models import Appointment, Erasure, RecoveryCode, Rescue, SignInLink, SignInSession, User
from govern.people.accounts.queries.leaving import list_duties
from govern.people.accounts.queries.mailboxes import shares_mailbox
from govern.people.accounts.queries.privacy import SENT_TO, collect, exchanged, still_acts, went_to
from govern.people.accounts.rules.erasure import check_erasure, pseudonym
from govern.people.accounts.second_person import describe_erasure
from govern.second_person import check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.services.files.signals import content_erased
from govern.services.notifications.actions.queue import forget_mails


def fetch_data(actor: Actor, user: User) -> dict[str, list[dict[str, Any]]]:
    """Return all data about ``user`` that ``actor`` may read. This is logged, and the person is told."""
    found = collect(user.id, for_others=actor.user_id != user.id)
    record(actor, "person.data_fetched", "user", user.id)
    if user.active:
        mails.data_fetched(actor, user)
    return found


def request_erasure(actor: Actor, user: User, *, reason: str) -> Erasure:
    """Ask for ``user``'s data to be erased; nothing happens until a second person confirms."""
    if not reason.strip():
        raise RuleBrokenError(_("Enter who requested the erasure and why. For example, refer to the person's letter."))
    waiting = select(Erasure.id).where(Erasure.user_id == user.id, Erasure.refused_at.is_(None))
    if db.session.scalar(waiting) is not None:
        raise RuleBrokenError(_("This has already been requested."))
    made = Erasure(user_id=user.id, reason=reason.strip(), asked_by=actor.user_id, asked_at=clock.now())
    db.session.add(made)
    db.session.flush()
    record(actor, "person.erasure_asked", "user", user.id, after={"request": made.id})
    ask_second_person(describe_erasure(made))
    return made


def refuse_erasure(actor: Actor, request: Erasure) -> None:
    _check_open(request)
    request.refused_at = clock.now()
    db.session.flush()
    record(actor, "person.erasure_refused", "user", request.user_id, after={"request": request.id})
    tell_asker_of_refusal(actor, describe_erasure(request))


def confirm_erasure(actor: Actor, request: Erasure) -> None:
    """Erase, as the second person: name, address, ways in, devices and mails go; keys, days and decisions stay.

    RuleBrokenError for the person who asked, and while the person still acts for somebody.
    """
    _check_open(request)
    today = today_here()
    check_second_person(actor.user_id, request.asked_by)
    check_erasure(acts=still_acts(request.user_id, today))
    if bound := [duty.text for duty in list_duties(request.user_id) if duty.binds]:
        raise RuleBrokenError(*bound)
    user = db.session.get_one(User, request.user_id)
    shared = shares_mailbox(user)  # then the address stays what it was for the others
    forget_mails(user.id, "" if shared else user.email)
    for model in (SignInSession, SignInLink, RecoveryCode, Rescue):
        db.session.execute(delete(model).where(model.user_id == user.id))
    signals.closed.send(user.id)
    content_erased.send()
    db.session.execute(update(Appointment).where(Appointment.user_id == user.id).values(document=""))
    name, address = pseudonym(user.id)
    for table in Model.metadata.sorted_tables:
        if SENT_TO in table.c and not shared:
            changed = update(table).where(went_to(table.c[SENT_TO], user.email))
            db.session.execute(changed.values({SENT_TO: exchanged(table.c[SENT_TO], user.email, address)}))
    forget_name(user, in_cluster_language(name))
    user.name = in_cluster_language(name)
    user.asked_name = ""
    user.email = address
    user.phone = ""
    user.password_hash = None
    user.totp_secret = None
    user.loss_reported_at = None
    user.active = False
    user.locale = ""
    request.confirmed_by = actor.user_id
    request.done_at = clock.now()
    request.reason = ""
    db.session.flush()
    record(actor, "person.erased", "user", user.id, after={"request": request.id, "asked_by": request.asked_by})
    tell_asker_of_agreement(actor, describe_erasure(request))


def _check_open(request: Erasure) -> None:
    db.session.refresh(request, with_for_update=True)
    if request.done_at is not None or request.refused_at is not None:
        raise RuleBrokenError(_("This request has already been decided."))
