"""Shape of what is sent about meetings, agendas and minutes."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import MultipleFileField
from werkzeug.datastructures import MultiDict
from wtforms import (
    BooleanField,
    DateField,
    HiddenField,
    IntegerField,
    RadioField,
    SelectField,
    StringField,
    TextAreaField,
    TimeField,
)
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange, Optional, ValidationError

from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.meetings.models import Attendance
from govern.meetings.queries.lists import MeetingFilter, View
from govern.meetings.rules.lifecycle import PRESENCES, ItemKind, Mode, Presence
from govern.meetings.rules.minutes import ListChange, text_mark
from govern.services.cluster.forms import DayToCome
from govern.voting.elections.forms import count_field
from govern.voting.votes.forms import RecusingForm
from govern.voting.votes.queries.room import Voice
from govern.voting.votes.rules.lifecycle import Choice
from govern.voting.votes.rules.room import Numbers
from govern.web.forms import EditForm, Required, text_value
from govern.web.paging import read_cursor
from govern.web.years import asked_year

# --- Who is there, and what is minuted.

LONGEST_TITLE = 200
LONGEST_TEXT = 100_000
LONGEST_NOTE = 2000


class NameForm(EditForm):
    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST_TITLE)])
    organisation = StringField(_l("Organisation"), validators=[Length(max=LONGEST_TITLE)])


class GuestForm(FlaskForm):
    """Somebody who was not invited; a member chosen stands for its name."""

    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST_TITLE)])
    member = SelectField(_l("Member"), coerce=int, default=0)
    organisation = StringField(_l("Other organisation"), validators=[Length(max=LONGEST_TITLE)])
    presence = SelectField(
        _l("Attendance"),
        choices=[SelectChoice(p.value, text) for p, text in PRESENCES.items() if p is not Presence.INVITED],
    )

    def offer(self, members: Sequence[tuple[int, str]]) -> None:
        self.names: dict[int, str] = dict(members)
        self.member.choices = [SelectChoice(0, _l("No member")), *(SelectChoice(key, name) for key, name in members)]

    @property
    def values(self) -> dict[str, Any]:
        member_id = self.member.data or None
        return {
            "name": self.name.data or "",
            "organisation": self.names[member_id] if member_id else self.organisation.data or "",
            "presence": Presence(self.presence.data),
            "member_id": member_id,
        }


class MinuteForm(FlaskForm):
    """What was said and agreed under one item.

    ``seen``: mark of the text that the page was opened with. Where somebody else has written since, ``join`` puts both
    texts together and ``over``, the mark of the other text, lets one's own stand alone. ``differs``: that other text.
    """

    minute = TextAreaField(_l("Minutes"), validators=[Length(max=LONGEST_TEXT)])
    seen = HiddenField()
    join = HiddenField()
    over = HiddenField()
    differs: str | None = None
    mark = staticmethod(text_mark)


# --- Corrections to the minutes.

YES = "yes"
NO = "no"


class CorrectionForm(FlaskForm):
    """What should be corrected, and where; item 0 is the attendance."""

    item = SelectField(_l("Which part"), coerce=int)
    text = TextAreaField(
        _l("What should be corrected"),
        validators=[Required(), Length(max=LONGEST_NOTE)],
    )

    def offer(self, items: Sequence[tuple[int, str]]) -> None:
        self.item.choices = [*(SelectChoice(key, title) for key, title in items), SelectChoice(0, _l("Attendance"))]


class AddendumForm(FlaskForm):
    """What is added, and to which item; 0 is the minutes as a whole."""

    item = SelectField(_l("Which part"), [Optional()], coerce=int, default=0)
    text = TextAreaField(
        _l("What is to be added"),
        validators=[Required(), Length(max=LONGEST_NOTE)],
    )

    def offer(self, items: Sequence[tuple[int, str]]) -> None:
        whole = SelectChoice(0, _l("The minutes as a whole"))
        self.item.choices = [whole, *(SelectChoice(key, title) for key, title in items)]


MISSING = 0
OFF = "off"


class AnswerForm(FlaskForm):
    """The answer to a correction; nothing is chosen beforehand.

    ``written_on``: mark of the text that the new one was written on.
    """

    accepted = RadioField(
        _l("Your answer"),
        choices=[SelectChoice(YES, _l("Accept")), SelectChoice(NO, _l("Refuse"))],
        validators=[InputRequired(_l("Choose “Accept” or “Refuse”."))],
    )
    new_text = TextAreaField(_l("The item as corrected"), validators=[Length(max=LONGEST_TEXT)])
    written_on = HiddenField()
    answer = TextAreaField(_l("Answer to the person who asked"), validators=[Length(max=LONGEST_NOTE)])


class ListAnswerForm(AnswerForm):
    """The answer to a correction of the attendance, with what changes on the list; what is left empty stays."""

    person = SelectField(_l("Person on the list"), coerce=int, default=-1)
    name = StringField(_l("Correct name"), validators=[Length(max=LONGEST_TITLE)])
    organisation = StringField(_l("Correct organisation"), validators=[Length(max=LONGEST_TITLE)])
    presence = SelectField(
        _l("Correct attendance"),
        default="",
        choices=[
            SelectChoice("", _l("As it stands")),
            *(SelectChoice(p.value, text) for p, text in PRESENCES.items() if p is not Presence.INVITED),
            SelectChoice(OFF, _l("Was not there and not invited: remove from the list")),
        ],
    )

    def offer(self, lines: Sequence[Attendance]) -> None:
        self.person.choices = [
            SelectChoice(-1, _l("Choose a person")),
            SelectChoice(MISSING, _l("Somebody who is missing from the list")),
            *(SelectChoice(line.id, f"{line.name}, {line.organisation}".strip(", ")) for line in lines),
        ]

    @property
    def change(self) -> ListChange | None:
        """What changes on the list, None while nobody is chosen."""
        if self.person.data == -1:
            return None
        off = self.presence.data == OFF
        presence = Presence(self.presence.data) if self.presence.data and not off else None
        return ListChange(self.person.data or None, text_value(self.name), text_value(self.organisation), presence, off)


# --- What the list's address asks for.


def meeting_filter(args: "MultiDict[str, str]") -> MeetingFilter:
    """What the list's address asks for; unknown values fall back to the coming meetings."""
    view, before = args.get("view", View.COMING.value), read_cursor("before", datetime.fromisoformat)
    return MeetingFilter(
        view=View(view) if view in {item.value for item in View} else View.COMING,
        q=args.get("q", "").strip(),
        before=before if before and before[0].tzinfo else None,
        year=asked_year(),
    )


