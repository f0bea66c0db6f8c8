"""How a person signs in: password, authenticator, recovery codes."""

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import keys
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.identity import rename
from govern.people.accounts.actions.login import end_links, end_sessions
from govern.people.accounts.models import RecoveryCode, User
from govern.people.accounts.queries.rescues import find_rescue
from govern.people.accounts.rules.sign_in import INVITATION, RECOVERY_CODES
from govern.services.audit.actions import record


def change_password(actor: Actor, user: User, hashed: str, *, keep: int) -> None:
    """Store a password's hash; every session but ``keep`` and every open link ends, and the owner gets a mail."""
    user.password_hash = hashed
    db.session.flush()
    end_links(user.id)
    record(actor, "password.changed", "user", user.id)
    end_sessions(actor, user.id, keep=keep)
    mails.account_changed(user, _("Your password has been changed. All other devices have been signed out."))


def start_second_step(actor: Actor, user: User, *, secret: str, code: str) -> list[str]:
    """Ask for a code of this authenticator from now on; returns the recovery codes, which are shown once.

    RuleBrokenError when ``code`` is not what the authenticator shows.
    """
    step = keys.totp_step(secret, keys.plain_code(code), clock.now())
    if step is None:
        raise RuleBrokenError(
            _(
                "This code is incorrect. Check the time on your device, then enter the next code from your "
                "authenticator."
            )
        )
    user.totp_secret = secret
    user.totp_last_step = step
    db.session.flush()
    # An invitation would accept roles, later ones too, before any code is asked for.
    end_links(user.id, purpose=INVITATION)
    record(actor, "second_step.started", "user", user.id)
    mails.account_changed(user, _("You now need a code from your authenticator to sign in."))
    return _new_codes(user)


def stop_second_step(actor: Actor, user: User, *, request: int | None = None) -> None:
    """Sign in without a code again. The caller has checked one last code, or the ``request`` that others agreed to."""
    user.totp_secret = None
    user.loss_reported_at = None
    db.session.flush()
    db.session.execute(delete(RecoveryCode).where(RecoveryCode.user_id == user.id))
    # What was asked for the old authenticator must not touch a new one.
    if waiting := find_rescue(user.id):
        waiting.refused_at = clock.now()
    after = {"request": request} if request else None
    record(actor, "second_step.stopped", "user", user.id, after=after)
    mails.account_changed(user, _("You no longer need a code from your authenticator to sign in."))


def renew_recovery_codes(actor: Actor, user: User) -> list[str]:
    """New codes instead of all old ones; shown once. The caller has checked a code."""
    record(actor, "recovery_codes.renewed", "user", user.id)
    return _new_codes(user)


def _new_codes(user: User) -> list[str]:
    db.session.execute(delete(RecoveryCode).where(RecoveryCode.user_id == user.id))
    codes = [keys.new_recovery_code() for _number in range(RECOVERY_CODES)]
    db.session.add_all(
        RecoveryCode(user_id=user.id, code_hash=keys.token_hash(keys.plain_code(code))) for code in codes
    )
    db.session.flush()
    return codes


def save_profile(  # noqa: PLR0913 - what a person says about itself
    actor: Actor, user: User, *, name: str, phone: str, theme: str, locale: str
) -> None:
    """Save a person's own name, phone number, theme (auto, light, dark) and language ("" for the cluster's).

    A name that another person could have waits for the secretariat, whose own people are believed.
    """
    fields = ("name", "asked_name", "theme", "locale")  # a phone number could never be erased from the log
    before = {field: getattr(user, field) for field in fields}
    rename(user, name, confirmed=actor.is_staff)
    user.phone = phone.strip()
    user.theme = theme
    user.locale = locale
    after = {field: getattr(user, field) for field in fields}
    db.session.flush()
    if before != after:
        record(actor, "user.changed", "user", user.id, before=before, after=after)
