"""Who may do what with accounts, and how much trying is allowed. Pure."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum
from ipaddress import IPv6Address, ip_address, ip_network
from typing import Any, Protocol
from urllib.parse import urlsplit

from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.kernel.texts import plain_words


class Awaits(StrEnum):
    """Who has yet to agree to an appointment; it gives no right before."""

    MEMBER = "member"
    PERSON = "person"
    SECRETARIAT = "secretariat"


AGREED_FIRST = frozenset({Awaits.MEMBER, Awaits.SECRETARIAT})
"""Whoever else is concerned is told once these have agreed."""


@dataclass(frozen=True, slots=True)
class Limit:
    """At most ``hits`` attempts within ``window`` of the first one."""

    name: str
    hits: int
    window: timedelta


# Attempts are counted before the secret is looked at, so guesses sent at the same time cannot pass together; one that
# was right is taken back. Strangers share the windows of an account; a device on which its person has signed in before
# has windows of its own, so that nobody locks others out. The long windows bound what a patient guesser gets; those by
# network are wide because an assembly of 200 people shares one.
PASSWORD_BY_ACCOUNT = Limit("password-account", 10, timedelta(minutes=15))
PASSWORD_BY_ACCOUNT_DAY = Limit("password-account-day", 50, timedelta(days=1))
PASSWORD_BY_ADDRESS = Limit("password-address", 300, timedelta(minutes=15))
LINK_BY_ADDRESS = Limit("link-address", 1000, timedelta(minutes=30))
CODE_BY_ACCOUNT = Limit("code-account", 8, timedelta(minutes=15))
CODE_BY_ACCOUNT_DAY = Limit("code-account-day", 40, timedelta(days=1))
LONGEST_WINDOW = timedelta(days=1)

LINK_LIFETIME = timedelta(minutes=15)
# Whoever has this many unused links that are younger than this is sent no more: each of them still works for a while.
LINKS_AT_ONCE = 3
LINKS_WINDOW = timedelta(minutes=10)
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
LONGEST_EMAIL = 254
RECOVERY_CODES = 10
TOTP_DIGITS = 6

KIND_OF = {
    Role.DELEGATE: Capacity.MEMBER,
    Role.ALTERNATE: Capacity.MEMBER,
    Role.DUES_CONTACT: Capacity.MEMBER,
    Role.MEMBER_ADMIN: Capacity.MEMBER,
    Role.SEAT: Capacity.SEAT,
    Role.CHAIR: Capacity.SEAT,
    Role.SECRETARIAT: Capacity.STAFF,
    Role.ADMIN: Capacity.STAFF,
    Role.TREASURER: Capacity.OFFICE,
    Role.AUDITOR: Capacity.OFFICE,
    Role.OBSERVER: Capacity.OFFICE,
    Role.LIAISON: Capacity.LIAISON,
}
"""As what a person acts who has the role."""

CASTS_VOTES = frozenset({Role.DELEGATE, Role.ALTERNATE})
"""Roles that cast a member's vote."""
CONFIRMS = frozenset({Role.DELEGATE, Role.MEMBER_ADMIN})
"""Roles that confirm for a member who else may vote for it."""
KINDS_WITH_TARGET = frozenset({Capacity.MEMBER, Capacity.SEAT, Capacity.LIAISON})
MEMBER_ROLES = (Role.DELEGATE, Role.ALTERNATE, Role.DUES_CONTACT, Role.MEMBER_ADMIN)
LAST_ONES = {
    Role.SECRETARIAT: _("Nobody else is in the secretariat. Invite a colleague first."),
    Role.ADMIN: _("Nobody else is administrator. Invite a colleague first."),
}
"""Roles that somebody always holds, and why the last one cannot give them up."""

_BROWSERS = (("Edg/", "Edge"), ("OPR/", "Opera"), ("Firefox/", "Firefox"), ("Chrome/", "Chrome"), ("Safari/", "Safari"))
_SYSTEMS = (
    ("iPhone", "iPhone"),
    ("iPad", "iPad"),
    ("Android", "Android"),
    ("Windows", "Windows"),
    ("Mac OS", "macOS"),
    ("Linux", "Linux"),
)


def is_signed_in(_actor: Actor, *_objects: object) -> bool:
    """Everybody who can sign in may change their own account, and fetch what is stored about them."""
    return True


def may_invite(actor: Actor) -> bool:
    """The secretariat and administrators of members may see who acts as what, and invite people."""
    return actor.is_staff or actor.has(Role.MEMBER_ADMIN)


