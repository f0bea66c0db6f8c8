"""Who somebody is: another name, which the secretariat confirms, and another address, which the person does."""

from datetime import timedelta
from typing import NamedTuple

from itsdangerous import BadSignature, URLSafeTimedSerializer

from govern import config
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_corrected_address
from govern.people.accounts.actions.login import end_links
from govern.people.accounts.actions.mailboxes import tell_apart
from govern.people.accounts.keys import seal_of
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import find_person, shares_mailbox
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.rescues import find_rescue
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.keys import find_logged_at

DAYS = 7
"""How long the links to a new address work, and how long a new password does not stand in for the old address."""


def rename(user: User, name: str, *, confirmed: bool = False) -> None:
    """Call the person ``name``, at once where only accents or capitals differ; else that waits for the secretariat.

    Anybody could take the name of the chair otherwise, word by word.
    """
    name = name.strip()
    if name != user.name and not confirmed and plain_words(user.name) != plain_words(name):
        user.asked_name = name
    elif name != user.name or confirmed:
        old_name = user.name
        user.name = name
        user.asked_name = ""
        signals.renamed.send(user, old_name)


def answer_name(actor: Actor, user: User, *, accept: bool) -> None:
    """Say whether the person is called what it asked for; it gets a mail. RuleBrokenError when nothing was asked."""
    db.session.refresh(user, with_for_update=True)
    before = user.name
    asked = user.asked_name
    if not asked:
        raise RuleBrokenError(_("This request has already been answered."))
    new_name = asked if accept else before
    rename(user, new_name, confirmed=True)  # either way this ends the request
    db.session.flush()
    record(actor, "user.changed", "user", user.id, before={"name": before}, after={"name": user.name, "asked": asked})
    if accept:
        mails.account_changed(user, _("Your name is now %(name)s.", name=asked))
    else:
        mails.account_changed(user, _("The secretariat has not approved your change of name to %(name)s.", name=asked))


class AddressChange(NamedTuple):
    """What the link in an email would confirm. ``sent_to``: the new address, or the old one."""

    user: User
    new: str
    sent_to: str
    has_password: bool


def ask_address(user: User, email: str, *, gave_password: bool = False) -> bool:
    """Send a link to the new address, and return whether confirming it there is enough.

    It is for somebody who ``gave_password``, unless that is new. Otherwise the old address must confirm too.
    """
    email = email.strip().lower()
    check_new_address(user, email)
    is_enough = gave_password and not _has_new_password(user)
    _ask(user, email, to=email, seal=seal_of(user.password_hash, user.totp_secret) if is_enough else "")
    return is_enough


def _has_new_password(user: User) -> bool:
    """Tell whether the password is so new that somebody with only a session or a link may have chosen it."""
    chosen = [find_logged_at(action, "user", user.id) for action in ("password.changed", "invitation.accepted")]
    return any(moment and moment > clock.now() - timedelta(days=DAYS) for moment in chosen)


def check_new_address(user: User, email: str) -> None:
    """Refuse the address that the person has, and one where their namesake is known."""
    if email == user.email:
        raise RuleBrokenError(_("This is already your email address."))
    if find_person(email, user.name) is not None:
        raise RuleBrokenError(
            _("Somebody with the same name as you already uses this email address. Contact the secretariat.")
        )


def find_change(token: str) -> AddressChange:
    """Raise NotFoundError when the link is too old or was used, or rests on a password that has changed since."""
    try:
        user_id, old, new, to, *seal = _signer().loads(token, max_age=DAYS * 24 * 3600)
    except BadSignature:
        raise NotFoundError from None
    user = get_user(user_id)
    if not user.active or user.email != old:
        raise NotFoundError
    if seal and seal != [seal_of(user.password_hash, user.totp_secret)]:
        raise NotFoundError
    return AddressChange(user, new, to, has_password=bool(seal))


def confirm_address(token: str) -> bool:
    """Agree from one side: from the new address first, then from the old one. Returns whether it is changed now."""
    user, new, sent_to, has_password = find_change(token)
    if has_password:
        replace_lost_address(user, new)
        return True
    if sent_to != user.email:
        _ask(user, new, to=user.email)
        return False
    _move(user, new, action="user.changed")
    return True


def replace_lost_address(user: User, new: str) -> None:
    """Change an address that has not confirmed it. That address is told, and so are those who work with the person."""
    mails.account_changed(user, _("Your email address has been changed to %(email)s.", email=new))
    # This entry also ends the signed links that the old mailbox holds.
    _move(user, new, action="user.address_corrected", tells_all=True)


def _move(user: User, new: str, *, action: str, tells_all: bool = False) -> None:
    check_new_address(user, new)
    before = user.email
    me = Actor(user_id=user.id, name=user.name)
    is_still_read = shares_mailbox(user)
    user.email = new
    if waiting := find_rescue(user.id, of_address=True):
        waiting.refused_at = clock.now()
    db.session.flush()
    end_links(user.id)
    record(me, action, "user", user.id, before={"email": before}, after={"email": new})
    tell_apart(me, user)
    held = [appointment for appointment, _label in list_held(user.id, today_here())]
    if told := [appointment for appointment in held if tells_all or appointment.seat_id]:
        tell_corrected_address(me, user, before, told)
    # A mailbox that colleagues still use is the organisation's, and keeps its invoices.
    if not is_still_read:
        signals.address_changed.send(me, user, before)


def _signer() -> URLSafeTimedSerializer:
    return URLSafeTimedSerializer(config.secret(), salt="address")


def _ask(user: User, new: str, *, to: str, seal: str = "") -> None:
    signed = [user.id, user.email, new, to]
    if seal:
        signed.append(seal)
    mails.confirm_address(user, new, to=to, path=f"/address/{_signer().dumps(signed)}")
