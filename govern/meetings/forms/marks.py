"""The fields below a paragraph that is marked as a decision or a task, and what its words propose for them."""

from collections.abc import Sequence
from dataclasses import asdict
from functools import cached_property
from textwrap import shorten

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.datastructures import MultiDict
from wtforms import BooleanField, HiddenField, SelectField, StringField
from wtforms.validators import Length, Optional

from govern.kernel.texts import fold
from govern.meetings.forms.decided import DecidedForm
from govern.meetings.forms.limits import LONGEST_NOTE, LONGEST_TITLE
from govern.meetings.models import AgendaItem, ItemDecision, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.bylaws import find_rule_for_title
from govern.meetings.queries.decided_checks import list_offered_rules
from govern.meetings.queries.matters import WaitingMatter, list_matters_of
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.open_tasks import list_tasks_of_body
from govern.meetings.rules.document import read_closed_title
from govern.meetings.rules.document_cues import decision_words, read_task, suggest_decision
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.marks import MarkKind, ParagraphMark, Typed
from govern.meetings.rules.minutes import without_number
from govern.tasks.forms import GivingForm, Offer, key_of, offer_in_meeting
from govern.tasks.rules import SECRETARIAT
from govern.texts.layout import Piece
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.queries.matters import MatterKey
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import text_value

LONGEST_PROPOSED_HEADING = 80
UNDECIDED = -1
"""Several open tasks have the title of a marked one, so the writer must say which it replaces."""


class ItemChoiceForm(FlaskForm):
    item = SelectField(_l("Agenda item"), [Optional()], coerce=int, default=0)
    heading = StringField(_l("Or enter the title of another item"), [Length(max=LONGEST_TITLE)])

    def offer_items(self, items: Sequence[AgendaItem]) -> None:
        choices = [SelectChoice(0, _("Choose"))]
        for item in items:
            note = f" ({_('Confidential')})" if item.confidential else ""
            choices.append(SelectChoice(item.id, f"{item.number_label}{item.shown_title}{note}"))
        self.item.choices = choices


class MarkedDecisionForm(DecidedForm, ItemChoiceForm):
    """The fields of a marked decision."""


class MarkedTaskForm(GivingForm, ItemChoiceForm):
    """``unread_date`` is what the document gives as the date, where that names no certain day."""

    # A task that has been finished since it was chosen is no longer offered, and stays as it is.
    replaces = SelectField(_l("Does this task replace an open task?"), coerce=int, default=0, validate_choice=False)
    unread_date = HiddenField()
    undated = BooleanField(_l("Due by the next meeting (no fixed date)"))

    def refuse_defaults(self) -> None:
        """Ask for what is missing. Beside her document, a default would state something that she never wrote."""
        if not (self.named or text_value(self.outsider)) and self.owner.data == key_of(SECRETARIAT):
            self.people.errors = [_("Choose who will do the task.")]
        if self.replaces.data == UNDECIDED:
            self.replaces.errors = [_("Choose which open task this one replaces, or choose “No”.")]
        if self.unread_date.data and not (self.due_on.data or self.due_on.errors or self.undated.data):
            self.due_on.errors = [_("The document says “%(words)s”. Enter that date.", words=self.unread_date.data)]


MarkedForm = MarkedDecisionForm | MarkedTaskForm