def may_read_person(actor: Actor, person: object = None) -> bool:
    """The person itself, the secretariat and whoever looks into everything may see what somebody held and when."""
    return actor.is_staff or actor.capacity is Capacity.OFFICE or actor.user_id == getattr(person, "id", None)


def may_end_appointment(actor: Actor, appointment: object) -> bool:
    """The secretariat and administrators of members may end what somebody else acts as."""
    if actor.is_staff:
        return True
    same_member = actor.member_id is not None and getattr(appointment, "member_id", None) == actor.member_id
    return actor.has(Role.MEMBER_ADMIN) and same_member and getattr(appointment, "user_id", None) != actor.user_id


def may_see_off(actor: Actor, person: object) -> bool:
    """The person itself, the secretariat and administrators of members may end all at once that a person acts as."""
    posts = getattr(person, "posts", ())
    return (
        actor.is_staff
        or actor.user_id == getattr(person, "id", None)
        or any(may_end_appointment(actor, post) for post in posts)
    )


def may_sign_out(actor: Actor, person: object) -> bool:
    """The person itself, the secretariat and administrators of members may sign it out on every device."""
    agreed = [post for post in getattr(person, "posts", ()) if post.awaits is None]
    own = actor.is_staff or actor.user_id == getattr(person, "id", None)
    return own or (bool(agreed) and all(may_end_appointment(actor, post) for post in agreed))


class Asked(Protocol):
    """An appointment and the people who may agree to it."""

    @property
    def answerers(self) -> frozenset[int]:
        """Their keys."""


def may_answer(actor: Actor, asked: Asked) -> bool:
    """Whoever is asked to confirm an appointment may agree or decline."""
    return actor.user_id in asked.answerers


def must_confirm(role: Role, actor: Actor, user_id: int, staff: Collection[int]) -> bool:
    """Whether a member has to confirm its new ``role``: the secretariat gives no member's vote to one of its own.

    ``staff``: keys of everybody of the secretariat; whoever is one stays one in another capacity.
    """
    return role in CASTS_VOTES and user_id in staff and (actor.is_staff or actor.user_id in staff)


def must_be_seen(role: Role, actor: Actor) -> bool:
    """Whether the secretariat looks at the document first: an administrator gives the member's vote to somebody.

    The delegate itself names its deputies at once: it outranks them and is told whenever one of them votes.
    """
    return role in CASTS_VOTES and actor.has(Role.MEMBER_ADMIN) and not actor.has(Role.DELEGATE)


def same_name(known: str, typed: str) -> bool:
    """Whether both can be one person's: the words of one stand in the other, whatever the accents and capitals."""
    first, second = (set(plain_words(name)) for name in (known, typed))
    return bool(first and second) and (first <= second or second <= first)


def roles_to_give(actor: Actor) -> tuple[Role, ...]:
    """The roles ``actor`` may invite others to; administrators are made by administrators only."""
    if actor.has(Role.ADMIN):
        return tuple(KIND_OF)
    if actor.is_staff:
        return tuple(role for role in KIND_OF if role is not Role.ADMIN)
    return MEMBER_ROLES if actor.has(Role.MEMBER_ADMIN) else ()


def needs_document(role: Role) -> bool:
    """Who votes or answers for others does so by a document of appointment."""
    return role in VOTING_ROLES or role is Role.LIAISON


def check_mandate(role: Role, *, votes_for: Iterable[str], delegate: str) -> None:
    """One person casts the vote of one member, and a member has one delegate.

    ``votes_for``: names of other members whose vote the person casts from that day on; ``delegate``: who is the
    member's delegate from then on, "" when nobody is.
    """
    if others := sorted(votes_for):
        names = ", ".join(others)
        raise RuleBrokenError(
            _("This person already casts the vote of %(names)s. One person never votes for two members.", names=names)
        )
    if role is Role.DELEGATE and delegate:
        raise RuleBrokenError(
            _(
                "%(delegate)s is the delegate already. End that appointment first, or replace the delegate.",
                delegate=delegate,
            )
        )


