"""Keep the secretary's own document as the minutes: upload a version, send it, or remove a wrong one."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from sqlalchemy import delete, insert

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable
from govern.kernel.writing import MEGABYTE
from govern.meetings.actions.corrections import add_own_correction
from govern.meetings.actions.locks import lock_unapproved
from govern.meetings.actions.minutes import forget_upload
from govern.meetings.actions.paragraph_ties import tie_to_document
from govern.meetings.actions.recording import list_body_for_ticks
from govern.meetings.actions.revisions import announce_change, erase_announcement, name_task
from govern.meetings.models import AgendaItem, ItemDecision, Meeting, MinutesDocument, MinutesNotes, MinutesPage
from govern.meetings.queries.document import (
    get_notes,
    latest_by_item,
    list_marked_entries,
    list_minutes_documents,
    list_page_files,
    list_touched_entries,
)
from govern.meetings.queries.hidden_items import list_guarded_item_ids
from govern.meetings.queries.item_lines import list_item_lines
from govern.meetings.queries.minutes import list_corrections
from govern.meetings.rules.document import LONGEST_DOCUMENT, MOST_PDF_PAGES, MOST_PIECES, SEARCHED_AS
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.marks import Notes
from govern.meetings.rules.minutes import check_unapproved
from govern.services.attachments.actions import Upload
from govern.services.audit.actions import record
from govern.services.cluster.queries import country_here, day_here, in_cluster_language
from govern.services.deletions.actions import retire_keys
from govern.services.files.actions.storage import drop_file, put_file, store_generated_file
from govern.services.files.rules.uploads import CheckedUpload
from govern.services.files.signals import content_erased
from govern.services.search.actions import index_pending
from govern.services.search.models import SearchDocument
from govern.services.viewer.rules.pictures import media_type_of, name_picture
from govern.texts import files
from govern.texts._unseen import find_unseen
from govern.texts.files import LARGEST_DOCUMENT
from govern.texts.layout import Layout
from govern.texts.pdf_layout import read_pdf_layout
from govern.texts.pdf_pages import draw_pages


class ReadDocument(NamedTuple):
    """A file with its rendering and its pictures, which for a PDF are its pages."""

    file: CheckedUpload
    layout: Layout
    pictures: Sequence[bytes] = ()


def read_document(file: Upload | None, pasted: str) -> ReadDocument:
    """Read a file, or else pasted text. This is slow, so it comes before the write lock."""
    if file is not None and pasted.strip():
        raise InputError(_("Choose a file or paste the text, not both."))
    if file is None:
        file = _as_file(pasted)
    if len(file.content) > LARGEST_DOCUMENT:
        raise InputError(
            _(
                "The file is larger than %(most)s MB. Remove any annexes or images.",
                most=LARGEST_DOCUMENT // MEGABYTE,
            )
        )

    reading = files.read_document(file.content, LONGEST_DOCUMENT, country_here())
    layout = reading.layout
    if len(layout.pieces) > MOST_PIECES:
        raise InputError(_("The minutes have more than %(most)s paragraphs. Leave out any annexes.", most=MOST_PIECES))
    if layout.pages > MOST_PDF_PAGES:
        raise InputError(_("The minutes have more than %(most)s pages. Leave out any annexes.", most=MOST_PDF_PAGES))
    if not layout.pages:
        return ReadDocument(file.checked(), layout, reading.pictures)
    if findings := find_unseen(file.content):
        layout = replace(read_pdf_layout(file.content, LONGEST_DOCUMENT, without=findings), has_unseen=True)
    return ReadDocument(file.checked(), layout, draw_pages(file.content, range(1, layout.pages + 1)))


def _as_file(pasted: str) -> Upload:
    text = "\n".join(printable(pasted).splitlines())
    if not text.strip():
        raise InputError(_("Paste the minutes or choose a file."))
    return Upload(f"{in_cluster_language(_('Minutes'))}.txt", text.encode())


def add_document(actor: Actor, meeting: Meeting, read: ReadDocument, item: AgendaItem | None = None) -> MinutesDocument:
    """Store a version of the main document, or of an item's own. It takes the place of one that was never sent."""
    lock_unapproved(meeting)
    item_id = item.id if item else None
    earlier = [document for document in list_minutes_documents(meeting) if document.item_id == item_id]
    sent = [document for document in earlier if document.sent_at]
    if sent and sent[-1].file.sha256 == sha256_hex(read.file.content):
        raise InputError(_("This file has already been sent. Choose the corrected version."))
    tie_to_document(meeting, item_id, [piece.words for piece in read.layout.pieces])
    for document in earlier:
        if document.sent_at is None:
            _erase(actor, document)

    if meeting.recorded and meeting.circulated_at is None and not meeting.has_document and meeting.other_text is None:
        list_body_for_ticks(meeting)
    meeting.has_document = True
    forget_upload(meeting)
    return _store(actor, meeting, read, item_id)