# --- Planning and calling a meeting.

LONGEST_ITEM = 600
"""Minutes of the clock planned for one item."""
NIGHT = timedelta(hours=12)
"""An end before the start is that of the next day, if so near; otherwise 4:00 was typed where 16:00 was meant."""
MODES = {
    Mode.IN_PERSON: _l("In person"),
    Mode.ONLINE: _l("Online"),
    Mode.HYBRID: _l("In person and online"),
}
KINDS = {
    ItemKind.DECISION: _l("Decision"),
    ItemKind.DISCUSSION: _l("Discussion"),
    ItemKind.INFORMATION: _l("Information"),
}


class BodyForm(FlaskForm):
    body: SelectField

    def offer(self, bodies: Sequence[tuple[int, str]]) -> None:
        self.body.choices = [SelectChoice(key, name) for key, name in bodies]


class TimeForm(BodyForm):
    """When and where a body meets; times are local to the cluster. A meeting may end after midnight."""

    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    place = StringField(_l("Place"), validators=[Length(max=LONGEST_TITLE)])

    def period(self, zone: str) -> tuple[datetime, datetime]:
        """Start and end as instants (the form was validated)."""
        form: Any = self
        start, end = (clock.at_local(form.day.data, each.data, zone) for each in (form.starts, form.ends))
        after_midnight = clock.at_local(form.day.data + timedelta(days=1), form.ends.data, zone)
        return start, after_midnight if end < start and after_midnight - start < NIGHT else end


