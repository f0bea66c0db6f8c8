"""Minutes and their extracts as documents: drafted at the approval, and put together for a reader afterwards."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup
from sqlalchemy import select

from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.messages import gettext as _
from govern.meetings.models import Correction, Meeting, MinutesDocument
from govern.meetings.queries.approval import list_awaiting_signers
from govern.meetings.queries.document import list_page_files
from govern.meetings.queries.hidden_items import list_guarded_item_ids
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.minutes import Minutes, get_minutes
from govern.meetings.queries.seal import facts_of
from govern.meetings.routes.ballots import ballot_in_words
from govern.meetings.routes.minutes_text import describe_minutes, list_addenda, list_minuted
from govern.meetings.rules.approval import find_chair
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.seal import EXTRACT_DOCUMENT, MINUTES_DOCUMENT, OTHER_TEXT, document_part, item_part
from govern.services.cluster.queries import day_at_the_time, day_here, find_logo
from govern.services.documents.handlers.rendering import as_issued, draft_block, draft_part, draft_wording
from govern.services.documents.queries.issued import get_issued
from govern.services.documents.rules.wording import Addition, Copy, Issued, UploadedPdf, Wording, with_parts
from govern.services.documents.signals import DocumentKind
from govern.services.files.queries import content_of
from govern.services.viewer.rules.pictures import as_data_url

MINUTES_TEMPLATE = "meetings/paper.html"
EXTRACT_TEMPLATE = "meetings/extract_paper.html"
ITEM_TEMPLATE = "meetings/text_item.html"
DOCUMENT_TEMPLATE = "meetings/text_document.html"
OPENING = "opening"
CLOSING = "closing"
SIGNING = "signing"
"""Blocks of both templates. The items stand between the first two."""
CHOSEN_ITEMS = Markup("<!-- chosen items -->")
"""Where the stored closing of an extract gets the numbers of its items. Typed text is escaped, so never holds this."""
KEEPER = Actor(0, "Govern", Capacity.STAFF, "staff", "", frozenset({Role.SECRETARIAT}))
"""Reads every item, so that the document is the same whoever approves it."""


def draft_minutes(meeting_ids: Sequence[int]) -> dict[int, Wording]:
    with as_issued():
        return {key: _draft(MINUTES_TEMPLATE, f"minutes-{key}", _read_whole(key)) for key in meeting_ids}


def draft_extracts(meeting_ids: Sequence[int]) -> dict[int, Wording]:
    """Draft an extract of all items; ``get_extract_copy`` leaves out those that are not chosen."""
    with as_issued():
        return {key: _draft(EXTRACT_TEMPLATE, f"extract-{key}", _read_whole(key)) for key in meeting_ids}


def _read_whole(meeting_id: int) -> Minutes:
    return get_minutes(KEEPER, get_meeting(meeting_id))


def _draft(template: str, file_name: str, found: Minutes) -> Wording:
    """Render minutes or an extract in parts (opening, each item, closing, signing), to be stored as a document.

    They stay separate so that a later copy can leave out items which its reader may not see or has not chosen.
    """
    context: dict[str, Any] = _context(found) | {"is_extract": template == EXTRACT_TEMPLATE}
    parts = {OPENING: draft_block(template, OPENING, **context)}
    for line in found.lines:
        parts[item_part(line.item.position)] = draft_part(ITEM_TEMPLATE, line=line, **context)
    if template == MINUTES_TEMPLATE and found.meeting.other_text and found.is_whole:
        parts[OTHER_TEXT] = draft_part("meetings/text_other.html", **context)
    for block in (CLOSING, SIGNING):
        parts[block] = draft_block(template, block, **context)
    wording = draft_wording(template, file_name=file_name, **context)
    if template == MINUTES_TEMPLATE:
        parts = _with_documents(parts, found)
        wording = replace(wording, uploads=_list_uploaded_pdfs(found))
    # Minutes that no longer match their hash are marked, so that they are never stored as issued.
    return replace(wording, parts=parts, disproved=context["altered"])


def _with_documents(sheet: dict[str, str], found: Minutes) -> dict[str, str]:
    """Put the secretary's documents before Govern's sheet. The pages of a PDF follow it: each fills a whole page."""
    before = {}
    after = {}
    for document in found.current.values():
        name = _part_of(document)
        if document.layout.pages:
            after[name] = _draft_document(document)
        else:
            before[name] = _draft_document(document)
    return before | sheet | after


def _part_of(document: MinutesDocument) -> str:
    return document_part(document.item.position if document.item else None)


def _list_uploaded_pdfs(found: Minutes) -> list[UploadedPdf]:
    uploads = []
    for document in found.current.values():
        # Joining would carry covered words along. Such a file goes in as the pictures of its pages.
        if not document.layout.pages or document.layout.has_unseen:
            continue
        about = document.file.name
        if document.item:
            about = str(_("Restricted item: %(title)s", title=document.item.shown_title))
        uploads.append(UploadedPdf(_part_of(document), document.file.sha256, about))
    return uploads


def _draft_document(document: MinutesDocument) -> str:
    pictures = [as_data_url(content_of(file)) for file in list_page_files(document)]
    return draft_part(DOCUMENT_TEMPLATE, document=document, pictures=pictures, on_paper=True)


def find_copy_for_all(meeting: Meeting) -> Copy | None:
    """Return as much of the minutes as every reader may have, or None for typed minutes with a guarded item."""
    found = _read_whole(meeting.id)
    if not list_guarded_item_ids(meeting.id):
        return get_minutes_copy(found)
    if found.document is None:
        return None
    copy = get_minutes_copy(found)
    name = document_part(None)
    return Copy(with_parts(copy.issued, {name: copy.issued.wording.parts[name]}))


def _context(found: Minutes) -> dict[str, Any]:
    issued_on = day_here(found.meeting.approved_at or clock.now())
    on_paper = {"on_paper": True, "sender": letterhead_on(issued_on), "chosen_items": CHOSEN_ITEMS}
    return describe_minutes(found, ballot_in_words) | on_paper


def get_minutes_copy(found: Minutes) -> Copy:
    """Return the minutes as a document to print, without the items that are hidden from this reader.

    ``found`` are the minutes as that reader may see them. Until the approval the document is drafted afresh; afterwards
    it is the stored one, with what was added since.
    """
    meeting = found.meeting
    hidden = [line for line in found.lines if line.hidden]
    if meeting.minutes_state is not MinutesState.APPROVED:
        with as_issued():
            wording = _draft(MINUTES_TEMPLATE, f"minutes-{meeting.id}", found)
        # None, because no stored document stands behind a draft.
        return Copy(Issued(None, wording, find_logo()), incomplete=bool(hidden))

    issued = get_issued(MINUTES_DOCUMENT, meeting.id)
    if hidden:
        issued = _withhold(issued, found, hidden)
    return Copy(issued, _list_additions(found, found.lines), incomplete=bool(hidden))


def _withhold(issued: Issued, found: Minutes, hidden: Sequence[ItemLine]) -> Issued:
    """Put what this reader may know of an item in the place of its words. Such a copy is not for signing."""
    parts = dict(issued.wording.parts)
    del parts[SIGNING]
    parts.pop(OTHER_TEXT, None)
    with as_issued(issued.wording):
        context = _context(found)
        for line in hidden:
            parts.pop(document_part(line.item.position), None)
            parts[item_part(line.item.position)] = draft_part(ITEM_TEMPLATE, line=line, **context)
    return with_parts(issued, parts)


def get_extract_copy(found: Minutes, positions: Collection[int]) -> Copy:
    """Return the extract of these items of approved minutes; the caller has checked that the reader may read them."""
    lines = [line for line in found.lines if line.item.position in positions]
    numbers = [str(line.item.position) for line in lines]
    issued = get_issued(EXTRACT_DOCUMENT, found.meeting.id)
    names = [OPENING, *(item_part(line.item.position) for line in lines), CLOSING, SIGNING]
    parts = {name: issued.wording.parts[name] for name in names}
    # The stored closing has a placeholder for the numbers of the items in the extract.
    parts[CLOSING] = parts[CLOSING].replace(CHOSEN_ITEMS, ", ".join(numbers))
    return Copy(with_parts(issued, parts), _list_additions(found, lines), selection=",".join(numbers))


def _list_additions(found: Minutes, lines: Sequence[ItemLine]) -> list[Addition]:
    """Return what happened after the approval: addenda, annulments of decisions under ``lines``, the signatures."""
    meeting = found.meeting
    additions = []
    for row in list_addenda(found, lines):
        additions.append(_as_addition(row))
    for line in lines:
        additions += _list_annulments(meeting, line)
    if meeting.signed_at is not None:
        presided = find_chair(found.attendance)
        if presided is not None and presided.name == meeting.signed_by:
            text = _("%(name)s, chair of the meeting, signed the minutes in Govern.", name=meeting.signed_by)
        else:
            text = _("%(name)s signed the minutes in Govern.", name=meeting.signed_by)
        additions.append(Addition(day_at_the_time(meeting.signed_at), text))
    if meeting.writer_signed_at is not None:
        text = _("%(name)s, who wrote the minutes, signed them in Govern.", name=facts_of(found)["writer"])
        additions.append(Addition(day_at_the_time(meeting.writer_signed_at), text))
    return additions


def _as_addition(addendum: Correction) -> Addition:
    """Word an addendum. One line runs on after its date; a longer text is laid out below it, as minutes are."""
    day = day_at_the_time(addendum.at)
    item = addendum.item
    if "\n" in addendum.text or addendum.text.startswith("#"):
        lead = addendum.by
        if item is not None:
            lead = _("%(by)s, on item %(item)s", by=addendum.by, item=item.position)
        return Addition(day, lead, corrects=True, passage=addendum.text)
    text = f"{addendum.text} ({addendum.by})"
    if item is not None:
        text = _("On item %(item)s: %(text)s", item=item.position, text=text)
    return Addition(day, text, corrects=True)


def _list_annulments(meeting: Meeting, line: ItemLine) -> list[Addition]:
    """Return a note for each decision under the item whose annulment the sealed text of the minutes does not show."""
    additions = []
    for vote_line in list_minuted(meeting, line):
        decision = vote_line.detail.decision
        annulled_at = vote_line.vote.annulled_at
        if decision is None or annulled_at is None or meeting.approved_at is None:
            continue
        # The text itself tells of an annulment before the approval, except in minutes of version 1.
        if annulled_at > meeting.approved_at or meeting.minutes_version == 1:
            text = _(
                "Decision %(number)s (item %(item)s) was annulled.", number=decision.number, item=line.item.position
            )
            if not decision.numbered:
                text = _(
                    "The result of the vote on an amendment (item %(item)s) was annulled.", item=line.item.position
                )
            additions.append(Addition(day_at_the_time(annulled_at), text, corrects=True))
    return additions


def _copy_to_seal(meeting_id: int) -> Copy:
    return get_minutes_copy(_read_whole(meeting_id))


APPROVED = select(Meeting.id).where(Meeting.minutes_state == MinutesState.APPROVED)
KINDS = {
    MINUTES_DOCUMENT: DocumentKind(
        draft_minutes, APPROVED, to_seal=_copy_to_seal, awaiting_signers=list_awaiting_signers
    ),
    # Minutes that were approved without their sealed facts have no extract.
    EXTRACT_DOCUMENT: DocumentKind(draft_extracts, APPROVED.where(Meeting.sealed_facts.is_not(None))),
}
