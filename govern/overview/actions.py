"""Recording that a member leaves, which ends things in many packages at once."""

from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.mistakes import cancel_dues
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.overview.queries.holdings import list_holdings
from govern.overview.queries.mistakes import list_signs_of_life
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.mistakes import mark_mistaken
from govern.people.members.actions.status import move_member, withdraw_resignation
from govern.people.members.models import Member, Succession
from govern.people.members.rules.status import MemberStatus, check_real
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks.actions.following import drop_parts_of
from govern.tasks.actions.leavers import announce_takeovers


def end_as_mistake(actor: Actor, member: Member, *, reason: str) -> None:
    """End a member as entered by mistake and cancel its invoices; RuleBrokenError once it has taken part."""
    lock_accounts()
    db.session.refresh(member, with_for_update=True)
    check_real(member.name, member.status)
    if list_signs_of_life(member):
        raise RuleBrokenError(_("This member cannot be marked as entered by mistake."))
    # First, so that the credit notes still reach those who got the invoices.
    cancel_dues(actor, member.id, reason=reason)
    drop_parts_of(actor, member.id, reason=reason)
    mark_mistaken(actor, member, reason=reason)
    announce_takeovers(today_here())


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
    """Record that the member leaves, or merges ``into`` another. ``on`` is its first day outside the cluster.

    It replaces a resignation or a merger that was recorded for another day.
    """
    recorded_successor = db.session.scalar(select(Succession.to_id).filter_by(from_id=member.id))
    successor = into.id if into else None
    if to is MemberStatus.RESIGNED and (member.left_on, recorded_successor) == (on, successor):
        # A second press must not tell everybody again.
        raise RuleBrokenError(_("This leaving date has already been recorded."))
    withdraw_resignation(actor, member)
    # Read before the change, so that the log can name every seat, task and vote that the departure ends.
    holdings = list_holdings(member.id, today_here())
    if into is not None:
        merge_member(actor, member, into, on=on, reason=reason, document=document)
    else:
        move_member(actor, member, to, on=on, reason=reason, document=document, notice_on=notice_on)
    # The departure does not end a term that begins after it.
    for term in holdings.pop("coming_term", []):
        if term.due_on is not None and term.due_on < on:
            holdings.setdefault("seat", []).append(term)
    ends = {}
    for kind, of_kind in holdings.items():
        ends[kind] = [holding.object_id for holding in of_kind]
    record(actor, "member.leaving", "member", member.id, after={"on": on, "ends": ends})
    # For a later day the daily job does this.
    announce_takeovers(today_here())
