"""Passwords, links, sessions and the second step: how long each holds, and what is good enough."""

import re
from datetime import datetime, timedelta

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

LINK_LIFETIME = timedelta(minutes=15)
# Whoever has this many unused links that are younger than this is sent no more: each of them still works for a while.
LINKS_AT_ONCE = 3
LINKS_WINDOW = timedelta(minutes=10)
INVITATION = "invitation"
"""The purpose of a link that opens an account."""
BALLOT = "ballot"
"""The purpose of a link that opens one vote, task or other page."""
PASSWORD_PAGE = "/account/password"  # noqa: S105 - a path
"""Where the link leads for somebody who has forgotten their password."""
INVITATION_LIFETIME = timedelta(days=14)
BALLOT_LINK_LIFETIME = timedelta(days=7)
SESSION_LIFETIME = timedelta(days=14)
SECOND_STEP_LIFETIME = timedelta(minutes=5)
FRESH = timedelta(minutes=30)
RESCUE_WAIT = timedelta(days=1)
"""How long the owner of an account can stop that its second step is taken away."""
SHORTEST_PASSWORD = 12
LONGEST_PASSWORD = 256
FEWEST_CHARACTERS = 5
RECOVERY_CODES = 10
TOTP_DIGITS = 6


def owes_second_step(actor: Actor, wanted_of: str, *, has_one: bool) -> bool:
    """Return whether the person must set up a second step first. ``wanted_of`` is the setting: "staff", "all" or ""."""
    return not has_one and (wanted_of == "all" or (wanted_of == "staff" and actor.is_staff))


def is_by_ballot_link(method: str) -> bool:
    return method.startswith("ballot")


def vote_in(path: str) -> int | None:
    """Return the key of the vote whose own page this is; None for any other page."""
    found = re.fullmatch(r"/votes/([0-9]+)", path)
    return int(found[1]) if found else None


def paper_in(path: str) -> int | None:
    """Return the key of the paper that this address sends or shows; None for any other page."""
    found = re.fullmatch(r"/papers/([0-9]{1,9})(?:/read|/picture)?", path)
    return int(found[1]) if found else None


def is_fresh(method: str, signed_in_at: datetime, now: datetime) -> bool:
    """Return whether the person signed in recently enough to change how they sign in.

    The link in a mail about a vote is never enough, because such mails are passed on.
    """
    return now - signed_in_at <= FRESH and not is_by_ballot_link(method)


def asks_present_password(method: str, signed_in_at: datetime, now: datetime) -> bool:
    """Return whether changing the password needs the present one.

    It does not for somebody who has just signed in by a mailed link, since they may have forgotten it.
    """
    return method.startswith(("password", "provider")) or not is_fresh(method, signed_in_at, now)


def check_password(password: str, *, email: str, name: str) -> None:
    """Raise a RuleBrokenError that says what is wrong with a new password, if anything is.

    Length is what protects (NIST SP 800-63B); rules about kinds of characters only make people write it down.
    """
    if len(password) < SHORTEST_PASSWORD:
        raise RuleBrokenError(_("Choose a password of at least %(count)s characters.", count=SHORTEST_PASSWORD))
    if len(password) > LONGEST_PASSWORD:
        raise RuleBrokenError(_("Choose a password of %(count)s characters or fewer.", count=LONGEST_PASSWORD))
    known = {email.lower(), name.lower(), email.partition("@")[0].lower()}
    if len(set(password)) < FEWEST_CHARACTERS or password.lower() in known:
        raise RuleBrokenError(
            _("Choose a password that is harder to guess. Do not use your name or repeat the same few characters.")
        )


def check_not_own(user_id: int, actor: Actor) -> None:
    """Refuse to take away one's own second step through the secretariat's procedure, which asks for no code."""
    if actor.user_id == user_id:
        raise RuleBrokenError(_("This is your own account, so two other people must make this change."))
