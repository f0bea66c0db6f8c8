"""Items that people of a body propose; the secretariat puts them on an agenda or says why not."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import add_item
from govern.meetings.models import Proposal
from govern.meetings.queries.lists import find_prepared_meeting
from govern.meetings.rules.access import proposes_to
from govern.meetings.rules.course import ItemKind
from govern.meetings.rules.topics import check_subject
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.models import Body
from govern.services.audit.actions import record
from govern.services.cluster.queries import translated_for
from govern.services.notifications.actions.queue import link, queue_mail


def propose_item(actor: Actor, body: Body, *, title: str, purpose: str) -> Proposal:
    """Propose an item for the next meeting; NotAllowedError for whoever does not belong to the body."""
    if not proposes_to(actor, body.id, body.kind):
        raise NotAllowedError(_("Only people who belong to this body can propose items."))
    check_subject(title)
    if not purpose.strip():
        raise InputError(_("Say what the body should do."))
    given = {"title": title.strip(), "purpose": purpose.strip(), "by": actor.signature, "user_id": actor.user_id}
    proposal = Proposal(body_id=body.id, at=clock.now(), **given)
    db.session.add(proposal)
    db.session.flush()
    record(actor, "item.proposed", "body", body.id, after={"title": proposal.title, "purpose": proposal.purpose})
    return proposal


def take_over(actor: Actor, proposal: Proposal) -> int:
    """Put it at the end of the agenda that is being prepared; returns the key of that meeting."""
    _lock(proposal)
    meeting = find_prepared_meeting(proposal.body_id)
    if meeting is None:
        raise RuleBrokenError(_("No meeting of this body is planned. Plan the next one first."))
    item = add_item(actor, meeting, title=proposal.title, purpose=proposal.purpose, kind=ItemKind.DISCUSSION)
    proposal.item_id, proposal.answered_at = item.id, clock.now()
    db.session.flush()
    _tell(proposal, _("It is on the agenda of: %(title)s.", title=meeting.title))
    return meeting.id


def turn_down(actor: Actor, proposal: Proposal, *, reason: str) -> None:
    """It goes on no agenda; whoever proposed it reads why."""
    _lock(proposal)
    if not reason.strip():
        raise InputError(_("Say why it is not put on an agenda. The person who proposed it reads the reason."))
    proposal.answer, proposal.answered_at = reason.strip(), clock.now()
    db.session.flush()
    record(
        actor, "item.turned_down", "body", proposal.body_id, after={"title": proposal.title, "reason": reason.strip()}
    )
    _tell(proposal, proposal.answer)


def _lock(proposal: Proposal) -> None:
    db.session.refresh(proposal, with_for_update=True)
    if proposal.answered_at is not None:
        raise RuleBrokenError(_("This proposal has already been answered."))


def _tell(proposal: Proposal, answer: str) -> None:
    user = get_user(proposal.user_id)
    with translated_for(user):
        subject = _("Your proposal: %(title)s", title=proposal.title)
        queue_mail(
            key=f"proposal:{proposal.id}:{proposal.answered_at:%Y%m%d%H%M%S}",
            to=user.email,
            subject=subject,
            text=answer,
            button=(_("See my proposals"), link("/meetings/proposals", "")),
            user_id=user.id,
        )
