"""Take the secretary's own document into the minutes of a meeting. Nothing changes until she has seen the preview."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from textwrap import shorten

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable
from govern.meetings.actions.agenda import add_item, is_spare_item, note_outcome, remove_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.attendance import give_duty, record_attendance
from govern.meetings.actions.decided import DecidedDraft, add_decided, ask_to_confirm, close_item
from govern.meetings.actions.locks import lock_minutable
from govern.meetings.actions.minutes import forget_upload, write_minute
from govern.meetings.actions.recording import list_body_for_ticks
from govern.meetings.models import ActionItem, AgendaItem, Attendance, ItemDecision, Meeting, MinutesUpload
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.item_lines import agreed_by_item
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.document import (
    LONGEST_DOCUMENT,
    LONGEST_HEADING,
    MINUTES_FILE,
    Look,
    MinutesParagraph,
    MinutesSection,
    join_paragraphs,
    lay_out,
)
from govern.meetings.rules.document_cues import has_label, suggest_decision, suggest_task
from govern.meetings.rules.lifecycle import CAME, Duty, ItemKind, MinutesState, Presence
from govern.meetings.rules.minutes import check_unapproved
from govern.services.attachments.actions import Upload, add_papers, take_away
from govern.services.attachments.queries import find_place, get_paper, papers_of
from govern.services.audit.actions import record
from govern.services.cluster.queries import country_here, in_cluster_language, today_here
from govern.tasks.models import TaskDraft
from govern.tasks.rules import Terms
from govern.texts.asides import Why
from govern.texts.files import read_file

NO_ITEM = "none"
NEW_ITEM = "new"
AS_ABOVE = "above"


@dataclass(frozen=True, slots=True)
class DocumentChoices:
    """What was chosen in the preview. Sections and paragraphs go by their index."""

    places: Mapping[int, str]
    """The id of an item, or one of the three words above."""
    decisions: Mapping[int, DecidedDraft]
    closed: Collection[int]
    """The decisions whose items are to be closed to others."""
    tasks: Mapping[int, tuple[Terms, TaskDraft]]
    attendance: Mapping[int, Presence]
    chair: Attendance | None


def read_document(file: Upload | None, pasted: str) -> MinutesUpload:
    """Read a file, or else pasted text. This is slow, so it comes before the write lock."""
    if file is not None and pasted.strip():
        raise InputError(_("Choose a file or paste the minutes, but not both."))
    if file is None:
        upload = MinutesUpload(text=_tidy(pasted))
    else:
        brought = read_file(file.content, LONGEST_DOCUMENT, country_here())
        file.checked()
        left_out = [aside for aside in brought.asides if aside.why not in {Why.INSERTED, Why.HYPHEN}]
        asides = "\n".join(aside.words for aside in left_out if aside.words)
        upload = MinutesUpload(
            text=_tidy(brought.text), asides=asides[:LONGEST_DOCUMENT], file_name=file.name, content=file.content
        )
    return upload


def _tidy(text: str) -> str:
    """Return the text with plain line ends; InputError if it is empty, or too long to lay out."""
    text = "\n".join(printable(text).splitlines()).strip()
    if not text:
        raise InputError(_("Paste the minutes or choose a file."))
    lay_out(text, [])
    return text


def hold_for_preview(meeting: Meeting, upload: MinutesUpload) -> None:
    lock_minutable(meeting)
    forget_upload(meeting)
    if meeting.recorded and meeting.other_text is None:
        list_body_for_ticks(meeting)
    upload.meeting_id = meeting.id
    db.session.add(upload)
    db.session.flush()


def edit_upload(upload: MinutesUpload, text: str) -> None:
    upload.text = _tidy(text)
    db.session.flush()


def take_in(
    actor: Actor, meeting: Meeting, upload: MinutesUpload, sections: Sequence[MinutesSection], choices: DocumentChoices
) -> None:
    """Write text, attendance, decisions and tasks into the minutes, all or nothing."""
    lock_minutable(meeting)
    record_attendance(actor, meeting, choices.attendance)
    if choices.chair is not None:
        if choices.chair.presence not in CAME:
            raise InputError(_("Tick %(name)s as present, or choose who chaired instead.", name=choices.chair.name))
        give_duty(actor, choices.chair, Duty.CHAIR)

    placed = _place(actor, meeting, sections, choices.places)
    for item, paragraphs in placed.items():
        for paragraph in paragraphs:
            entry = _apply_mark(actor, item, paragraph, choices)
            if entry is not None and _is_taken_whole(paragraph, paragraphs, entry):
                entry.source = paragraph.words
    is_replacement = meeting.other_text is not None
    for item in list_items(meeting.id):
        if item in placed:
            note_outcome(actor, item, None)
            _write_item(actor, item, placed[item])
        elif is_replacement:
            _write_item(actor, item, [])
            if is_spare_item(item):
                remove_item(actor, item)
    write_other_text(actor, meeting, join_paragraphs(placed.get(None, [])))
    _keep_original(actor, meeting, upload)
    forget_upload(meeting)
    ask_to_confirm(meeting)


def _place(
    actor: Actor, meeting: Meeting, sections: Sequence[MinutesSection], places: Mapping[int, str]
) -> dict[AgendaItem | None, list[MinutesParagraph]]:
    """Return the paragraphs of each item, and under None those that belong to no item."""
    items = {str(item.id): item for item in list_items(meeting.id)}
    placed: dict[AgendaItem | None, list[MinutesParagraph]] = {}
    item = None
    for section in sections:
        place = places[section.index]
        if place == NEW_ITEM:
            item = add_minuted_item(actor, meeting, title_of_section(meeting, section))
        elif place != AS_ABOVE:
            item = items.get(place)
        placed.setdefault(item, []).extend(section.list_under(item.shown_title if item else ""))
    return placed


def title_of_section(meeting: Meeting, section: MinutesSection) -> str:
    if section.is_opening:
        return in_cluster_language(_("Opening of the meeting"))
    if section.heading is None or not section.heading.title:
        return meeting.shown_title
    return shorten(section.heading.title, LONGEST_HEADING, placeholder=" …")


def add_minuted_item(actor: Actor, meeting: Meeting, title: str) -> AgendaItem:
    item = add_item(actor, meeting, title=title, kind=ItemKind.DISCUSSION, agreed_by=meeting.body.name)
    if meeting.recorded:
        # Govern knows no notice from which it could have been missing.
        item.agreed_by = ""
    return item


def _write_item(actor: Actor, item: AgendaItem, paragraphs: Sequence[MinutesParagraph]) -> None:
    """Write the text, without what has become a decision or task: two copies could drift apart."""
    entries: list[ItemDecision | ActionItem] = [*list_decided(item.meeting_id, ItemDecision.item_id == item.id)]
    entries += agreed_by_item([item.id]).get(item.id, [])
    taken: set[int] = set()
    for entry in entries:
        same = [each.index for each in paragraphs if each.words == entry.source and each.index not in taken]
        taken.update(same[:1])
        if not same:
            # It comes from a document that is being replaced.
            entry.source = None
    write_minute(actor, item, join_paragraphs(paragraphs, without=taken))


def _is_taken_whole(
    paragraph: MinutesParagraph, others: Sequence[MinutesParagraph], entry: ItemDecision | ActionItem
) -> bool:
    """Return whether the entry says all that the paragraph says, and the text can do without it."""
    depths = {other.rank.depth for other in others if other.rank.look is not Look.HEADING}
    # In a nested list or a running account, its place is part of its meaning.
    if len(depths) != 1 or not has_label(paragraph.words):
        return False
    if isinstance(entry, ActionItem):
        return entry.title.split() == suggest_task(paragraph.words).split()
    return entry.text.split() == suggest_decision(paragraph.words).text.split()


def _apply_mark(
    actor: Actor, item: AgendaItem | None, paragraph: MinutesParagraph, choices: DocumentChoices
) -> ItemDecision | ActionItem | None:
    index = paragraph.index
    if index not in choices.decisions and index not in choices.tasks:
        return None
    where = f"“{shorten(paragraph.title, 60, placeholder=' …')}”"
    if item is None:
        raise InputError(_("%(where)s: choose the item that this belongs to.", where=where))
    try:
        if index in choices.closed:
            close_item(actor, item, closed=True)
        if index in choices.decisions:
            return add_decided(actor, item, choices.decisions[index])
        terms, draft = choices.tasks[index]
        task = assign_task(actor, item, terms, **draft)
        return db.session.scalar(select(ActionItem).filter_by(task_id=task.id))
    except InputError as refused:
        raise InputError([f"{where}: {fault}" for fault in refused.faults]) from refused
    except RuleBrokenError as refused:
        raise InputError([f"{where}: {refused}"]) from refused


def _keep_original(actor: Actor, meeting: Meeting, upload: MinutesUpload) -> None:
    """Attach the document. An earlier one goes for good, because it may have been the wrong file."""
    for earlier in papers_of(MINUTES_FILE, meeting.id):
        take_away(actor, get_paper(earlier.id), reason=in_cluster_language(_("Another document was uploaded.")))
    if upload.content is None:
        file = Upload(f"{in_cluster_language(_('Minutes'))}.txt", upload.text.encode())
    else:
        file = Upload(upload.file_name, upload.content)
    add_papers(actor, find_place(MINUTES_FILE, meeting.id), [file])


def write_other_text(actor: Actor, meeting: Meeting, text: str) -> None:
    """Store the text that belongs to no item. A change to circulated minutes is dated in the text itself."""
    db.session.refresh(meeting, with_for_update=True)
    check_unapproved(meeting.state, meeting.minutes_state)
    before = meeting.other_text
    text = text.replace("\r\n", "\n").strip()
    if text == before:
        return
    if meeting.minutes_state is MinutesState.CIRCULATED:
        text += "\n\n" + in_cluster_language(_("This text was corrected on %(day)s.", day=today_here()))
    meeting.other_text = text
    db.session.flush()
    record(actor, "minute.written", "meeting", meeting.id, before={"minute": before}, after={"minute": text})