def check_other(role: Role, actor: Actor, user_id: int) -> None:
    """Nobody appoints himself to a vote, whoever he acts for."""
    if role not in VOTING_ROLES or actor.user_id != user_id:
        return
    refused = _(
        "You cannot appoint yourself to a vote. Ask another administrator of your organisation, or the secretariat."
    )
    if actor.is_staff and role in CASTS_VOTES:
        refused = _(
            "You cannot appoint yourself to a vote. Invite an administrator of the member, who can then appoint you."
        )
    elif actor.is_staff:
        refused = _("You cannot appoint yourself to a vote. Ask a colleague of the secretariat.")
    raise RuleBrokenError(refused)


def capacity_key(kind: Capacity, target: int | None) -> str:
    """Name of a capacity: ``member:3``, ``seat:2``, ``liaison:1``; without a target the kind alone (``staff``)."""
    return f"{kind.value}:{target}" if target else kind.value


def holds(actor: Actor, post: Any) -> bool:
    """Whether the actor has this very appointment now, in the role it acts in: one that ended gives nothing."""
    key = capacity_key(post.kind, post.member_id or post.seat_id or post.department_id)
    return actor.user_id == post.user_id and actor.capacity_key == key and post.role in actor.roles


def owes_second_step(actor: Actor, wanted_of: str, *, has_one: bool) -> bool:
    """The installation asks this person for a second step that it has not set up; ``wanted_of``: staff, all or ""."""
    return not has_one and (wanted_of == "all" or (wanted_of == "staff" and actor.is_staff))


def is_fresh(method: str, signed_in_at: datetime, now: datetime) -> bool:
    """The person proved who it is so recently that it may change how it signs in.

    The link of a mail about a vote proves nothing: such mails are passed on.
    """
    return now - signed_in_at <= FRESH and not method.startswith("ballot")


def asks_present_password(method: str, signed_in_at: datetime, now: datetime) -> bool:
    """Whoever has just come by a link asked for at the own address may have forgotten the password."""
    return method.startswith(("password", "provider")) or not is_fresh(method, signed_in_at, now)


def check_password(password: str, *, email: str, name: str) -> None:
    """RuleBrokenError saying what is wrong with a new password.

    Length is what protects (NIST SP 800-63B); rules about kinds of characters only make people write it down.
    """
    if len(password) < SHORTEST_PASSWORD:
        raise RuleBrokenError(_("Choose a password of at least %(count)s characters.", count=SHORTEST_PASSWORD))
    if len(password) > LONGEST_PASSWORD:
        raise RuleBrokenError(_("Choose a password of at most %(count)s characters.", count=LONGEST_PASSWORD))
    known = {email.lower(), name.lower(), email.partition("@")[0].lower()}
    if len(set(password)) < FEWEST_CHARACTERS or password.lower() in known:
        raise RuleBrokenError(
            _("Choose a password that is harder to guess: not your name, not the same few characters.")
        )


def looks_like_email(text: str) -> bool:
    """Good enough to send to: one @, something on both sides, nothing that could break a header."""
    local, at, domain = text.strip().rpartition("@")
    clean = not any(
        character.isspace() or ord(character) < ord(" ") or character in '<>,;:"\\' for character in text.strip()
    )
    return bool(at and local and "@" not in local and domain.strip(".") and len(text) <= LONGEST_EMAIL and clean)


def local_path(text: str | None) -> str:
    """``text`` when it is a path within this site, otherwise "": nobody is sent elsewhere after signing in.

    Browsers drop tabs and line breaks and read ``\\`` as ``/``, so ``/\\t/host`` would leave the site too.
    """
    if not text or not text.startswith("/") or text.startswith("//") or "\\" in text:
        return ""
    if any(ord(character) <= ord(" ") or ord(character) == 0x7F for character in text):  # noqa: PLR2004 - DEL
        return ""
    try:
        parts = urlsplit(text)
    except ValueError:
        return ""
    return "" if parts.scheme or parts.netloc else text


def address_key(address: str) -> str:
    """What attempts are counted under: an IPv4 address, or the /64 of an IPv6 one (a household has all of it)."""
    try:
        parsed = ip_address(address)
    except ValueError:
        return "unknown"
    if isinstance(parsed, IPv6Address):
        if parsed.ipv4_mapped:
            return str(parsed.ipv4_mapped)
        return str(ip_network((parsed, 64), strict=False))
    return str(parsed)


def is_this_machine(address: str, host: str) -> bool:
    """The request comes from this computer and was addressed to it by a local name.

    The name matters: a web site of somebody else can make its own name point here.
    """
    name = host.rpartition(":")[0] if not host.endswith("]") and ":" in host else host
    try:
        return ip_address(address).is_loopback and name in {"localhost", "127.0.0.1", "[::1]"}
    except ValueError:
        return False


