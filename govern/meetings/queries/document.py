"""The versions of the secretary's documents, who reads them, and what she has entered beside them."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property

from sqlalchemy import Select, exists, or_, select
from sqlalchemy.orm import aliased

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import (
    ActionItem,
    AgendaItem,
    ItemDecision,
    Meeting,
    MinutesDocument,
    MinutesNotes,
    MinutesPage,
)
from govern.meetings.queries.access import readable_items, readable_meetings, wholly_readable_minutes
from govern.meetings.queries.hidden_items import hidden_items
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.rules.access import may_oversee_meeting, may_read_minutes
from govern.meetings.rules.differences import follow_passage, join_passages, split_passages
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.marks import Notes
from govern.services.files.models import StoredFile
from govern.texts.differences import Difference, list_differences
from govern.voting.votes.queries.access import Barred, barred_for

IN_DOUBT = _(
    "Some readers cannot open the document because an item was withheld from them after the document was sent. "
    "Go to “Check the minutes” and either send the document again or send a version without that item."
)
_LATER = aliased(MinutesDocument)


@dataclass(frozen=True)
class DocumentVersion:
    """A document with the one that it replaced."""

    document: MinutesDocument
    earlier: MinutesDocument | None

    @cached_property
    def differences(self) -> list[Difference]:
        """The changed words. A scan has none to compare."""
        if self.earlier is None or not (self.earlier.paragraphs and self.document.paragraphs):
            return []
        return list_differences(self.earlier.layout.words, self.document.layout.words)


def get_minutes_document(document_id: int) -> MinutesDocument:
    return fetch(MinutesDocument, document_id)


def list_minutes_documents(meeting: Meeting) -> Sequence[MinutesDocument]:
    """Return every version of every document of the meeting, the oldest first."""
    if not meeting.has_document:
        return []
    return db.session.scalars(
        select(MinutesDocument).filter_by(meeting_id=meeting.id).order_by(MinutesDocument.id)
    ).all()


def list_minuted_documents(meeting: Meeting) -> list[MinutesDocument]:
    """Return those that make up the minutes. Once these are circulated, a new version counts only when it is sent."""
    is_draft = meeting.minutes_state is MinutesState.DRAFT
    return [document for document in list_minutes_documents(meeting) if is_draft or document.sent_at]


def latest_by_item(documents: Iterable[MinutesDocument]) -> dict[int | None, MinutesDocument]:
    """Return the last of these for each item, and first, under None, the last main document."""
    in_order = sorted(documents, key=lambda document: (document.item_id or 0, document.id))
    return {document.item_id: document for document in in_order}


def list_latest_for(writer: Actor, meeting: Meeting) -> list[MinutesDocument]:
    """Return the documents against which somebody checks a decision. Only the secretariat's may be unsent."""
    documents = list_minutes_documents(meeting) if writer.is_staff else list_minuted_documents(meeting)
    return list(latest_by_item(documents).values())


def pair_versions(documents: Iterable[MinutesDocument]) -> list[DocumentVersion]:
    last: dict[int | None, MinutesDocument] = {}
    versions = []
    for document in documents:
        versions.append(DocumentVersion(document, last.get(document.item_id)))
        last[document.item_id] = document
    return versions


def list_page_files(document: MinutesDocument) -> Sequence[StoredFile]:
    """Return the pictures of a PDF's pages, or those embedded in another document, in the order of their numbers."""
    if not document.layout.pages and not document.layout.has_pictures:
        return []
    pages = select(StoredFile).join(MinutesPage).where(MinutesPage.document_id == document.id)
    return db.session.scalars(pages.order_by(MinutesPage.number)).all()


def may_see_document(actor: Actor, document: MinutesDocument, hidden_item_ids: Collection[int]) -> bool:
    """Return whether somebody who reads the minutes, except for these items, reads this version."""
    if document.sent_at is None:
        # Nobody has said yet that it is free of what those items hide.
        return may_oversee_meeting(actor, document.meeting) and not hidden_item_ids
    if document.in_doubt:
        return not hidden_item_ids
    return document.item_id not in hidden_item_ids


def may_read_minutes_document(actor: Actor, document: MinutesDocument) -> bool:
    """Whoever reads the minutes may read their document, and whoever reads an item its own one (until it is sent, only
    the secretariat and a chair without a conflict of interest).
    """
    if not may_read_minutes(actor, document.meeting):
        return False
    hidden = select(AgendaItem.id).where(
        AgendaItem.meeting_id == document.meeting_id, hidden_items(actor, barred_for(actor))
    )
    return may_see_document(actor, document, set(db.session.scalars(hidden)))


def may_download_minutes_document(actor: Actor, document: MinutesDocument) -> bool:
    """Whoever reads a document of the minutes may download its file (only the secretariat, if it has comments, tracked
    changes or hidden text).
    """
    return may_read_minutes_document(actor, document) and (actor.is_staff or not document.layout.has_unseen)