def _store(actor: Actor, meeting: Meeting, read: ReadDocument, item_id: int | None) -> MinutesDocument:
    rendering = read.layout.to_text()
    file = put_file(actor, read.file)
    document = MinutesDocument(
        meeting_id=meeting.id,
        item_id=item_id,
        file_id=file.id,
        rendering=rendering,
        rendering_sha256=sha256_hex(rendering.encode()),
        uploaded_at=clock.now(),
    )
    db.session.add(document)
    db.session.flush()
    for number, picture in enumerate(read.pictures, 1):
        stored = store_generated_file(name_picture(number, picture), media_type_of(picture), picture)
        db.session.add(MinutesPage(document_id=document.id, number=number, file_id=stored.id))

    searched = {"title": meeting.title, "body": read.layout.words}
    db.session.execute(
        insert(SearchDocument).values(kind=SEARCHED_AS, source_id=document.id, meeting_id=meeting.id, **searched)
    )
    index_pending()
    record(actor, "minutes.uploaded", "meeting", meeting.id, after={"item": item_id, "sha256": file.sha256})
    return document


def send_documents(actor: Actor, meeting: Meeting) -> None:
    """Open the waiting versions to their readers. Those of circulated minutes are announced as corrections."""
    documents = list_minutes_documents(meeting)
    latest = latest_by_item(documents)
    touched = list_touched_entries(list_marked_entries(list_item_lines(actor, meeting.id)), latest.values())
    guarded = list_guarded_item_ids(meeting.id)
    if None in latest:
        # Earlier versions stay withheld: she has answered for this one alone.
        latest[None].in_doubt = False
    for document in documents:
        if document.sent_at is not None:
            continue
        document.sent_at = clock.now()
        own = [entry for entry in touched if latest.get(entry.item_id, latest.get(None)) is document]
        if meeting.minutes_state is MinutesState.CIRCULATED:
            named = [entry for entry in own if document.item_id or entry.item_id not in guarded]
            # A decision follows its paragraph.
            tasks = [entry for entry in named if not isinstance(entry, ItemDecision)]
            document.touched = "\n".join(name_task(task) for task in tasks)
            announce_change(actor, meeting, document)
        after = {"item": document.item_id, "sha256": document.file.sha256}
        record(actor, "minutes.document_sent", "meeting", meeting.id, after=after)


def remove_document(actor: Actor, document: MinutesDocument) -> None:
    """Delete a wrong upload for good, with its differences and its unsent marks. Readers see that one was removed."""
    meeting = document.meeting
    db.session.refresh(meeting, with_for_update=True)
    documents = list_minutes_documents(meeting)
    others = [other for other in documents if other is not document]
    later = [other for other in others if other.item_id == document.item_id and other.id > document.id]
    if not later:
        # The seal covers the latest version alone, so an earlier one can go even after the approval.
        check_unapproved(meeting.state, meeting.minutes_state)
        notes = get_notes(meeting.id)
        notes.marks = [mark for mark in notes.marks if mark.item_id != document.item_id]
        store_notes(meeting, notes)
    if not any(other.item_id == document.item_id for other in others):
        tie_to_document(meeting, document.item_id, [])

    # Its words are quoted in the emails that announced it and the version after it.
    for version in (document, *later[:1]):
        if version.revision is not None:
            erase_announcement(meeting, version.revision)
    if document.sent_at and meeting.minutes_state is MinutesState.CIRCULATED:
        what = _("The secretariat has removed the document that was sent on %(day)s.", day=day_here(document.sent_at))
        add_own_correction(actor, meeting, what, item_id=document.item_id, of_document=True)
    _erase(actor, document)

    if not others:
        # Circulated minutes whose document has gone wait for the right one. Others are typed minutes again.
        was_sent = any(correction.of_document for correction in list_corrections(meeting.id))
        meeting.has_document = was_sent and meeting.other_text is None
    db.session.flush()


def drop_documents(actor: Actor, meeting: Meeting) -> None:
    """Delete all documents of draft minutes, and what was entered beside them."""
    for document in list_minutes_documents(meeting):
        _erase(actor, document)
    store_notes(meeting, Notes())
    meeting.has_document = False
    db.session.flush()


def _erase(actor: Actor, document: MinutesDocument) -> None:
    stored = [document.file, *list_page_files(document)]
    before = {"item": document.item_id, "sha256": document.file.sha256}
    record(actor, "minutes.document_removed", "meeting", document.meeting_id, before=before)
    db.session.execute(delete(SearchDocument).filter_by(kind=SEARCHED_AS, source_id=document.id))
    index_pending()
    db.session.execute(delete(MinutesPage).filter_by(document_id=document.id))
    # A link to it must not lead to the next upload.
    retire_keys(db.metadata.tables[MinutesDocument.__tablename__], MinutesDocument.id == document.id)
    db.session.delete(document)
    db.session.flush()
    for file in stored:
        drop_file(file)
    content_erased.send()


def store_notes(meeting: Meeting, notes: Notes) -> None:
    if notes == Notes():
        db.session.execute(delete(MinutesNotes).filter_by(meeting_id=meeting.id))
    else:
        db.session.merge(MinutesNotes(meeting_id=meeting.id, content=notes.to_text()))
    db.session.flush()
