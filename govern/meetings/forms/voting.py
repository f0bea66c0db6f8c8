"""What is put to the vote in a meeting, and the hands that are raised."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import BooleanField, IntegerField, RadioField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange

from govern.kernel.messages import gettext as _
from govern.meetings.forms.room import LONGEST_TEXT, LONGEST_TITLE
from govern.room_votes.queries import Voice
from govern.room_votes.rules import Numbers
from govern.votes.forms import RecusingForm
from govern.votes.rules import Choice

NO_HAND = "none"
HAND = "hand"
MOST = 1_000_000


class MotionForm(RecusingForm):
    """The words that are decided about, and the rule."""

    title = StringField(_l("Title"), validators=[InputRequired(_l("Give the title.")), Length(max=LONGEST_TITLE)])
    text = TextAreaField(
        _l("What is decided"), validators=[InputRequired(_l("Write what is decided.")), Length(max=LONGEST_TEXT)]
    )
    rule = SelectField(_l("Rule"), coerce=int)
    confidential = BooleanField(_l("Closed to others"))

    def offer(self, rules: Sequence[tuple[int, str]]) -> None:
        """Fill the list of rules."""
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
        return {key: None if choice == NO_HAND else Choice(choice) for key, choice in marked.items()}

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


def _number(label: Any) -> IntegerField:
    return IntegerField(label, validators=[InputRequired(_l("Give a number, 0 for nobody.")), NumberRange(0, MOST)])


class NumbersForm(FlaskForm):
    """Hands counted without names."""

    yes = _number(_l("For"))
    no = _number(_l("Against"))
    abstain = _number(_l("Abstain"))

    @property
    def numbers(self) -> Numbers:
        """What the action takes."""
        return Numbers(self.yes.data or 0, self.no.data or 0, self.abstain.data or 0)