def searchable_documents(actor: Actor, barred: Barred) -> Select[int]:
    """Select the documents that the actor may find: the latest that were sent and, for the secretariat, unsent ones."""
    is_replaced = exists().where(
        _LATER.meeting_id == MinutesDocument.meeting_id,
        _LATER.item_id.is_not_distinct_from(MinutesDocument.item_id),
        _LATER.id > MinutesDocument.id,
        _LATER.sent_at.is_not(None),
    )
    statement = select(MinutesDocument.id).where(
        MinutesDocument.meeting_id.in_(readable_meetings(actor, minutes=True).correlate(None)),
        or_(MinutesDocument.item_id.is_(None), MinutesDocument.item_id.in_(readable_items(actor, barred))),
        or_(~MinutesDocument.in_doubt, MinutesDocument.meeting_id.in_(wholly_readable_minutes(actor, barred))),
        ~is_replaced,
    )
    if actor.is_staff:
        return statement
    return statement.where(MinutesDocument.sent_at.is_not(None))


def check_documents_sent(meeting: Meeting) -> None:
    """Refuse minutes whose main document was removed, or that have a version of which nobody said who may read it."""
    latest = latest_by_item(list_minutes_documents(meeting))
    if meeting.has_document and None not in latest:
        raise RuleBrokenError(_("The minutes document has been removed. Upload the correct one first."))
    check_none_waits(latest.values())
    if any(document.in_doubt for document in latest.values()):
        raise RuleBrokenError(IN_DOUBT)


def check_none_waits(documents: Iterable[MinutesDocument]) -> None:
    if any(document.sent_at is None for document in documents):
        raise RuleBrokenError(
            _("A document has been uploaded but not yet sent. Send or remove it under “Check the minutes” first.")
        )


def get_notes(meeting_id: int) -> Notes:
    stored = db.session.get(MinutesNotes, meeting_id)
    return Notes.from_text(stored.content) if stored else Notes()


def list_marked_entries(lines: Iterable[ItemLine]) -> list[ItemDecision | ActionItem]:
    """Return the decisions and tasks that were made from paragraphs. A correction stands for what it replaces."""
    entries: list[ItemDecision | ActionItem] = []
    for line in lines:
        replaced = {decided.replaces_number for decided in line.decided}
        for decided in line.decided:
            is_replaced = decided.decision is not None and decided.decision.number in replaced
            if not decided.annulled_at and not is_replaced:
                entries.append(decided)
        entries += line.agreed
    return [entry for entry in entries if entry.paragraphs]


def list_touched_entries(
    entries: Iterable[ItemDecision | ActionItem], latest: Iterable[MinutesDocument]
) -> list[ItemDecision | ActionItem]:
    documents = list(latest)
    return [entry for entry in entries if has_lost_paragraph(entry, documents)]


def has_lost_paragraph(entry: ItemDecision | ActionItem, latest: Iterable[MinutesDocument]) -> bool:
    """Return whether it was made from paragraphs that are no longer in these documents or the typed text."""
    documents = list(latest)
    return any(_is_lost(passage, entry, documents) for passage in split_passages(entry.paragraphs))


def _is_lost(passage: Sequence[str], entry: ItemDecision | ActionItem, documents: Iterable[MinutesDocument]) -> bool:
    is_typed = set(passage).issubset(entry.item.minute.splitlines())
    return not is_typed and not _has_passage(documents, passage)


def is_decision_reworded(decided: ItemDecision) -> bool:
    """Return whether the minutes have changed the paragraph from which a standing decision was made.

    That is so while its correction waits, and in minutes that were sealed before they had to agree.
    """
    if not decided.paragraphs or decided.annulled_at:
        return False
    return has_lost_paragraph(decided, latest_by_item(list_minuted_documents(decided.item.meeting)).values())


def find_paragraphs_now(entry: ItemDecision | ActionItem) -> str:
    """Return its paragraphs as the latest documents word them, for when somebody has checked it against those."""
    return follow_paragraphs(entry, latest_by_item(list_minutes_documents(entry.item.meeting)).values())


def follow_paragraphs(
    entry: ItemDecision | ActionItem, latest: Iterable[MinutesDocument], taken: Collection[str] = ()
) -> str:
    """Return what its paragraphs have become, or "" if they have gone. ``taken`` are those of other entries."""
    documents = list(latest)
    if not has_lost_paragraph(entry, documents):
        return entry.paragraphs
    # The document of another item has other readers.
    texts = [document.paragraphs for document in documents if document.item_id in {None, entry.item_id}]
    if isinstance(entry, ItemDecision):
        texts.append([line for line in entry.item.minute.splitlines() if line.strip()])
    followed = []
    for passage in split_passages(entry.paragraphs):
        is_lost = _is_lost(passage, entry, documents)
        followed.append(follow_passage(passage, texts, taken) if is_lost else passage)
    return join_passages(followed)


def _has_passage(documents: Iterable[MinutesDocument], paragraphs: Sequence[str]) -> bool:
    """Return whether a document has these paragraphs in a row. "Motion carries" elsewhere is about another motion."""
    passage = "\n".join(["", *paragraphs, ""])
    return any(passage in "\n".join(["", *document.paragraphs, ""]) for document in documents)
