"""Forms for writing and correcting minutes."""

from collections.abc import Sequence

from flask_babel import lazy_gettext as _l
from wtforms import HiddenField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, Optional

from govern.meetings.forms.limits import LONGEST_NOTE, LONGEST_TEXT, LONGEST_TITLE
from govern.meetings.models import Attendance
from govern.meetings.rules.corrections import ListChange
from govern.meetings.rules.lifecycle import PRESENCES, Presence
from govern.meetings.rules.minutes import text_mark
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required, text_value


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


YES = "yes"
NO = "no"
THE_DOCUMENT = -1
"""The choice of a correction that is about the secretary's main document."""


class CorrectedMinuteForm(EditForm):
    minute = TextAreaField(_l("Corrected text of the item"), validators=[Length(max=LONGEST_TEXT)])


class CorrectionForm(FlaskForm):
    """What should be corrected, and where; item 0 is the attendance."""

    item = SelectField(_l("Part of the minutes"), coerce=int)
    text = TextAreaField(
        _l("Requested correction"),
        validators=[Required(), Length(max=LONGEST_NOTE)],
    )

    def offer(self, items: Sequence[tuple[int, str]]) -> None:
        self.item.choices = [*(SelectChoice(key, title) for key, title in items), SelectChoice(0, _l("Attendance"))]


class AddendumForm(FlaskForm):
    """What is added, and to which item; 0 is the minutes as a whole."""

    item = SelectField(_l("Part of the minutes"), [Optional()], coerce=int, default=0)
    text = TextAreaField(
        _l("Text to add"),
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
    new_text = TextAreaField(_l("Corrected text of the item"), validators=[Length(max=LONGEST_TEXT)])
    written_on = HiddenField()
    answer = TextAreaField(_l("Reply to the requester"), validators=[Length(max=LONGEST_NOTE)])


class ListChangeForm(FlaskForm):
    """What a correction changes on the attendance list; what is left empty stays."""

    person = SelectField(_l("Person on the list"), coerce=int, default=-1)
    name = StringField(_l("Corrected name"), validators=[Length(max=LONGEST_TITLE)])
    organisation = StringField(_l("Corrected organisation"), validators=[Length(max=LONGEST_TITLE)])
    presence = SelectField(
        _l("Corrected attendance"),
        default="",
        choices=[
            SelectChoice("", _l("Unchanged")),
            *(SelectChoice(p.value, text) for p, text in PRESENCES.items() if p is not Presence.INVITED),
            SelectChoice(OFF, _l("Remove from the list (not invited and did not attend)")),
        ],
    )

    def offer(self, lines: Sequence[Attendance]) -> None:
        """Fill the list of people: -1 while nobody is chosen, then one who is missing, then the attendance list."""
        self.person.choices = [
            SelectChoice(-1, _l("Choose a person")),
            SelectChoice(MISSING, _l("Somebody not on the list")),
            *(SelectChoice(line.id, f"{line.name}, {line.organisation}".strip(", ")) for line in lines),
        ]

    @property
    def change(self) -> ListChange | None:
        """Return what the correction changes on the attendance list, or None while nobody is chosen (-1)."""
        if self.person.data == -1:
            return None
        off = self.presence.data == OFF
        presence = Presence(self.presence.data) if self.presence.data and not off else None
        return ListChange(
            # 0 is the choice for somebody who is missing from the list, and so has no line yet.
            line_id=self.person.data or None,
            name=text_value(self.name),
            organisation=text_value(self.organisation),
            presence=presence,
            off=off,
        )


class ListAnswerForm(AnswerForm, ListChangeForm):
    """The answer to a correction of the attendance, with what changes on the list."""
