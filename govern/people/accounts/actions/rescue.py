"""Two people take away a second step whose authenticator and codes are lost, or replace a lost address."""

from itsdangerous import BadSignature, URLSafeSerializer

from govern import config
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.auth_methods import stop_second_step
from govern.people.accounts.actions.lost_mailbox import check_address_rescue, describe_wait, send_link_to_new_address
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.accounts.models import Rescue, User
from govern.people.accounts.queries.answerers import Answerers
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.rescues import find_rescue, get_rescue
from govern.people.accounts.rules.sign_in import RESCUE_WAIT, check_not_own
from govern.people.accounts.second_person import describe_loss, describe_rescue, has_two_rescuers
from govern.second_person import check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.formats import closing_text, zone_text
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.keys import check_made_before, issue_stamp


def report_lost(user: User) -> None:
    """Tell the owner, and those who can help, that somebody who proved the first step has lost phone and codes."""
    if find_rescue(user.id) is None:
        user.loss_reported_at = clock.now()
    record(Actor(user_id=user.id, name=user.name), "second_step.reported_lost", "user", user.id)
    said = _(
        "%(name)s cannot sign in because they have lost their recovery codes and the phone with their authenticator "
        "app. Call them on a number you already know, to check that this is true. "
        "Then use this page to ask for two-step verification to be removed.",
        name=user.name,
    )
    if not has_two_rescuers(user):
        said = _(
            "%(name)s cannot sign in. Call them on a number you already know, to check that this is true. "
            "Nobody is available to confirm your request, so ask the person who runs the server for help.",
            name=user.name,
        )
    for reader in Answerers().list_for(describe_loss(user)):
        _ask(reader.user, user, key=f"lost:{user.id}:{today_here()}", said=said)
    mails.account_changed(
        user, _("Somebody tried to sign in as you and reported your phone and recovery codes as lost.")
    )


def ask_rescue(actor: Actor, user: User, *, reason: str) -> Rescue:
    """Ask that the second step be taken away; a second person must confirm. The owner is told at once.

    RuleBrokenError for the own account, for one without a second step, without a reason, and when it was asked before.
    """
    check_not_own(user.id, actor)
    if user.totp_secret is None:
        raise RuleBrokenError(_("This person already signs in without two-step verification."))
    made = _store_request(actor, user, reason)
    user.loss_reported_at = None
    record(actor, "second_step.rescue_asked", "user", user.id, after={"request": made.id})
    told = _(
        "%(actor)s has been told that you have lost your authenticator and recovery codes. "
        "One day after a second person confirms this, you will be able to sign in without them.",
        actor=actor.signature,
    )
    _tell_owner(user, made, told)
    return made


def ask_address_rescue(actor: Actor, user: User, *, email: str, reason: str) -> Rescue:
    """Ask that a lost address be replaced; a second person must confirm. The old address is told at once."""
    email = email.strip().lower()
    check_not_own(user.id, actor)
    check_address_rescue(actor, user, email)
    made = _store_request(actor, user, reason, new_email=email)
    record(actor, "user.address_rescue_asked", "user", user.id, after={"request": made.id})
    told = _(
        "%(actor)s has been told that you have lost this mailbox, and has asked to replace it with %(email)s.",
        actor=actor.signature,
        email=email,
    )
    _tell_owner(user, made, told)
    return made


def _store_request(actor: Actor, user: User, reason: str, *, new_email: str = "") -> Rescue:
    if not reason.strip():
        raise RuleBrokenError(_("Explain how you checked this."))
    db.session.refresh(user, with_for_update=True)
    if find_rescue(user.id, of_address=bool(new_email)) is not None:
        raise RuleBrokenError(_("This has already been requested."))
    made = Rescue(
        user_id=user.id, reason=reason.strip(), new_email=new_email, asked_by=actor.user_id, asked_at=clock.now()
    )
    db.session.add(made)
    db.session.flush()
    ask_second_person(describe_rescue(made), urgent=True)
    return made


