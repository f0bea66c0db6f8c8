"""Planning and calling a meeting."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import MultipleFileField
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
from wtforms.validators import InputRequired, Length, NumberRange, ValidationError

from govern.cluster.forms import DayToCome
from govern.kernel import clock
from govern.meetings.forms.room import LONGEST_NOTE, LONGEST_TEXT, LONGEST_TITLE
from govern.meetings.rules import ItemKind, Mode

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
    """Something about one of the bodies."""

    body: SelectField

    def offer(self, bodies: Sequence[tuple[int, str]]) -> None:
        """Fill the list of bodies."""
        self.body.choices = [SelectChoice(key, name) for key, name in bodies]


class TimeForm(BodyForm):
    """When and where a body meets; times are local to the cluster. A meeting may end after midnight."""

    title = StringField(
        _l("Title"), validators=[InputRequired(_l("Give the meeting a title.")), Length(max=LONGEST_TITLE)]
    )
    place = StringField(_l("Place or link"), validators=[Length(max=LONGEST_TITLE)])

    def period(self, zone: str) -> tuple[datetime, datetime]:
        """Start and end as instants (the form was validated)."""
        form: Any = self
        start, end = (clock.at_local(form.day.data, each.data, zone) for each in (form.starts, form.ends))
        after_midnight = clock.at_local(form.day.data + timedelta(days=1), form.ends.data, zone)
        return start, after_midnight if end < start and after_midnight - start < NIGHT else end


class MeetingForm(TimeForm):
    """A meeting to plan, with its agenda."""

    body = SelectField(_l("Who meets"), coerce=int)
    day = DayToCome(_l("Day"), validators=[InputRequired(_l("Choose the day."))], may_pass=True)
    starts = TimeField(_l("Starts at"), validators=[InputRequired(_l("Say when it starts."))])
    ends = TimeField(_l("Ends at"), validators=[InputRequired(_l("Say when it ends."))])
    mode = SelectField(_l("How people take part"), choices=[SelectChoice(m.value, text) for m, text in MODES.items()])
    short_notice = TextAreaField(_l("Why the notice is shorter"), validators=[Length(max=LONGEST_NOTE)])
    agenda = TextAreaField(_l("Agenda"), validators=[Length(max=LONGEST_TEXT)])
    seen = HiddenField()
    after = HiddenField()


class ItemForm(FlaskForm):
    """An agenda item. The vote is one of the meeting's body, 0 for none."""

    title = StringField(
        _l("Title"), validators=[InputRequired(_l("Say what the item is about.")), Length(max=LONGEST_TITLE)]
    )
    purpose = TextAreaField(
        _l("Purpose"), validators=[InputRequired(_l("Say what the item is for.")), Length(max=LONGEST_NOTE)]
    )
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
    vote = SelectField(_l("Vote"), coerce=int, default=0)
    confidential = BooleanField(_l("Closed to others"))

    def offer(self, votes: Sequence[tuple[int, str]]) -> None:
        """Fill the list of votes."""
        self.vote.choices = [SelectChoice(0, _l("No vote")), *(SelectChoice(key, title) for key, title in votes)]

    @property
    def values(self) -> dict[str, Any]:
        """What the actions take."""
        return {
            "title": self.title.data or "",
            "purpose": self.purpose.data or "",
            "kind": ItemKind(self.kind.data),
            "minutes_planned": self.minutes_planned.data or 0,
            "vote_id": self.vote.data or None,
            "confidential": self.confidential.data,
        }


class RecordForm(TimeForm):
    """A meeting that was held already."""

    body = SelectField(_l("Who met"), coerce=int)
    day = DateField(_l("Day"), validators=[InputRequired(_l("Choose the day."))])
    starts = TimeField(_l("Began at"), validators=[InputRequired(_l("Say when it began."))])
    ends = TimeField(_l("Ended at"), validators=[InputRequired(_l("Say when it ended."))])
    people = TextAreaField(_l("Who came"), validators=[Length(max=LONGEST_TEXT)])
    text = TextAreaField(_l("Minutes"), validators=[Length(max=LONGEST_TEXT)])
    files = MultipleFileField(_l("Files"))
    approved = BooleanField(_l("They were approved at the time"))

    def names(self) -> list[tuple[str, str]]:
        """(name, organisation) of everybody who came."""
        lines = [line.partition(",") for line in (self.people.data or "").splitlines() if line.strip(" ,")]
        return [(name.strip(), organisation.strip()) for name, _comma, organisation in lines]


class LateItemForm(ItemForm):
    """An item that comes up in the meeting."""

    agreed_by = StringField(_l("Who agreed to add it"), validators=[Length(max=LONGEST_TITLE)])


class ProposalForm(BodyForm):
    """An item for the next meeting of a body."""

    body = SelectField(_l("For whom"), coerce=int)
    title = StringField(
        _l("Title"), validators=[InputRequired(_l("Say what the item is about.")), Length(max=LONGEST_TITLE)]
    )
    purpose = TextAreaField(
        _l("Purpose"), validators=[InputRequired(_l("Say what the item is for.")), Length(max=LONGEST_NOTE)]
    )


class VoteForm(FlaskForm):
    """The vote a called decision item is to embed."""

    vote = SelectField(_l("Vote"), coerce=int, default=0)

    def offer(self, votes: Sequence[tuple[int, str]]) -> None:
        """Fill the list of votes."""
        self.vote.choices = [SelectChoice(0, _l("Choose a vote")), *(SelectChoice(key, title) for key, title in votes)]

    def validate_vote(self, field: SelectField) -> None:
        """One has to be chosen; none is chosen beforehand, because the choice is final."""
        if not field.data:
            raise ValidationError(_l("Choose the vote on this item."))


class CallForm(FlaskForm):
    """The call; the reason is needed for a short notice (a by-law)."""

    short_notice = TextAreaField(_l("Why the notice is shorter"), validators=[Length(max=LONGEST_NOTE)])


class ReasonForm(FlaskForm):
    """Why a meeting is cancelled."""

    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST_NOTE)])
