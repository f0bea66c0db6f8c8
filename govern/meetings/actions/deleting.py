"""Delete a meeting that was never called: a draft, or one that was recorded afterwards."""

from collections.abc import Iterable

from sqlalchemy import exists, or_, select, update

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.actions.document import drop_documents
from govern.meetings.models import AgendaItem, ItemDecision, Meeting, Proposal
from govern.meetings.queries.decided import IS_DRAFT
from govern.meetings.rules.document import MINUTES_FILE
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.seal import EXTRACT_DOCUMENT, MINUTES_DOCUMENT
from govern.services.attachments.actions import forget_place, take_away
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import get_paper, papers_of
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.services.deletions.actions import check_unused, delete_unused
from govern.services.deletions.queries import Deletion
from govern.services.documents.actions.revoking import revoke_documents
from govern.services.documents.queries.signatures import is_signed
from govern.voting.votes.models import Proxy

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
    "minuted_seat",
    "settled_election",
    "item_conflict",
    "minutes_document",
    "minutes_page",
    "minutes_notes",
)
"""Proposals and their demands are in nobody's way, but do not go: they are handed back beforehand."""
DOCUMENTS = (MINUTES_DOCUMENT, EXTRACT_DOCUMENT)


def deletion_of_meeting(meeting: Meeting) -> Deletion:
    """Describe the deletion. Minutes that were circulated, approved or signed in Govern prevent it."""
    this = exists().where(Meeting.id == meeting.id)
    has_decisions = exists().where(
        ItemDecision.item_id == AgendaItem.id, AgendaItem.meeting_id == meeting.id, ~IS_DRAFT
    )
    approved_others = exists().where(Meeting.corrected_for_id == meeting.id)
    if meeting.was_approved_before:
        # That approval is one person's tick, of which nobody was told. It can be wrong like anything that is typed.
        has_signature = or_(Meeting.signed_at.is_not(None), Meeting.writer_signed_at.is_not(None))
        is_signed_here = or_(this.where(has_signature), is_signed(DOCUMENTS, meeting.id))
        uses = [(_("Signatures"), is_signed_here), (_("Decisions"), has_decisions), (_("Minutes"), approved_others)]
        return Deletion(meeting, meeting.title, (*PARTS, "correction"), uses, with_documents=True)
    has_minutes = or_(Meeting.circulated_at.is_not(None), Meeting.approved_at.is_not(None))
    uses = [
        (_("Notice already given"), this.where(Meeting.called_at.is_not(None), ~Meeting.recorded)),
        (_("Minutes"), or_(this.where(has_minutes), approved_others)),
        (_("Decisions"), has_decisions),
    ]
    return Deletion(meeting, meeting.title, PARTS, uses)


def delete_meeting(actor: Actor, meeting: Meeting) -> None:
    deletion = deletion_of_meeting(meeting)
    check_unused(deletion)
    item_ids = db.session.scalars(select(AgendaItem.id).where(AgendaItem.meeting_id == meeting.id)).all()
    if meeting.was_approved_before:
        _undo_approval(actor, meeting)
        _remove_files(actor, papers_of("agenda_item", *item_ids))
    db.session.execute(update(Proposal).where(Proposal.item_id.in_(item_ids)).values(item_id=None, answered_at=None))
    for item_id in item_ids:
        forget_place("agenda_item", item_id)
    _remove_files(actor, papers_of(MINUTES_FILE, meeting.id))
    forget_place(MINUTES_FILE, meeting.id)
    drop_documents(actor, meeting)
    # No foreign key ties proxies to their meeting, so they are not among its parts.
    for proxy in db.session.scalars(select(Proxy).filter_by(meeting_id=meeting.id)).all():
        db.session.delete(proxy)
    delete_unused(deletion)
    record(actor, "meeting.deleted", "meeting", meeting.id, before={"title": meeting.title})


def _undo_approval(actor: Actor, meeting: Meeting) -> None:
    """Revoke the issued minutes. The log keeps their words, and names the fingerprint that no longer counts."""
    revoke_documents(DOCUMENTS, meeting.id)
    # Approved minutes would not let go of their files.
    meeting.minutes_state = MinutesState.DRAFT
    db.session.flush()
    record(actor, "minutes.undone", "meeting", meeting.id, after={"minutes_hash": meeting.minutes_hash})


def _remove_files(actor: Actor, papers: Iterable[Attachment]) -> None:
    for paper in papers:
        take_away(actor, get_paper(paper.id), reason=in_cluster_language(_("Entered by mistake.")))
