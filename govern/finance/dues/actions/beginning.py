"""Who has paid its first dues is a member in full."""

from collections.abc import Mapping
from datetime import date

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries import live_on
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.members.actions.status import move_member
from govern.people.members.models import Member
from govern.people.members.queries.membership import list_changes
from govern.people.members.rules import MemberStatus
from govern.services.cluster.queries import in_cluster_language


def begin_members(actor: Actor, members: Mapping[int, date]) -> None:
    """Make active which of ``members`` were admitted and have paid what was asked of them.

    Each with the day of its payment or its invoice; it begins on the later of both. Who is to leave already stays as it
    is: its money is taken all the same.
    """
    asked = select(Invoice.member_id, func.max(Invoice.issued_on).label("last_on")).where(live_on(date.max))
    last = asked.group_by(Invoice.member_id).subquery("last")
    waiting = select(Member, last.c.last_on).join(last, last.c.member_id == Member.id)
    chosen = waiting.where(Member.id.in_(list(members)), Member.status == MemberStatus.ADMITTED)
    for member, asked_on in db.session.execute(chosen).all():
        newest = next(iter(list_changes(member.id)), None)
        day = max(members[member.id], asked_on, newest.valid_from if newest else asked_on)
        leaves = newest is not None and newest.status != MemberStatus.ADMITTED
        found = standing_of(member.id, day)
        if not leaves and found.owed_minor == found.deferred_minor:
            move_member(
                actor, member, MemberStatus.ACTIVE, on=day, reason=in_cluster_language(_("The first dues are paid"))
            )


def begin_free(actor: Actor, member: Member, on: date) -> None:
    """Make a member active that was admitted and is asked for no first dues: it has nothing to pay."""
    if member.status == MemberStatus.ADMITTED:
        move_member(actor, member, MemberStatus.ACTIVE, on=on, reason=in_cluster_language(_("No first dues are asked")))
