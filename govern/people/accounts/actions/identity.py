"""Who somebody is: another name, which the secretariat confirms, and another address, confirmed from both."""

from itsdangerous import BadSignature, URLSafeTimedSerializer

from govern import config
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.login import end_links
from govern.people.accounts.actions.mailboxes import tell_apart
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import find_person, get_user
from govern.services.audit.actions import record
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
        user.name, user.asked_name = name, ""


def answer_name(actor: Actor, user: User, *, accept: bool) -> None:
    """Say whether the person is called what it asked for; it gets a mail. RuleBrokenError when nothing was asked."""
    db.session.refresh(user, with_for_update=True)
    before, asked = user.name, user.asked_name
    if not asked:
        raise RuleBrokenError(_("This is answered already."))
    rename(user, asked if accept else before, confirmed=True)
    db.session.flush()
    record(actor, "user.changed", "user", user.id, before={"name": before}, after={"name": user.name, "asked": asked})
    accepted = _("Your name is now %(name)s.", name=asked)
    refused = _("The secretariat did not confirm the name %(name)s.", name=asked)
    mails.account_changed(user, accepted if accept else refused)


def ask_address(user: User, email: str) -> None:
    """Send a link to the new address; nothing changes before it is confirmed there and from the old one.

    RuleBrokenError for the address the person has, and for one where its namesake is known.
    """
    email = email.strip().lower()
    if email == user.email:
        raise RuleBrokenError(_("This is your address already."))
    if find_person(email, user.name) is not None:
        raise RuleBrokenError(_("Somebody with your name has this address already. Ask the secretariat."))
    _ask(user, email, to=email)


def find_change(token: str) -> tuple[User, str, str]:
    """The person, the new address and the one that the link went to; NotFoundError when it is too old or was used."""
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
    before, user.email = user.email, new
    db.session.flush()
    end_links(user.id)
    me = Actor(user_id=user.id, name=user.name)
    record(me, "user.changed", "user", user.id, before={"email": before}, after={"email": new})
    tell_apart(me, user)
    return True


def _signer() -> URLSafeTimedSerializer:
    return URLSafeTimedSerializer(config.secret(), salt="address")


def _ask(user: User, new: str, *, to: str) -> None:
    token = _signer().dumps([user.id, user.email, new, to])
    with mails.written_for(user) as cluster:
        queue_mail(
            key=f"address:{token_hash(token)}",
            to=to,
            subject=_("Your new e-mail address at %(cluster)s", cluster=cluster.name),
            text=_(
                "E-mails of %(cluster)s for %(name)s shall go to %(new)s instead of %(old)s. Is that right?",
                name=user.name,
                cluster=cluster.name,
                new=new,
                old=user.email,
            ),
            button=(_("Confirm the new address"), config.address(f"/address/{token}")),
            small=_("If it is not right, do nothing: the address stays."),
            user_id=user.id if to == user.email else None,
            secret=True,
            urgent=True,
        )
