"""Proxies that the secretariat enters on the attendance list of a meeting, in the room or afterwards."""

from collections.abc import Sequence
from typing import Protocol

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.services.audit.actions import record
from govern.voting.proxies import rules
from govern.voting.proxies.actions.granting import check_none_given, revoke_proxy, save_proxy
from govern.voting.proxies.queries.proxies import get_proxy
from govern.voting.votes.models import Proxy


class ListedPerson(Protocol):
    """A line of an attendance list."""

    id: int
    meeting_id: int
    user_id: int | None
    name: str


def enter_proxy(  # noqa: PLR0913 - the parts of a proxy
    actor: Actor,
    holder: ListedPerson,
    *,
    member_id: int,
    document: str,
    carried: Sequence[str],
    most: int,
    afterwards: bool,
) -> Proxy:
    """Store a proxy that was handed in, which needs no answer. ``carried`` names the holder's others."""
    rules.check_cap(most, holder.name, carried)
    if not afterwards:
        # A proxy for a single vote on the agenda would compete with this one.
        check_none_given(member_id, None, holder.meeting_id)
    proxy = Proxy(
        member_id=member_id,
        holder_id=holder.user_id,
        holder_name=holder.name,
        line_id=holder.id,
        meeting_id=holder.meeting_id,
        document=rules.check_document(document),
        granted_at=clock.now(),
        granted_by=actor.signature,
        accepted_at=clock.now(),
        from_opening=afterwards,
    )
    save_proxy(actor, proxy, "meeting", holder.meeting_id)
    return proxy


def withdraw_proxy(actor: Actor, proxy_id: int, *, afterwards: bool) -> None:
    """Revoke a proxy or, ``afterwards``, note that it was not held at all. Ballots that were cast under it stand."""
    proxy = get_proxy(proxy_id)
    if not afterwards:
        revoke_proxy(actor, proxy)
        return
    proxy.revoked_at = clock.now()
    proxy.from_opening = True
    db.session.flush()
    record(actor, "proxy.revoked", "proxy", proxy.id)
