"""Proxies in writing: who gives and carries them, and when they count. Pure.

The rule: a member puts its vote into the hands of a representative of another member, on paper, for one vote or for the
votes of one meeting, whatever they ask and however ballots are cast. The proxy counts once its holder has accepted it,
until it is revoked; both are possible until casting closes. The member's own ballot replaces the proxy's at any time,
never the other way round; a ballot cast before a revocation stands until the member casts its own. Nobody carries more
than the rule of the vote allows, ballots that stand after a revocation included. Whoever is recused carries nothing.
In a meeting a proxy counts while its holder is there and nobody of the member is.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Protocol

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules.access import VoteHead
from govern.voting.votes.rules.lifecycle import VoteState

LONGEST_DOCUMENT = 500
RUNNING = frozenset({VoteState.PREPARED, VoteState.OPEN})
"""In which states of its vote a proxy can be given, answered and taken back."""


class Written(Protocol):
    """A proxy as it is stored: the vote of ``member_id`` in the hands of the person ``holder_id``."""

    member_id: int
    holder_id: int
    accepted_at: datetime | None
    declined_at: datetime | None
    revoked_at: datetime | None


class Gathering(Protocol):
    """A meeting, as proxies know it."""

    @property
    def id(self) -> int:
        """Its key."""

    @property
    def title(self) -> str:
        """What people know it by."""

    @property
    def is_over(self) -> bool:
        """Whether it has ended, or was cancelled."""


class Member(Protocol):
    """A member whose vote somebody carries."""

    @property
    def member_id(self) -> int:
        """Its key."""

    @property
    def code(self) -> str:
        """Its code."""


class MemberOnRoll(Member, Protocol):
    """The same in an open vote."""

    @property
    def proxy(self) -> Written:
        """Under which proxy."""

    @property
    def holds(self) -> bool:
        """Whether the proxy is for this vote and was not taken back."""

    @property
    def stands(self) -> bool:
        """Whether the ballot of the member was cast under it."""


def may_list_proxies(actor: Actor) -> bool:
    """Representatives of a member and the secretariat may read which proxies were given and are carried."""
    return actor.capacity is Capacity.MEMBER or actor.is_staff


def may_grant(actor: Actor, head: VoteHead) -> bool:
    """Delegates, and the secretariat from a paper, may give a proxy for a vote of the assembly until it closes."""
    gives = actor.is_staff or (actor.capacity is Capacity.MEMBER and actor.has(Role.DELEGATE))
    return gives and head.body_kind is BodyKind.ASSEMBLY and head.state in RUNNING


def is_holder(actor: Actor, proxy: Written) -> bool:
    """Whoever is named in a proxy may accept or decline it, and cast the member's ballot."""
    return actor.user_id == proxy.holder_id


def waits(proxy: Written) -> bool:
    """Whether its holder has neither accepted nor declined it."""
    return proxy.accepted_at is None and proxy.declined_at is None and proxy.revoked_at is None


def may_revoke(actor: Actor, proxy: Written) -> bool:
    """Delegates, and the secretariat from a paper, may take a proxy back."""
    return actor.is_staff or (actor.has(Role.DELEGATE) and actor.member_id == proxy.member_id)


def check_document(document: str) -> str:
    """The reference as it is kept; InputError without one."""
    kept = " ".join(document.split())
    if not kept:
        raise InputError(_("Enter the date of the paper and where it is filed."))
    if len(kept) > LONGEST_DOCUMENT:
        raise InputError(_("Shorten this to %(longest_document)s characters.", longest_document=LONGEST_DOCUMENT))
    return kept


def check_ahead(meeting: Gathering | None) -> None:
    """Who was represented in a meeting stands in its minutes: afterwards its proxies stay as they are."""
    if meeting is not None and meeting.is_over:
        raise RuleBrokenError(_("This meeting is over. Its proxies can no longer be changed."))


def check_cap(cap: int, holder: str, carried: Sequence[str]) -> None:
    """RuleBrokenError when one more would be too many, saying which and how many; ``carried``: codes of members."""
    if not cap:
        raise RuleBrokenError(_("The rule of this vote does not allow proxies. A deputy can vote instead."))
    if len(carried) >= cap:
        raise RuleBrokenError(
            _(
                "%(holder)s already has a proxy of: %(names)s. The rule allows no more. Choose somebody else.",
                holder=holder,
                names=carried,
            )
        )


def carried_beside(member_id: int, carried: Iterable[Member]) -> list[str]:
    """Codes of the other members, each once: a member never stands in its own way."""
    return list(dict.fromkeys(each.code for each in carried if each.member_id != member_id))


def carried_before(own: MemberOnRoll, lines: Sequence[MemberOnRoll]) -> list[str]:
    """Codes of the other members whose proxies were accepted before this one, or whose ballots stand already.

    ``lines``: all that its holder carries, in the order of acceptance, ``own`` among them.
    """
    place = lines.index(own)
    return carried_beside(own.member_id, (line for at, line in enumerate(lines) if at < place or line.stands))


def check_principal(*, entitled: bool, recused: bool, reason: str, label: str) -> None:
    """RuleBrokenError for a member that has no vote to give."""
    if recused:
        raise RuleBrokenError(
            _("%(label)s may not vote because of a conflict of interest, so it cannot give a proxy.", label=label)
        )
    if not entitled:
        if reason:
            raise RuleBrokenError(_("%(label)s cannot vote here. %(reason)s", label=label, reason=reason))
        raise RuleBrokenError(_("%(label)s cannot vote here.", label=label))


def check_not_recused(holder: str, *, recused: bool) -> None:
    """A recused holder cannot carry."""
    if recused:
        raise RuleBrokenError(
            _("%(holder)s has a conflict of interest in this vote and cannot take a proxy.", holder=holder)
        )


def check_counts(proxy: Written) -> None:
    """NotAllowedError for a proxy that does not count now."""
    if proxy.revoked_at:
        raise NotAllowedError(_("This proxy has been revoked."))
    if proxy.declined_at or not proxy.accepted_at:
        raise NotAllowedError(_("Accept this proxy first."))
