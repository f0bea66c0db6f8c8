"""Give effect to the facts that the secretary has entered beside her document, once she has said who may read it."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.meetings.actions.agenda import add_minuted_item, find_or_add_unlisted_item, note_outcome
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import add_attendee, give_duty
from govern.meetings.actions.corrections import answer_correction, correct_minute
from govern.meetings.actions.decided import DecidedDraft, add_decided, ask_to_confirm, close_item
from govern.meetings.actions.decided_corrections import follow_minutes
from govern.meetings.actions.document import send_documents, store_notes
from govern.meetings.actions.locks import lock_unapproved
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.revisions import send_corrections
from govern.meetings.actions.substitutes import record_substitutes
from govern.meetings.actions.task_reports import tick_off
from govern.meetings.models import AgendaItem, Attendance, Correction, Meeting
from govern.meetings.queries.attendance import list_attendance, list_minutes_recipients
from govern.meetings.queries.item_lines import list_item_lines
from govern.meetings.queries.meetings import get_item, list_items
from govern.meetings.queries.readers import get_minutes_readers
from govern.meetings.rules.document import read_closed_title
from govern.meetings.rules.lifecycle import CAME, Duty, MinutesState, Presence
from govern.meetings.rules.marks import Notes, ParagraphMark
from govern.meetings.rules.minutes import check_circulating
from govern.tasks.actions.tasks import replace_task
from govern.tasks.models import TaskDraft
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import Terms


@dataclass(frozen=True, slots=True)
class MarkedEntry:
    """A decision or task under the item ``item_id`` or, without one, under the item called ``heading``.

    A task may have neither.
    """

    mark: ParagraphMark
    item_id: int | None
    heading: str
    draft: DecidedDraft | tuple[Terms, TaskDraft]
    closes_item: bool = False
    replaced_task_id: int | None = None


@dataclass(frozen=True, slots=True)
class EnteredFacts:
    """``approved`` are earlier meetings whose minutes this one approved, and ``settled`` requests for corrections."""

    entries: Sequence[MarkedEntry]
    chair: Attendance | None
    guests: Sequence[tuple[str, str]]
    approved: Sequence[Meeting]
    settled: Sequence[Correction]
    done_task_ids: Sequence[int] = ()
    replaced: Mapping[Attendance, Attendance | None] = field(default_factory=dict)
    """For whom each substitute stood in."""


def send_minutes(actor: Actor, meeting: Meeting, facts: EnteredFacts) -> None:
    """Enter the facts, and circulate the documents, or send all corrections to them. It is all or nothing."""
    # The email about these minutes also says which earlier ones were approved.
    enter_facts(actor, meeting, facts, tells_of_approval=False)
    send_documents(actor, meeting)
    follow_minutes(actor, meeting)
    if meeting.minutes_state is MinutesState.DRAFT:
        circulate(actor, meeting, approved=[earlier for earlier in facts.approved if earlier.approved_at])
    # Whoever gets the corrections reads in the same email that their request was accepted.
    readers = list_minutes_recipients(meeting) if meeting.has_unsent_changes else []
    for correction in facts.settled:
        answer_correction(actor, correction, accepted=True, told=[reader.user_id for reader in readers])
    if meeting.has_unsent_changes:
        send_corrections(actor, meeting, settled=facts.settled)


def enter_facts(actor: Actor, meeting: Meeting, facts: EnteredFacts, *, tells_of_approval: bool = True) -> None:
    """Enter the facts and ask for the decisions to be confirmed. The documents stay unsent."""
    lock_unapproved(meeting)
    if meeting.minutes_state is MinutesState.DRAFT:
        _complete_attendance(actor, meeting, facts)
    record_substitutes(actor, meeting, facts.replaced)

    for task_id in facts.done_task_ids:
        tick_off(actor, meeting, get_task(task_id))

    # Items are closed first, so that every decision and task finds its item as it will stay.
    items = [find_marked_item(actor, meeting, entry) for entry in facts.entries]
    kept_from = get_minutes_readers(meeting, list_item_lines(actor, meeting.id)).kept_from
    for entry, item in zip(facts.entries, items, strict=True):
        with _naming(entry.mark.short_words or item.shown_title or _("Task")):
            _check_words_kept(entry.mark, kept_from.get(item.id, ()))
            _enter(actor, item, entry)

    for earlier in facts.approved:
        with _naming(earlier.shown_title):
            approve(actor, earlier, decided_in=meeting, tells_readers=tells_of_approval)
    store_notes(meeting, Notes())
    ask_to_confirm(meeting)


def _complete_attendance(actor: Actor, meeting: Meeting, facts: EnteredFacts) -> None:
    lines = list_attendance(meeting.id)
    check_circulating(meeting, clock.now(), [line.name for line in lines if line.presence is Presence.INVITED])
    if facts.chair is None and lines:
        raise InputError(_("Choose who chaired the meeting."))
    if facts.chair is not None:
        if facts.chair.presence not in CAME:
            raise InputError(_("Mark %(name)s as present, or choose a different chair.", name=facts.chair.name))
        give_duty(actor, facts.chair, Duty.CHAIR)
    add_guests(actor, meeting, facts.guests)


def add_guests(actor: Actor, meeting: Meeting, guests: Sequence[tuple[str, str]]) -> None:
    for name, organisation in guests:
        add_attendee(actor, meeting, name=name, organisation=organisation, presence=Presence.PRESENT)


def find_marked_item(actor: Actor, meeting: Meeting, entry: MarkedEntry) -> AgendaItem:
    if not (entry.item_id or entry.heading or isinstance(entry.draft, DecidedDraft)):
        # A list of actions at the end of minutes belongs to no item of the agenda.
        return find_or_add_unlisted_item(meeting)
    item = get_item(entry.item_id) if entry.item_id else find_or_add_item(actor, meeting, entry.heading)
    if entry.closes_item:
        close_item(actor, item, closed=True)
    note_outcome(actor, item, None)
    return item


def find_or_add_item(actor: Actor, meeting: Meeting, heading: str) -> AgendaItem:
    """Return the item with this title, which is added if the meeting has none."""
    title, is_closed = read_closed_title(heading)
    if not title:
        raise InputError(_("Choose the item, or type its title."))
    for item in list_items(meeting.id):
        if fold(item.shown_title) == fold(title):
            if is_closed:
                close_item(actor, item, closed=True)
            return item
    return add_minuted_item(actor, meeting, heading)


def _check_words_kept(mark: ParagraphMark, kept_from: Sequence[str]) -> None:
    if kept_from and mark.paragraphs and mark.item_id is None:
        raise RuleBrokenError(
            _(
                "This item is withheld from %(names)s, but its text is in the main document. "
                "Upload the document without that text, and enter the text separately under the item. "
                "Or remove the mark, and select “Add a decision”.",
                names=list(kept_from),
            )
        )


def _enter(actor: Actor, item: AgendaItem, entry: MarkedEntry) -> None:
    words = "\n".join(entry.mark.paragraphs)
    if isinstance(entry.draft, DecidedDraft):
        entered = add_decided(actor, item, entry.draft)
        entered.paragraphs = words
    else:
        terms, draft = entry.draft
        task = assign_task(actor, item, terms, paragraph=words, **draft)
        if entry.replaced_task_id:
            replace_task(actor, get_task(entry.replaced_task_id), task, meeting_at=item.meeting.starts_at)


@contextmanager
def _naming(subject: str) -> Iterator[None]:
    """Say in a refusal which of the many things on the page it is about."""
    try:
        yield
    except InputError as refused:
        raise InputError([f"“{subject}”: {fault}" for fault in refused.faults]) from refused
    except RuleBrokenError as refused:
        raise InputError(f"“{subject}”: {refused}") from refused


def leave_out_typed_text(actor: Actor, item: AgendaItem) -> None:
    """Empty the text that was typed under an item before the document came. It stays among the earlier versions."""
    if item.minutes_state is MinutesState.DRAFT:
        write_minute(actor, item, "")
    else:
        correct_minute(actor, item, "")
