"""The one form beside the secretary's document. It is built from her stored notes, so it survives leaving the page."""

from collections.abc import Mapping, Sequence

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.datastructures import MultiDict
from wtforms import SelectField, StringField, TextAreaField
from wtforms.validators import Length

from govern.kernel.errors import InputError, NotFoundError
from govern.meetings.actions.decided import DecidedDraft
from govern.meetings.actions.facts import EnteredFacts, MarkedEntry
from govern.meetings.forms.limits import LONGEST_NOTE, LONGEST_TITLE
from govern.meetings.forms.lists import read_names
from govern.meetings.forms.marks import MarkedDecisionForm, MarkedForm, MarkedTaskForm, MarkForms
from govern.meetings.forms.substitutes import SUBSTITUTE_PREFIX, make_substitute_forms
from govern.meetings.models import Attendance, Correction, Meeting, MinutesDocument
from govern.meetings.queries.approval import list_to_approve
from govern.meetings.queries.attendance import list_seats_of_lines, list_with_movements
from govern.meetings.queries.decided import pick_replaceable
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.queries.minutes import list_corrections
from govern.meetings.queries.next_agenda import meeting_day_text
from govern.meetings.rules.lifecycle import Duty, MinutesState, Presence
from govern.meetings.rules.marks import Notes, ParagraphMark, Typed
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import CheckboxList, LinkedRefusal, text_value

KEPT_FIELDS = ("chaired", "guests", "own_item", "approves", "settles", "done")
"""That everybody may read the document is not among them: it holds only for what the page showed."""


def keep_typed(notes: Notes, sent: MultiDict[str, str]) -> None:
    """Put what the page sent into the notes. A mark that the page did not show stays as it is."""
    notes.typed = {name: sent.getlist(name) for name in KEPT_FIELDS}
    by_prefix: dict[str, Typed] = {}
    for name, values in sent.lists():
        if name.startswith(SUBSTITUTE_PREFIX):
            notes.typed[name] = values
        by_prefix.setdefault(name.partition("-")[0], {})[name] = values
    for mark in notes.marks:
        mark.typed = by_prefix.get(mark.key, mark.typed)


def read_presences(lines: Sequence[Attendance], sent: MultiDict[str, str]) -> dict[int, Presence]:
    presences = {line.id: sent.get(f"attended{line.id}", type=Presence) for line in lines}
    return {line_id: presence for line_id, presence in presences.items() if presence is not None}


def place_marks(notes: Notes, latest: Mapping[int | None, MinutesDocument]) -> None:
    """Find each mark's paragraphs in today's documents. They may have moved, even into an item's own document."""
    for mark in notes.marks:
        own_first = sorted(latest.values(), key=lambda document: document.item_id != mark.item_id)
        mark.is_placed = False
        for document in own_first:
            index = mark.find_in(document.paragraphs)
            if index is not None:
                mark.item_id = document.item_id
                mark.index = index
                mark.is_placed = True
                break