def confirm_rescue(actor: Actor, request: Rescue) -> None:
    """Agree as the second person, which starts a day's wait. The owner is told.

    RuleBrokenError for whoever asked, for the own account, and when it was confirmed or stopped before.
    """
    _check_open(request)
    check_not_own(request.user_id, actor)
    check_second_person(actor.user_id, request.asked_by)
    if request.due_at is not None:
        raise RuleBrokenError(_("This has already been confirmed."))
    request.confirmed_by = actor.user_id
    request.due_at = clock.now() + RESCUE_WAIT
    db.session.flush()
    after = {"request": request.id, "asked_by": request.asked_by, "due": request.due_at}
    tell_asker_of_agreement(actor, describe_rescue(request))
    user = get_user(request.user_id)
    if request.new_email:
        record(actor, "user.address_rescue_confirmed", "user", user.id, after=after)
        with mails.written_for(user):
            wait = describe_wait(request)
            send_link_to_new_address(request, wait)
            _tell_owner(user, request, wait)
        return
    record(actor, "second_step.rescue_confirmed", "user", user.id, after=after)
    with mails.written_for(user):
        said = _(
            "From %(when)s (%(zone)s) you will be able to sign in without a code from your authenticator.",
            when=closing_text(request.due_at),
            zone=zone_text(),
        )
        _tell_owner(user, request, said)


def stop_rescue(actor: Actor, request: Rescue) -> None:
    """Stop a request; RuleBrokenError if it was carried out or stopped before."""
    _check_open(request)
    request.refused_at = clock.now()
    db.session.flush()
    if request.new_email:
        record(actor, "user.address_rescue_stopped", "user", request.user_id, after={"request": request.id})
    else:
        record(actor, "second_step.rescue_stopped", "user", request.user_id, after={"request": request.id})
    tell_asker_of_refusal(actor, describe_rescue(request))


def rescue(user: User) -> bool:
    """At a sign-in: take the second step away if that was agreed and the wait is over; returns whether it did."""
    request = find_rescue(user.id)
    if request is None or request.due_at is None or request.due_at > clock.now():
        return False
    request.done_at = clock.now()
    stop_second_step(Actor(user_id=user.id, name=user.name), user, request=request.id)
    return True


def rescue_of(token: str) -> Rescue:
    """Return the request that the link in its owner's mail is about; NotFoundError for any other text."""
    try:
        found = _signer().loads(token)
    except BadSignature:
        raise NotFoundError from None
    # Links of earlier releases hold the key alone.
    key, *stamp = found if isinstance(found, list) else [found]
    request = get_rescue(int(key))
    check_made_before(request.asked_at, *stamp)
    return request


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(config.secret(), salt="rescue")


def _check_open(request: Rescue) -> None:
    db.session.refresh(request, with_for_update=True)
    if request.done_at is not None or request.refused_at is not None:
        raise RuleBrokenError(_("This request has already been dealt with."))


def _ask(reader: User, user: User, *, key: str, said: str) -> None:
    with mails.written_for(reader):
        queue_mail(
            key=f"{key}:{reader.id}",
            to=reader.email,
            subject=_("%(name)s has lost their phone and recovery codes", name=user.name),
            text=said,
            button=(_("See the request"), config.address(f"/people/{user.id}/second-step")),
            user_id=reader.id,
            urgent=True,
        )


def _tell_owner(user: User, request: Rescue, said: str) -> None:
    if request.new_email:
        subject = _("Your email address will be replaced")
        asked = _("If you did not ask for this, stop it now. Otherwise somebody else could sign in as you.")
        button = _("Keep this address")
    else:
        subject = _("Your two-step verification will be removed")
        asked = _(
            "If you have not lost your phone and recovery codes, or have found them again, you can stop this request."
        )
        button = _("Keep two-step verification")
    token = _signer().dumps([request.id, issue_stamp()])
    with mails.written_for(user):
        queue_mail(
            key=f"rescue:{request.id}:{'due' if request.due_at else 'asked'}",
            to=user.email,
            subject=subject,
            text=f"{said}\n\n{asked}",
            button=(button, config.address(f"/second-step/{token}")),
            user_id=user.id,
            urgent=True,
        )
