"""Delete a meeting that was never called: a draft, or one that was recorded afterwards."""

from sqlalchemy import exists, or_, select, update

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, ItemDecision, Meeting, Proposal
from govern.meetings.queries.decided import IS_DRAFT
from govern.meetings.rules.document import MINUTES_FILE
from govern.services.attachments.actions import forget_place, take_away
from govern.services.attachments.queries import get_paper, papers_of
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.services.deletions.actions import check_unused, delete_unused
from govern.services.deletions.queries import Deletion

PARTS = (
    "agenda_item",
    "item_vote",
    "minute_version",
    "attendance",
    "movement",
    "item_proposal",
    "demand",
    "minutes_upload",
    "item_decision",
)
"""Proposals and their demands are in nobody's way, but do not go: they are handed back beforehand."""


def deletion_of_meeting(meeting: Meeting) -> Deletion:
    this = exists().where(Meeting.id == meeting.id)
    has_minutes = or_(Meeting.circulated_at.is_not(None), Meeting.approved_at.is_not(None))
    uses = [
        (_("The notice that was given"), this.where(Meeting.called_at.is_not(None), ~Meeting.recorded)),
        (_("Minutes"), this.where(has_minutes)),
        (
            _("Decisions"),
            exists().where(ItemDecision.item_id == AgendaItem.id, AgendaItem.meeting_id == meeting.id, ~IS_DRAFT),
        ),
    ]
    return Deletion(meeting, meeting.title, PARTS, uses)


def delete_meeting(actor: Actor, meeting: Meeting) -> None:
    deletion = deletion_of_meeting(meeting)
    check_unused(deletion)
    item_ids = db.session.scalars(select(AgendaItem.id).where(AgendaItem.meeting_id == meeting.id)).all()
    db.session.execute(update(Proposal).where(Proposal.item_id.in_(item_ids)).values(item_id=None, answered_at=None))
    for item_id in item_ids:
        forget_place("agenda_item", item_id)
    for original in papers_of(MINUTES_FILE, meeting.id):
        take_away(actor, get_paper(original.id), reason=in_cluster_language(_("Entered by mistake.")))
    forget_place(MINUTES_FILE, meeting.id)
    delete_unused(deletion)
    record(actor, "meeting.deleted", "meeting", meeting.id, before={"title": meeting.title})
