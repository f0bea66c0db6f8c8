"""Proposing items, demanding an assembly, and the secretariat's answer."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import add_item
from govern.meetings.models import Demand, Proposal
from govern.meetings.queries.lists import find_prepared_meeting
from govern.meetings.queries.proposals import list_demands
from govern.meetings.rules.access import may_demand_assembly, may_propose_to_body
from govern.meetings.rules.competition import check_subject
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.accounts.queries.people import get_user, list_holders
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Item, Listing


def propose_item(actor: Actor, body: Body, *, title: str, purpose: str, demands: bool = False) -> None:
    """Propose an item for the next meeting; NotAllowedError for whoever does not belong to the body.

    ``demands``: the actor's member demands an assembly for it, and others can join.
    """
    if not may_propose_to_body(actor, body.id, body.kind):
        raise NotAllowedError(_("Only people who belong to this body can propose items."))
    # A title like "Any other business" is refused.
    check_subject(title)
    if not purpose.strip():
        raise InputError(_("Say what you want the governing body to do."))
    if demands and (body.kind is not BodyKind.ASSEMBLY or not body.demand_percent):
        raise InputError(
            _("Members cannot request a meeting of this body. Propose the item without requesting a meeting.")
        )
    fields = {"title": title.strip(), "purpose": purpose.strip(), "by": actor.signature, "user_id": actor.user_id}
    proposal = Proposal(body_id=body.id, at=clock.now(), demands=demands, **fields)
    db.session.add(proposal)
    db.session.flush()
    record(actor, "item.proposed", "body", body.id, after={"title": proposal.title, "purpose": proposal.purpose})
    if demands:
        join_demand(actor, proposal)


def join_demand(actor: Actor, proposal: Proposal) -> None:
    """Demand an assembly for the item too; once enough members do, the secretariat and the chairs are told."""
    _lock_unanswered(proposal)
    if not proposal.demands or not may_demand_assembly(actor):
        raise NotAllowedError(_("Only a member's voting representative can request a general assembly."))
    # A member counts once, however often its delegates press.
    if db.session.get(Demand, (proposal.id, actor.member_id)) is not None:
        return
    db.session.add(Demand(proposal_id=proposal.id, member_id=actor.member_id, by=actor.signature, at=clock.now()))
    db.session.flush()
    record(actor, "assembly.demanded", "body", proposal.body_id, after={"title": proposal.title})
    demanded = list_demands([proposal])[proposal.id]
    if not demanded.binds:
        return
    # The key of the mail keeps those who join later from sending it again.
    for user in list_holders({Role.SECRETARIAT, Role.CHAIR}, today_here()):
        with translated_for(user):
            subject = _("Members have requested a general assembly: %(title)s", title=proposal.title)
            members = Listing([Item(name) for name in demanded.members.values()])
            queue_mail(
                key=f"assembly-demanded:{proposal.id}:{user.id}",
                to=user.email,
                subject=subject,
                text=[subject, _("Enough members have requested a general assembly, so it must be called:"), members],
                button=(_("Proposed items"), link("/meetings/proposals", "")),
                user_id=user.id,
            )


def take_over(actor: Actor, proposal: Proposal) -> int:
    """Put a proposed item at the end of the body's next agenda, tell its proposer, and return the meeting's key."""
    _lock_unanswered(proposal)
    meeting = find_prepared_meeting(proposal.body_id)
    if meeting is None:
        raise RuleBrokenError(_("No meeting of this body is scheduled. Schedule the next one first."))
    item = add_item(actor, meeting, title=proposal.title, purpose=proposal.purpose, kind=ItemKind.DISCUSSION)
    proposal.item_id = item.id
    proposal.answered_at = clock.now()
    db.session.flush()
    _mail_answer(proposal, _("Your proposal is on the agenda for this meeting: %(title)s.", title=meeting.title))
    return meeting.id


def turn_down(actor: Actor, proposal: Proposal, *, reason: str) -> None:
    """Decline a proposed agenda item, and mail the reason to whoever proposed it.

    A demand for an assembly that enough members back cannot be declined.
    """
    _lock_unanswered(proposal)
    if proposal.demands and list_demands([proposal])[proposal.id].binds:
        raise RuleBrokenError(_("Enough members have requested this general assembly, so you must call it."))
    if not reason.strip():
        raise InputError(
            _("Explain why this item will not be put on an agenda. The person who proposed it will see the reason.")
        )
    proposal.answer = reason.strip()
    proposal.answered_at = clock.now()
    db.session.flush()
    record(
        actor, "item.turned_down", "body", proposal.body_id, after={"title": proposal.title, "reason": reason.strip()}
    )
    _mail_answer(proposal, proposal.answer)


def _lock_unanswered(proposal: Proposal) -> None:
    db.session.refresh(proposal, with_for_update=True)
    if proposal.answered_at is not None:
        raise RuleBrokenError(_("This proposal has already been answered."))


def _mail_answer(proposal: Proposal, answer: str) -> None:
    """Mail the secretariat's answer to whoever proposed an agenda item, in their language."""
    user = get_user(proposal.user_id)
    with translated_for(user):
        subject = _("Your proposal: %(title)s", title=proposal.title)
        queue_mail(
            key=f"proposal:{proposal.id}:{proposal.answered_at:%Y%m%d%H%M%S}",
            to=user.email,
            subject=subject,
            text=[subject, answer],
            button=(_("See my proposals"), link("/meetings/proposals", "")),
            user_id=user.id,
        )
