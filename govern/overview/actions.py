"""What is done across areas in one act."""

from datetime import date
from typing import Any

from govern.kernel.actor import Actor
from govern.overview.queries.pending import list_held
from govern.people.members.actions.status import merge_member, move_member
from govern.people.members.models import Member
from govern.people.members.rules import MemberStatus
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def record_leaving(  # noqa: PLR0913 - the facts of a departure
    actor: Actor,
    member: Member,
    *,
    to: MemberStatus,
    into: Member | None,
    on: date,
    reason: str,
    document: str,
    notice_on: date | None,
) -> None:
    """The member leaves on ``on``, its first day outside; ``into`` continues it. The log lists all that ends."""
    held = list_held(member.id, today_here())
    if into is not None:
        merge_member(actor, member, into, on=on, reason=reason, document=document)
    else:
        move_member(actor, member, to, on=on, reason=reason, document=document, notice_on=notice_on)
    ends: dict[str, Any] = {kind: [row.object_id for row in rows] for kind, rows in held.items() if rows}
    record(actor, "member.leaving", "member", member.id, after={"on": on, "ends": ends})
