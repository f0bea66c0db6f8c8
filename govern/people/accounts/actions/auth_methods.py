"""How a person signs in: password, authenticator, recovery codes."""

from itsdangerous import BadSignature, URLSafeSerializer
from sqlalchemy import delete, update

from govern import config
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import keys, rules
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.identity import rename
from govern.people.accounts.actions.login import end_links, end_sessions
from govern.people.accounts.models import RecoveryCode, Rescue, User
from govern.people.accounts.queries.people import find_rescue, get_rescue, get_user, list_rescuers
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.queue import closing_text, queue_mail, zone_text


def change_password(actor: Actor, user: User, hashed: str, *, keep: int) -> int:
    """Store a password's hash; every session but ``keep`` and every open link ends, and the owner gets a mail.

    Returns how many sessions ended.
    """
    user.password_hash = hashed
    db.session.flush()
    end_links(user.id)
    record(actor, "password.changed", "user", user.id)
    ended = end_sessions(actor, user.id, keep=keep)
    mails.account_changed(user, _("Your password was changed. All other devices were signed out."))
    return ended


def start_second_step(actor: Actor, user: User, *, secret: str, code: str) -> list[str]:
    """Ask for a code of this authenticator from now on; returns the recovery codes, which are shown once.

    RuleBrokenError when ``code`` is not what the authenticator shows.
    """
    step = keys.totp_step(secret, keys.plain_code(code), clock.now())
    if step is None:
        raise RuleBrokenError(
            _("This is not the code your authenticator shows now. Check its clock and type the next one.")
        )
    user.totp_secret = secret
    user.totp_last_step = step
    db.session.flush()
    record(actor, "second_step.started", "user", user.id)
    mails.account_changed(user, _("Signing in now asks for a code of your authenticator."))
    return _new_codes(user)


def stop_second_step(actor: Actor, user: User, *, request: int | None = None) -> None:
    """Sign in without a code again. The caller has checked one last code, or the ``request`` that others agreed to."""
    user.totp_secret = None
    db.session.flush()
    db.session.execute(delete(RecoveryCode).where(RecoveryCode.user_id == user.id))
    # What was asked for the old authenticator must not touch a new one.
    waiting = (Rescue.user_id == user.id, Rescue.done_at.is_(None), Rescue.refused_at.is_(None))
    db.session.execute(update(Rescue).where(*waiting).values(refused_at=clock.now()))
    record(actor, "second_step.stopped", "user", user.id, after={"request": request} if request else None)
    mails.account_changed(user, _("Signing in no longer asks for a code of your authenticator."))


def renew_recovery_codes(actor: Actor, user: User) -> list[str]:
    """New codes instead of all old ones; shown once. The caller has checked a code."""
    record(actor, "recovery_codes.renewed", "user", user.id)
    return _new_codes(user)


def _new_codes(user: User) -> list[str]:
    db.session.execute(delete(RecoveryCode).where(RecoveryCode.user_id == user.id))
    codes = [keys.new_recovery_code() for _number in range(rules.RECOVERY_CODES)]
    db.session.add_all(
        RecoveryCode(user_id=user.id, code_hash=keys.token_hash(keys.plain_code(code))) for code in codes
    )
    db.session.flush()
    return codes


def save_profile(  # noqa: PLR0913 - what a person says about itself
    actor: Actor, user: User, *, name: str, phone: str, theme: str, locale: str
) -> None:
    """The person's own name, phone number, theme (auto, light, dark) and language ("" = the cluster's).

    A name that another person could have waits for the secretariat, whose own people are believed.
    """
    fields = ("name", "asked_name", "theme", "locale")  # a phone number could never be erased from the log
    before = {field: getattr(user, field) for field in fields}
    rename(user, name, confirmed=actor.is_staff)
    user.phone, user.theme, user.locale = phone.strip(), theme, locale
    after = {field: getattr(user, field) for field in fields}
    db.session.flush()
    if before != after:
        record(actor, "user.changed", "user", user.id, before=before, after=after)


# --- The authenticator and the recovery codes are lost: two people of the secretariat take the second step away.
#
# The owner is told at each step and can stop it; what was agreed happens at the first sign-in after a day's wait.


def report_lost(user: User) -> None:
    """Somebody who has proved the first step says that phone and codes are lost: secretariat and owner are told."""
    record(Actor(user_id=user.id, name=user.name), "second_step.reported_lost", "user", user.id)
    said = _(
        "%(name)s cannot sign in: the phone with the authenticator is lost, and the recovery codes too. Call the "
        "person at a number you know, to be sure that it is true. Then ask on this page that the second step be taken "
        "away.",
        name=user.name,
    )
    for reader in list_rescuers(user.id):
        _ask(reader, user, key=f"lost:{user.id}:{today_here()}", said=said)
    mails.account_changed(
        user, _("Somebody has signed in as you as far as the code, and says that phone and recovery codes are lost.")
    )