class MeetingForm(TimeForm, EditForm):
    body = SelectField(_l("Who meets"), coerce=int)
    day = DayToCome(_l("Day"), validators=[Required()], may_pass=True)
    starts = TimeField(_l("Starts at"), validators=[Required()])
    ends = TimeField(_l("Ends at"), validators=[Required()])
    mode = SelectField(_l("How people take part"), choices=[SelectChoice(m.value, text) for m, text in MODES.items()])
    dial_in = StringField(_l("Link and password of the video call"), validators=[Length(max=LONGEST_NOTE)])
    short_notice = TextAreaField(_l("Why the notice is shorter"), validators=[Length(max=LONGEST_NOTE)])
    agenda = TextAreaField(_l("Agenda"), validators=[Length(max=LONGEST_TEXT)])
    seen = HiddenField()
    after = HiddenField()

    mark_name = "seen_plan"  # ``seen`` is the mark of the agenda, which ``write_agenda`` checks


class ItemForm(EditForm):
    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    purpose = TextAreaField(_l("Purpose"), validators=[Length(max=LONGEST_NOTE)])
    kind = RadioField(
        _l("Kind"),
        choices=[SelectChoice(kind.value, text) for kind, text in KINDS.items()],
        validators=[InputRequired(_l("Choose decision, discussion or information."))],
    )
    minutes_planned = IntegerField(
        _l("Duration in minutes"),
        default=15,
        validators=[NumberRange(min=1, max=LONGEST_ITEM, message=_l("Enter 1 to 600 minutes."))],
    )
    confidential = BooleanField(_l("Closed to others"))

    @property
    def values(self) -> dict[str, Any]:
        return {
            "title": self.title.data or "",
            "purpose": self.purpose.data or "",
            "kind": ItemKind(self.kind.data),
            "minutes_planned": self.minutes_planned.data or 0,
            "confidential": self.confidential.data,
        }


class RecordForm(TimeForm):
    body = SelectField(_l("Who met"), coerce=int)
    day = DateField(_l("Day"), validators=[Required()])
    starts = TimeField(_l("Began at"), validators=[Required()])
    ends = TimeField(_l("Ended at"), validators=[Required()])
    people = TextAreaField(_l("Who came"), validators=[Length(max=LONGEST_TEXT)])
    text = TextAreaField(_l("Minutes"), validators=[Length(max=LONGEST_TEXT)])
    files = MultipleFileField(_l("Files"))
    approved = BooleanField(_l("They were approved at the time"))

    def names(self) -> list[tuple[str, str]]:
        """(name, organisation) of everybody who came."""
        lines = [line.partition(",") for line in (self.people.data or "").splitlines() if line.strip(" ,")]
        return [(name.strip(), organisation.strip()) for name, _comma, organisation in lines]


class LateItemForm(ItemForm):
    agreed_by = StringField(_l("Who agreed to add it"), validators=[Length(max=LONGEST_TITLE)])


class ProposalForm(BodyForm):
    body = SelectField(_l("For whom"), coerce=int)
    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    purpose = TextAreaField(_l("Purpose"), validators=[Required(), Length(max=LONGEST_NOTE)])
    demands = BooleanField(_l("We demand that an assembly is called for it"))


class ProxyForm(FlaskForm):
    """Who votes for a member in a meeting; ``paper`` is for the secretariat."""

    member = SelectField(_l("Member"), coerce=int, validators=[NumberRange(1, message=_l("Choose a member."))])
    holder = SelectField(_l("Who votes for it"), coerce=int, validators=[NumberRange(1, message=_l("Choose a person"))])
    paper = StringField(_l("Document"))

    def offer(self, members: Sequence[tuple[int, str]], holders: Sequence[tuple[int, str]]) -> None:
        """Fill the lists; nobody is chosen beforehand."""
        self.member.choices = [SelectChoice(0, _l("Choose a member.")), *(SelectChoice(*each) for each in members)]
        self.holder.choices = [SelectChoice(0, _l("Choose a person")), *(SelectChoice(*each) for each in holders)]


