"""Another address for somebody who has neither their mailbox nor a password.

It is a rescue: two people agree, the old address can stop it, and after a day the new address confirms it.
"""

from datetime import timedelta

from itsdangerous import BadSignature, URLSafeSerializer

from govern import config
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.corrections import check_may_give_address
from govern.people.accounts.actions.identity import replace_lost_address
from govern.people.accounts.actions.login import end_sessions
from govern.people.accounts.models import Rescue, User
from govern.people.accounts.queries.leaving import list_duties
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.rescues import find_rescue, get_rescue
from govern.services.notifications.actions.formats import closing_text, zone_text
from govern.services.notifications.keys import check_made_before, issue_stamp

LINK_LIFETIME = timedelta(days=30)
"""Long enough to outlast a vote that opens during the wait."""


def check_address_rescue(actor: Actor, user: User, email: str) -> None:
    """Refuse to ask for this address, wherever the change itself would be refused today."""
    if not user.active:
        raise RuleBrokenError(_("This person's account is closed."))
    if find_person(email, user.name) is not None:
        raise RuleBrokenError(_("%(name)s is already registered with this email address.", name=user.name))
    check_may_give_address(actor, user, email)
    _check_nothing_at_stake(user)


def why_not_now(user: User) -> str:
    """Say why the person's address cannot be replaced at present; "" if it can."""
    holds_key = any(duty.is_key for duty in list_duties(user.id))
    if not holds_key and not signals.vote_links.get().is_voter_now(user.id):
        return ""
    return _(
        "The address cannot be replaced while %(name)s can take part in an open vote or is a key holder "
        "for one. Try again when the vote is over.",
        name=user.name,
    )


def _check_nothing_at_stake(user: User) -> None:
    if why := why_not_now(user):
        raise RuleBrokenError(why)


def send_link_to_new_address(request: Rescue, when: str) -> None:
    """Ask the new address to confirm. ``when`` says from which time it can."""
    token = _signer().dumps([request.id, issue_stamp()])
    mails.confirm_address(
        request.user, request.new_email, to=request.new_email, path=f"/new-address/{token}", more=when
    )


def describe_wait(request: Rescue) -> str:
    if request.due_at is None:
        raise AssertionError("a confirmed request has its time")
    return _(
        "The new address can be confirmed from %(when)s (%(zone)s).",
        when=closing_text(request.due_at),
        zone=zone_text(),
    )


def get_address_rescue(token: str) -> Rescue:
    """Return the confirmed request that the link to the new address is about; NotFoundError once it has ended."""
    try:
        key, stamp = _signer().loads(token)
    except BadSignature:
        raise NotFoundError from None
    request = get_rescue(key)
    check_made_before(request.asked_at, stamp)
    if request != find_rescue(request.user_id, of_address=True) or not request.user.active:
        raise NotFoundError
    if request.due_at is None or request.due_at + LINK_LIFETIME < clock.now():
        raise NotFoundError
    return request


def finish_address_rescue(request: Rescue) -> None:
    """Replace the address, once the wait is over. A second step stays as it is."""
    db.session.refresh(request, with_for_update=True)
    if request.done_at is not None or request.refused_at is not None:
        raise RuleBrokenError(_("This request has already been dealt with."))
    if request.due_at is None or request.due_at > clock.now():
        raise RuleBrokenError(describe_wait(request))
    user = request.user
    _check_nothing_at_stake(user)
    request.done_at = clock.now()
    # Whoever reads the old mailbox now may have signed in, and chosen a password.
    user.password_hash = None
    end_sessions(Actor(user_id=user.id, name=user.name), user.id)
    replace_lost_address(user, request.new_email)


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(config.secret(), salt="new-address")