def ask_rescue(actor: Actor, user: User, *, reason: str) -> Rescue:
    """Ask that the second step be taken away; nothing happens until a colleague confirms. The owner is told at once.

    RuleBrokenError for the own account, for one without a second step, without a reason, and when it was asked before.
    """
    rules.check_not_own(user.id, actor)
    if user.totp_secret is None:
        raise RuleBrokenError(_("This person signs in without a second step already."))
    if not reason.strip():
        raise RuleBrokenError(_("Say how you know that it is true."))
    if find_rescue(user.id) is not None:
        raise RuleBrokenError(_("This was asked for already."))
    made = Rescue(user_id=user.id, reason=reason.strip(), asked_by=actor.user_id, asked_at=clock.now())
    db.session.add(made)
    db.session.flush()
    record(actor, "second_step.rescue_asked", "user", user.id, after={"request": made.id})
    said = _(
        "%(actor)s asks that the second step of %(name)s be taken away: phone and recovery codes are lost.\n"
        "How we know: %(reason)s\n\nA second person of the secretariat has to confirm it.",
        actor=actor.signature,
        name=user.name,
        reason=made.reason,
    )
    for reader in list_rescuers(user.id):
        if reader.id != actor.user_id:
            _ask(reader, user, key=f"rescue:{made.id}", said=said)
    told = _(
        "%(actor)s was told that you have lost your authenticator and your recovery codes. When a colleague has "
        "confirmed it, there is a day's wait; then you sign in without them.",
        actor=actor.signature,
    )
    _tell_owner(user, made, told)
    return made


def confirm_rescue(actor: Actor, request: Rescue) -> None:
    """Agree as the second person: after a day's wait the next sign-in asks for no code. The owner is told.

    RuleBrokenError for whoever asked, for the own account, and when it was confirmed or stopped before.
    """
    _check_open(request)
    rules.check_not_own(request.user_id, actor)
    rules.check_second(request.asked_by, actor.user_id)
    if request.due_at is not None:
        raise RuleBrokenError(_("This was confirmed already."))
    request.confirmed_by, request.due_at = actor.user_id, clock.now() + rules.RESCUE_WAIT
    db.session.flush()
    after = {"request": request.id, "asked_by": request.asked_by, "due": request.due_at}
    record(actor, "second_step.rescue_confirmed", "user", request.user_id, after=after)
    user = get_user(request.user_id)
    with mails.written_for(user) as cluster:
        said = _(
            "From %(when)s (%(zone)s) on you sign in without a code of your authenticator.",
            when=closing_text(request.due_at, cluster.zone),
            zone=zone_text(cluster.zone),
        )
        _tell_owner(user, request, said)


def stop_rescue(actor: Actor, request: Rescue) -> None:
    """The second step stays; RuleBrokenError when it is gone, or this was stopped before."""
    _check_open(request)
    request.refused_at = clock.now()
    db.session.flush()
    record(actor, "second_step.rescue_stopped", "user", request.user_id, after={"request": request.id})


def rescue(user: User) -> bool:
    """At a sign-in: take the second step away if that was agreed and the wait is over; returns whether it did."""
    request = find_rescue(user.id)
    if request is None or request.due_at is None or request.due_at > clock.now():
        return False
    request.done_at = clock.now()
    stop_second_step(Actor(user_id=user.id, name=user.name), user, request=request.id)
    return True


def rescue_of(token: str) -> Rescue:
    """The request that the link of a mail to its owner is about; NotFoundError for any other text."""
    try:
        found = _signer().loads(token)
    except BadSignature:
        raise NotFoundError from None
    return get_rescue(int(found))


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(config.secret(), salt="rescue")


def _check_open(request: Rescue) -> None:
    db.session.refresh(request, with_for_update=True)
    if request.done_at is not None or request.refused_at is not None:
        raise RuleBrokenError(_("This is decided already."))


def _ask(reader: User, user: User, *, key: str, said: str) -> None:
    with mails.written_for(reader):
        queue_mail(
            key=f"{key}:{reader.id}",
            to=reader.email,
            subject=_("%(name)s has lost phone and recovery codes", name=user.name),
            text=said,
            button=(_("See the request"), config.address(f"/people/{user.id}/second-step")),
            user_id=reader.id,
            urgent=True,
        )


def _tell_owner(user: User, request: Rescue, said: str) -> None:
    asked = _("Have you lost nothing, or found it again?")
    with mails.written_for(user):
        queue_mail(
            key=f"rescue:{request.id}:{'due' if request.due_at else 'asked'}",
            to=user.email,
            subject=_("Your second step is to be taken away"),
            text=f"{said}\n\n{asked}",
            button=(_("Keep the second step"), config.address(f"/second-step/{_signer().dumps(request.id)}")),
            user_id=user.id,
            urgent=True,
        )