class VoteForm(FlaskForm):
    vote = SelectField(_l("Vote"), coerce=int, default=0)

    def offer(self, votes: Sequence[tuple[int, str]]) -> None:
        self.vote.choices = [SelectChoice(0, _l("Choose a vote")), *(SelectChoice(key, title) for key, title in votes)]

    def validate_vote(self, field: SelectField) -> None:
        if not field.data:
            raise ValidationError(_l("Choose the vote on this item."))


class CallForm(FlaskForm):
    """The call; the reason is needed for a short notice (a by-law)."""

    short_notice = TextAreaField(_l("Why the notice is shorter"), validators=[Length(max=LONGEST_NOTE)])


class ReasonForm(FlaskForm):
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST_NOTE)])


# --- What is put to the vote in a meeting, and the hands that are raised.

NO_HAND = "none"
HAND = "hand"


class OpeningForm(RecusingForm):
    """What is said when a vote opens in the room. ``release``: for words that wait; ``miscount``: for a repeat."""

    release = StringField(_l("Why competitors may vote on this"), validators=[Length(max=LONGEST_NOTE)])
    miscount = StringField(_l("Why the count is repeated"), validators=[Length(max=LONGEST_NOTE)])


class MotionForm(OpeningForm):
    """The words that are decided about, and the rule. ``doubted``: the rule of which the page has asked."""

    doubted = HiddenField()
    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("What is decided"), validators=[Required(), Length(max=LONGEST_TEXT)])
    rule = SelectField(_l("Rule"), coerce=int)
    confidential = BooleanField(_l("Closed to others"))

    def offer(self, rules: Sequence[tuple[int, str]]) -> None:
        self.rule.choices = [SelectChoice(key, name) for key, name in rules]


class HandsForm(FlaskForm):
    """An answer for each who can raise a hand; ``hands_form`` adds them."""

    def hand_of(self, voice: Voice) -> Any:
        """The field of one elector, None where no hand can be raised for it."""
        return self._fields.get(f"{HAND}{voice.elector.id}")

    def _raised(self) -> list[Any]:
        return [field for field in self if field.short_name.startswith(HAND)]

    @property
    def hands(self) -> dict[int, Choice | None]:
        """What was marked, by key of the voter."""
        marked = {int(field.short_name.removeprefix(HAND)): field.data for field in self._raised()}
        return {key: Choice(choice) if choice in set(Choice) else None for key, choice in marked.items()}

    def mark_others(self) -> None:
        """Everybody without an answer is for it."""
        for field in self._raised():
            field.data = field.data or Choice.YES.value

    def validate(self, extra_validators: Mapping[str, Sequence[Any]] | None = None) -> bool:
        """Whether everybody has an answer: nobody votes by what the list proposes."""
        unmarked = [field.label.text for field in self._raised() if not field.raw_data]
        if unmarked:
            self.form_errors.append(
                _("No answer yet: %(names)s. Choose one for each, or press “Everybody else: For”.", names=unmarked)
            )
            return False
        return bool(super().validate(extra_validators))


def hands_form(voices: Sequence[Voice], *, phones: bool) -> HandsForm:
    """The list of those in the room. ``phones``: they vote there, so nobody raises a hand until marked otherwise."""
    choices = [
        SelectChoice(Choice.YES.value, _l("For")),
        SelectChoice(Choice.NO.value, _l("Against")),
        SelectChoice(Choice.ABSTAIN.value, _l("Abstains")),
        SelectChoice(NO_HAND, _l("No vote")),
    ]
    first = NO_HAND if phones else None
    fields = {
        f"{HAND}{voice.elector.id}": RadioField(voice.elector.label, choices=choices, default=first)
        for voice in voices
        if voice.can_raise
    }
    made: HandsForm = type("HandsInRoomForm", (HandsForm,), fields)()
    return made


class NumbersForm(FlaskForm):
    yes = count_field(_l("For"))
    no = count_field(_l("Against"))
    abstain = count_field(_l("Abstain"))

    @property
    def numbers(self) -> Numbers:
        return Numbers(self.yes.data or 0, self.no.data or 0, self.abstain.data or 0)