class MarkForms:
    """Makes the forms of one meeting's marks, and reads the lists that they share only once."""

    def __init__(self, meeting: Meeting, items: Sequence[AgendaItem]) -> None:
        self.meeting = meeting
        self.items = items
        self.listed_tasks = list_tasks_of_body(meeting)
        self.open_tasks = [task for task in self.listed_tasks if task.is_open]

    @cached_property
    def rules(self) -> list[RuleProfile]:
        return list_offered_rules(self.meeting)

    @cached_property
    def _matters(self) -> dict[MatterKey, WaitingMatter]:
        return {matter.key: matter for matter in list_matters_of(self.meeting)}

    @property
    def offers_application(self) -> bool:
        return any(matter.is_application for matter in self._matters.values())

    @cached_property
    def _owners(self) -> Offer:
        return offer_in_meeting(self.meeting.body_id, self.meeting.body.name)

    def for_mark(self, mark: ParagraphMark, replaceable: dict[str, ItemDecision]) -> MarkedForm:
        typed: MultiDict[str, str] = MultiDict(mark.typed)
        if mark.kind == MarkKind.DECISION:
            form = self.for_decision(mark.key, typed)
            form.offer_replaceable(replaceable, is_new=True)
            return form
        return self.for_task(mark.key, typed)

    def for_decision(self, prefix: str, typed: MultiDict[str, str]) -> MarkedDecisionForm:
        form = MarkedDecisionForm(typed, prefix=prefix)
        form.offer_items(self.items)
        form.rule.choices = [SelectChoice(rule.id, rule.shown_name) for rule in self.rules]
        title = next((item.title for item in self.items if item.id == form.item.data), form.heading.data or "")
        if not form.rule.data and (meant := find_rule_for_title(title, self.rules)):
            form.rule.data = meant.id
        form.offer_matters({key: matter.title for key, matter in self._matters.items()})
        if form.chosen_matter and not form.item.data:
            # A vote that is on the agenda has its item.
            form.item.data = self._matters[form.chosen_matter].item_id or 0
        return form

    def for_task(self, prefix: str, typed: MultiDict[str, str]) -> MarkedTaskForm:
        form = MarkedTaskForm(typed, prefix=prefix)
        form.offer_items(self.items)
        form.fill(self._owners)
        choices = [SelectChoice(0, _("No"))]
        choices += [SelectChoice(task.id, task.label) for task in self.open_tasks]
        if form.replaces.data == UNDECIDED:
            choices.insert(0, SelectChoice(UNDECIDED, _("Choose")))
        elif all(task.id != form.replaces.data for task in self.open_tasks):
            form.replaces.data = 0
        form.replaces.choices = choices
        return form

    def propose(self, mark: ParagraphMark, piece: Piece, following: Sequence[str]) -> Typed:
        """Return the fields of a new mark, filled with what its paragraph plainly states."""
        if mark.kind == MarkKind.DECISION:
            text, outcome, figures = suggest_decision(decision_words(piece))
            values = {"matter": [""], "text": [text], "outcome": [outcome.value] if outcome else []}
            if figures:
                values |= {name: [str(count)] for name, count in asdict(figures).items()}
            _title, is_closed = read_closed_title(piece.heading)
            values["confidential"] = ["y"] if is_closed else []
            fallback = text
        else:
            values = self._propose_task(piece, following)
            fallback = ""
        # A called meeting has its agenda to choose from, where a proposed title would add an item without notice.
        if self.meeting.recorded:
            # A PDF does not say reliably which of its lines are headings.
            heading = "" if piece.page else piece.heading
            heading = _propose_heading(heading or fallback)
            if mark.kind == MarkKind.DECISION or self._suits_task(heading):
                values["heading"] = [heading]
        return {f"{mark.key}-{name}": value for name, value in values.items()}

    def _suits_task(self, heading: str) -> bool:
        """Return whether a task's heading should be its item. A new one would be a correction to circulated minutes."""
        title, is_closed = read_closed_title(heading)
        titles = {fold(item.shown_title) for item in self.items}
        return is_closed or fold(title) in titles or self.meeting.minutes_state is MinutesState.DRAFT

    def _propose_task(self, piece: Piece, following: Sequence[str]) -> Typed:
        listed = {line.user_id for line in list_attendance(self.meeting.id)}
        names = {
            person.id: person.name
            for person in self._owners.people
            if person.id in listed or SECRETARIAT in person.owners
        }
        words, user_ids, due_on, owner, when = read_task(piece, names, day_of_meeting(self.meeting), following)
        title = shorten(words, LONGEST_TITLE, placeholder=" …")
        return {
            "title": [title],
            "replaces": [str(self._propose_replaced(title))],
            "detail": ["" if title == words else shorten(words, LONGEST_NOTE, placeholder=" …")],
            "owner": [key_of(SECRETARIAT)],
            "people": [str(user_id) for user_id in user_ids],
            "outsider": ["" if user_ids else owner[:LONGEST_TITLE]],
            "unread_date": [when if due_on is None and any(map(str.isdecimal, when)) else ""],
            "due_on": [due_on.isoformat() if due_on else ""],
        }

    def _propose_replaced(self, title: str) -> int:
        namesakes = [task.id for task in self.open_tasks if fold(task.title) == fold(title)]
        if len(namesakes) > 1:
            return UNDECIDED
        return namesakes[0] if namesakes else 0


def _propose_heading(words: str) -> str:
    heading = without_number(words).rstrip(".:")
    _title, is_closed = read_closed_title(heading)
    # Shortening must not cut off its "(closed)".
    return heading if is_closed else shorten(heading, LONGEST_PROPOSED_HEADING, placeholder=" …")
