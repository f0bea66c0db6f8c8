"""Proxies in writing: who gives and carries them, and when they count. Pure.

The rule: a member puts its vote into the hands of a representative of another member, on paper, for one vote or for the
votes of one meeting, whatever they ask and however ballots are cast. The proxy counts once its holder has accepted it,
until it is revoked; both are possible until casting closes. The member's own ballot replaces the proxy's at any time,
never the other way round; a ballot cast before a revocation stands until the member casts its own. Nobody carries more
than the rule of the vote allows, ballots that stand after a revocation included. Whoever is recused carries nothing.
In a meeting a proxy counts while its holder is there and nobody of the member is. The secretariat can enter one on the
attendance list, also afterwards, for anybody who came for another member.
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
CHANGEABLE_STATES = frozenset({VoteState.PREPARED, VoteState.OPEN})
"""In which states of its vote a proxy can be given, answered and taken back."""


class StoredProxy(Protocol):
    """A proxy as it is stored: the vote of ``member_id`` in the hands of the person ``holder_id``."""

    member_id: int
    holder_id: int | None
    accepted_at: datetime | None
    declined_at: datetime | None
    revoked_at: datetime | None


class MeetingHead(Protocol):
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


class CarriedMember(Protocol):
    """A member whose vote somebody carries."""

    @property
    def member_id(self) -> int:
        """Its key."""

    @property
    def code(self) -> str:
        """Its code."""


class MemberOnRoll(CarriedMember, Protocol):
    """A member whose ballot somebody carries in an open vote."""

    @property
    def proxy(self) -> StoredProxy:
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


def may_grant_proxy(actor: Actor, head: VoteHead) -> bool:
    """Voting representatives, and the secretariat for one on paper, may give a proxy for a vote of the assembly until
    it closes.
    """
    gives = actor.is_staff or (actor.capacity is Capacity.MEMBER and actor.has(Role.DELEGATE))
    return gives and head.body_kind is BodyKind.ASSEMBLY and head.state in CHANGEABLE_STATES


def is_holder(actor: Actor, proxy: StoredProxy) -> bool:
    """Whoever is named in a proxy may accept or decline it, and cast the member's ballot."""
    return actor.user_id == proxy.holder_id


def awaits_answer(proxy: StoredProxy) -> bool:
    """Return whether the proxy is neither accepted, declined nor revoked."""
    return proxy.accepted_at is None and proxy.declined_at is None and proxy.revoked_at is None


def may_revoke_proxy(actor: Actor, proxy: StoredProxy) -> bool:
    """Voting representatives, and the secretariat for one on paper, may take a proxy back."""
    return actor.is_staff or (actor.has(Role.DELEGATE) and actor.member_id == proxy.member_id)


def check_document(document: str) -> str:
    """Return the reference to the written proxy with its spaces tidied. Refuse an empty or overlong one."""
    reference = " ".join(document.split())
    if not reference:
        raise InputError(_("Enter the date of the document and where it is filed."))
    if len(reference) > LONGEST_DOCUMENT:
        raise InputError(_("Shorten this to %(most)s characters or fewer.", most=LONGEST_DOCUMENT))
    return reference


def check_meeting_not_over(meeting: MeetingHead | None) -> None:
    """Refuse to change proxies once their meeting is over, because its minutes say who was represented."""
    if meeting is not None and meeting.is_over:
        raise RuleBrokenError(_("This meeting is over. Its proxies can no longer be changed."))


def check_cap(cap: int, holder: str, carried: Sequence[str]) -> None:
    """Refuse one more proxy for a holder who already carries ``cap`` of them, those of the members ``carried``."""
    if not cap:
        raise RuleBrokenError(_("The rule for this vote does not allow proxies. A deputy can vote instead."))
    if len(carried) >= cap:
        raise RuleBrokenError(
            _(
                "%(holder)s already holds a proxy for %(names)s. The voting rule does not allow them to hold any "
                "more. Choose somebody else.",
                holder=holder,
                names=carried,
            )
        )


def carried_beside(member_id: int, carried: Iterable[CarriedMember]) -> list[str]:
    """Return the code of each carried member once, except this member: it does not count against itself."""
    return list(dict.fromkeys(member.code for member in carried if member.member_id != member_id))


def carried_before(own: MemberOnRoll, lines: Sequence[MemberOnRoll]) -> list[str]:
    """Return the codes of the members that use up the holder's limit before ``own`` does.

    ``lines`` are all that the holder carries, ``own`` included, in the order of acceptance. A proxy that was accepted
    later comes first too if a ballot has been cast under it.
    """
    position = lines.index(own)
    ahead = [line for index, line in enumerate(lines) if index < position or line.stands]
    return carried_beside(own.member_id, ahead)


def check_principal(*, entitled: bool, recused: bool, reason: str, label: str) -> None:
    """Refuse a proxy of a member that may not vote itself."""
    if recused:
        raise RuleBrokenError(
            _("%(label)s cannot vote because of a conflict of interest, so it cannot give a proxy.", label=label)
        )
    if not entitled:
        if reason:
            raise RuleBrokenError(_("%(label)s cannot take part in this vote. %(reason)s", label=label, reason=reason))
        raise RuleBrokenError(_("%(label)s cannot take part in this vote.", label=label))


def check_not_recused(holder: str, *, recused: bool) -> None:
    """Refuse a holder who has a conflict of interest in the vote."""
    if recused:
        raise RuleBrokenError(
            _("%(holder)s has a conflict of interest in this vote and cannot hold a proxy.", holder=holder)
        )


def check_proxy_counts(proxy: StoredProxy) -> None:
    """Refuse a proxy that was revoked or declined, or is not accepted yet."""
    if proxy.revoked_at:
        raise NotAllowedError(_("This proxy has been revoked."))
    if proxy.declined_at or not proxy.accepted_at:
        raise NotAllowedError(_("Accept this proxy first."))
