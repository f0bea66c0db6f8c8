"""Who somebody is: another name, which the secretariat confirms, and another address, confirmed from both."""

from itsdangerous import BadSignature, URLSafeTimedSerializer

from govern import config
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_corrected_address
from govern.people.accounts.actions.login import end_links
from govern.people.accounts.actions.mailboxes import tell_apart
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import get_user, list_held
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.queue import queue_mail

DAYS = 7
"""How long the links to a new address work."""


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


def ask_address(user: User, email: str) -> None:
    """Send a link to the new address; nothing changes before it is confirmed there and from the old one.

    RuleBrokenError for the address the person has, and for one where its namesake is known.
    """
    email = email.strip().lower()
    if email == user.email:
        raise RuleBrokenError(_("This is already your email address."))
    if find_person(email, user.name) is not None:
        raise RuleBrokenError(
            _("Somebody with the same name as you already uses this email address. Contact the secretariat.")
        )
    _ask(user, email, to=email)


def find_change(token: str) -> tuple[User, str, str]:
    """Return the person, the new address, and the address that the link went to.

    Raise NotFoundError when the link is too old or was used.
    """
    try:
        user_id, old, new, to = _signer().loads(token, max_age=DAYS * 24 * 3600)
    except BadSignature:
        raise NotFoundError from None
    user = get_user(user_id)
    if not user.active or user.email != old:
        raise NotFoundError
    return user, new, to


def confirm_address(token: str) -> bool:
    """Agree from one side: from the new address first, then from the old one. Returns whether it is changed now."""
    user, new, to = find_change(token)
    if to != user.email:
        _ask(user, new, to=user.email)
        return False
    before = user.email
    user.email = new
    db.session.flush()
    end_links(user.id)
    me = Actor(user_id=user.id, name=user.name)
    record(me, "user.changed", "user", user.id, before={"email": before}, after={"email": new})
    tell_apart(me, user)
    seats = [appointment for appointment, _label in list_held(user.id, today_here()) if appointment.seat_id]
    if seats:
        tell_corrected_address(me, user, before, seats)
    return True


def _signer() -> URLSafeTimedSerializer:
    return URLSafeTimedSerializer(config.secret(), salt="address")


def _ask(user: User, new: str, *, to: str) -> None:
    token = _signer().dumps([user.id, user.email, new, to])
    user_id = user.id if to == user.email else None  # the new address is not known to be this person's yet
    with mails.written_for(user) as cluster:
        queue_mail(
            key=f"address:{token_hash(token)}",
            to=to,
            subject=_("Your new email address at %(cluster)s", cluster=cluster.name),
            text=_(
                "Emails from %(cluster)s for %(name)s will go to %(new)s instead of %(old)s. Is this correct?",
                name=user.name,
                cluster=cluster.name,
                new=new,
                old=user.email,
            ),
            button=(_("Confirm the new address"), config.address(f"/address/{token}")),
            small=_("If this is not correct, you can ignore this email. The address will not be changed."),
            user_id=user_id,
            secret=True,
            urgent=True,
        )