def browser_name(user_agent: str) -> str:
    """``Firefox, Linux``, as a person recognises its own devices in any language; "" for an unknown one."""
    found = (next((name for mark, name in known if mark in user_agent), "") for known in (_BROWSERS, _SYSTEMS))
    return ", ".join(filter(None, found))


def wait_message(wait: timedelta) -> str:
    """When to try again, in whole minutes (rounded up)."""
    minutes = max(1, -int(-wait.total_seconds() // 60))
    return ngettext(
        "There were too many attempts. Try again in %(num)s minute.",
        "There were too many attempts. Try again in %(num)s minutes.",
        minutes,
    )


def may_erase(actor: Actor, *_objects: object) -> bool:
    """The secretariat may give out, correct and erase what is stored about a person, and help it to sign in again
    (erasing, and taking away a second step, need a second person)."""
    return actor.is_staff


def check_second(asked_by: int, confirmed_by: int) -> None:
    """Some things take two people: one asks, another confirms."""
    if asked_by == confirmed_by:
        raise RuleBrokenError(_("A second person of the secretariat must confirm. You asked for this yourself."))


def check_not_own(user_id: int, actor: Actor) -> None:
    """Nobody takes away the second step of the own account without a code."""
    if actor.user_id == user_id:
        raise RuleBrokenError(_("This is your own account. Two other people of the secretariat must do it."))


def check_erasure(asked_by: int, confirmed_by: int, *, acts: bool) -> None:
    """Two people erase, and nobody who still acts for somebody is erased."""
    check_second(asked_by, confirmed_by)
    if acts:
        raise RuleBrokenError(_("This person still acts for somebody. End or replace the appointments first."))


def pseudonym(user_id: int) -> tuple[str, str]:
    """What stands for an erased person: a name without a person, and an address nobody can have (RFC 2606)."""
    return _("Former person %(number)s", number=str(user_id)), f"erased-{user_id}@erased.invalid"


# --- Who stands in for a delegate that is away, for how long, and who says so.

LONGEST_ABSENCE = timedelta(days=92)
"""For how long a deputy has the delegate's place; who is away for longer is replaced."""


class Post(Protocol):
    """An appointment; ``valid_to`` is its last day."""

    role: Role
    valid_from: date
    valid_to: date | None


def is_deputy(post: Post) -> bool:
    """A deputy for a short time has the delegate's place meanwhile: told of votes as it is, gone when it goes."""
    return post.role is Role.ALTERNATE and post.valid_to is not None and _is_short(post.valid_from, post.valid_to)


def _is_short(first: date, last: date) -> bool:
    return last - first < LONGEST_ABSENCE


def may_name_deputy(actor: Actor, member: object) -> bool:
    """Delegates may name who votes in their place while they are away."""
    return actor.has(Role.DELEGATE) and actor.member_id is not None and getattr(member, "id", None) == actor.member_id


def may_end_deputy(actor: Actor, member: object, appointment: Post) -> bool:
    """Delegates may end that early."""
    own = getattr(appointment, "member_id", None) == actor.member_id
    return may_name_deputy(actor, member) and own and is_deputy(appointment)


def check_absence(first: date, last: date, today: date) -> None:
    """RuleBrokenError unless a deputy can stand in on these days."""
    if last < first:
        raise RuleBrokenError(_("The last day lies before the first. Change one of them."))
    if last < today:
        raise RuleBrokenError(_("The last day has passed. Choose a later one."))
    if not _is_short(first, last):
        raise RuleBrokenError(
            _(
                "A deputy votes for you for at most %(days)s days. Are you away for longer? Ask the secretariat to "
                "appoint another delegate.",
                days=LONGEST_ABSENCE.days,
            )
        )


# --- What a seat is called. Pure.


def seat_label(label: str, *, belongs: str, sits: str) -> str:
    """The name of a seat with the organisation of whoever sits there, where that is not the one it belongs to.

    ``belongs`` and ``sits``: names of organisations, "" for none.
    """
    if not sits or sits == belongs or _whole(sits).search(label):
        return label
    renamed = _whole(belongs).sub(lambda _found: sits, label) if belongs else label
    return renamed if renamed != label else f"{label} ({sits})"


def _whole(name: str) -> re.Pattern[str]:
    """Finds a name, and not its letters within another: Sol is not Solaris."""
    return re.compile(rf"(?<!\w){re.escape(name)}(?!\w)")