class FactsForm(FlaskForm):
    chaired = SelectField(_l("Chaired by"), coerce=int, default=0, validate_choice=False)
    guests = TextAreaField(_l("Guests"), [Length(max=LONGEST_NOTE)])
    own_item = StringField(_l("Or enter the title of another item"), [Length(max=LONGEST_TITLE)])
    approves = CheckboxList(_l("Previous minutes approved at this meeting"), validate_choice=False)
    settles = CheckboxList(_l("This version includes the requested corrections"), validate_choice=False)
    done = CheckboxList(_l("Tick the tasks reported as done"), validate_choice=False)

    def __init__(self, meeting: Meeting, notes: Notes, item_lines: Sequence[ItemLine]) -> None:
        super().__init__(MultiDict[str, str](notes.typed))
        self.lines = list_with_movements(meeting.id)
        self.seats = list_seats_of_lines(meeting, self.lines)
        is_assembly = meeting.body_kind is BodyKind.ASSEMBLY
        self.substitutes = [] if is_assembly else make_substitute_forms(self.lines, self.seats, notes.typed)
        self.to_approve = list_to_approve(meeting)
        self.requests: list[Correction] = []
        if meeting.minutes_state is MinutesState.CIRCULATED:
            self.requests = [each for each in list_corrections(meeting.id) if each.of_document and not each.answered_at]
        self.mark_forms = MarkForms(meeting, [line.item for line in item_lines])
        replaceable = pick_replaceable([decided for line in item_lines for decided in line.decided])
        self.marked = [(mark, self.mark_forms.for_mark(mark, replaceable)) for mark in notes.marks]

        self.chaired.choices = [
            SelectChoice(0, _("Choose a person")),
            *(SelectChoice(line.id, line.name) for line in self.lines),
        ]
        self.chaired.data = self.chaired.data or self._propose_chair()
        self.approves.offer({str(each.id): f"{each.shown_title}, {meeting_day_text(each)}" for each in self.to_approve})
        self.to_complete = self.mark_forms.open_tasks
        self.done.offer({str(task.id): task.label for task in self.to_complete})
        self.settles.offer({str(each.id): f"{each.by}: {each.text}" for each in self.requests})

    def _propose_chair(self) -> int:
        chair_seats = {seat.id for seat, facts in self.seats.items() if facts.is_chair}
        chairs = [line for line in self.lines if line.duty is Duty.CHAIR]
        chairs += [line for line in self.lines if line.seat_id in chair_seats]
        return chairs[0].id if chairs else 0

    @property
    def replaced(self) -> dict[Attendance, Attendance | None]:
        return {form.line: form.chosen for form in self.substitutes}

    def to_election(self, key: str) -> MarkedEntry:
        """Return a marked decision that is an election, with no more than its item. Another form asks for the rest."""
        mark, form = next((each for each in self.marked if each[0].key == key), (None, None))
        if mark is None or not isinstance(form, MarkedDecisionForm):
            raise NotFoundError
        item_id = mark.item_id or form.item.data or None
        heading = text_value(form.heading)[:LONGEST_TITLE]
        if item_id not in {item.id for item in self.mark_forms.items} and (item_id or not heading):
            raise InputError([_link_to_mark(mark, _("Choose the item, or type its title."))])
        draft = DecidedDraft(StatedResult(StatedOutcome.ELECTED))
        return MarkedEntry(mark, item_id, heading, draft, closes_item=bool(form.confidential.data))

    def to_facts(self) -> EnteredFacts:
        """Return what was entered, or raise InputError with all that the marks still lack."""
        faults: list[str] = []
        for mark, form in self.marked:
            faults += [_link_to_mark(mark, fault) for fault in _list_faults(mark, form)]
        if title := text_value(self.own_item):
            faults.append(
                _(
                    "Select “Continue” below “%(title)s” to choose who must not see that item, or clear the field.",
                    title=title,
                )
            )
        if faults:
            raise InputError(faults)
        # Decisions come first, so that items which only tasks name are the last.
        in_order = sorted(self.marked, key=lambda each: (each[0].kind, each[0].item_id or 0, each[0].index))
        return EnteredFacts(
            entries=[_to_entry(mark, form) for mark, form in in_order],
            chair=next((line for line in self.lines if line.id == self.chaired.data), None),
            guests=read_names(text_value(self.guests)),
            approved=[each for each in self.to_approve if str(each.id) in (self.approves.data or ())],
            settled=[each for each in self.requests if str(each.id) in (self.settles.data or ())],
            replaced=self.replaced,
            done_task_ids=[task.id for task in self.to_complete if str(task.id) in (self.done.data or ())],
        )


def _link_to_mark(mark: ParagraphMark, fault: str) -> LinkedRefusal:
    refusal = LinkedRefusal(fault)
    refusal.href = f"#{mark.key}"
    refusal.label = mark.short_words or _("Edit")
    return refusal


def _list_faults(mark: ParagraphMark, form: MarkedForm) -> list[str]:
    form.validate()
    if isinstance(form, MarkedTaskForm):
        form.refuse_defaults()
    elif not (mark.item_id or form.item.data or text_value(form.heading)):
        form.heading.errors = [_("Choose the item, or type its title.")]
    faults = [str(error) for field in form for error in field.errors]
    if mark.paragraphs and not mark.is_placed:
        faults.append(
            _(
                "This paragraph has changed since you marked it. Remove the mark, then mark the new version of "
                "the paragraph."
            )
        )
    return faults


def _to_entry(mark: ParagraphMark, form: MarkedForm) -> MarkedEntry:
    item_id = mark.item_id or form.item.data or None
    heading = text_value(form.heading)
    if isinstance(form, MarkedDecisionForm):
        closes_item = bool(form.confidential.data)
        return MarkedEntry(mark, item_id, heading, form.to_draft(), closes_item)
    return MarkedEntry(mark, item_id, heading, (form.terms, form.draft), replaced_task_id=form.replaces.data or None)
