"""Forms for opening a vote in the room and for counting the hands."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, HiddenField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import DataRequired, Length

from govern.kernel.messages import gettext as _
from govern.meetings.forms.limits import LONGEST_NOTE, LONGEST_TEXT, LONGEST_TITLE
from govern.voting.elections.forms import count_field
from govern.voting.votes.forms.recusals import RecusingForm
from govern.voting.votes.queries.room import Voice
from govern.voting.votes.rules.lifecycle import Choice
from govern.voting.votes.rules.room import Numbers
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import Required

NO_HAND = "none"
HAND = "hand"


class OpeningForm(RecusingForm):
    """What is said when a vote opens in the room. ``release``: for words that wait; ``miscount``: for a repeat."""

    release = StringField(_l("Why competitors are allowed to vote on this"), validators=[Length(max=LONGEST_NOTE)])
    miscount = StringField(_l("Reason for the recount"), validators=[Length(max=LONGEST_NOTE)])
    # How many requests for a secret ballot the page has shown.
    demands_seen = HiddenField()
    # The fingerprint of the prepared wording that the page has shown.
    words_seen = HiddenField()
    waives_notice = BooleanField(_l("All voters are present and agree to hold this vote without prior notice"))
    # Hidden: the page says beside the buttons that opening the vote is a confirmation under competition law.
    competition = BooleanField(
        validators=[
            DataRequired(
                _l("Confirm that this vote does not cover any matter that competitors must decide independently.")
            )
        ]
    )


class MotionForm(OpeningForm):
    """The words that are decided about, and the rule. ``doubted``: the rule of which the page has asked."""

    doubted = HiddenField()
    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Proposed decision"), validators=[Required(), Length(max=LONGEST_TEXT)])
    rule = SelectField(_l("Rule"), coerce=int)
    confidential = BooleanField(_l("Confidential"))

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
        """Refuse the count of hands unless an answer was sent for every voter, so that nobody votes by default."""
        unmarked = [field.label.text for field in self._raised() if not field.raw_data]
        if unmarked:
            self.form_errors.append(
                _(
                    "No vote has been entered for: %(names)s. Choose a vote for each voter, or select “Mark the "
                    "rest in favour”.",
                    names=unmarked,
                )
            )
            return False
        return bool(super().validate(extra_validators))


def hands_form(voices: Sequence[Voice], *, phones: bool, **given: Any) -> HandsForm:
    """Build the form for a show of hands, with one field for each voter in the room who can raise a hand.

    If people vote on ``phones``, "Did not vote" is preselected, and only those who raise a hand instead are marked.
    """
    choices = [
        SelectChoice(Choice.YES.value, _l("For")),
        SelectChoice(Choice.NO.value, _l("Against")),
        SelectChoice(Choice.ABSTAIN.value, _l("Abstain")),
        SelectChoice(NO_HAND, _l("Did not vote")),
    ]
    preselected = NO_HAND if phones else None
    fields = {
        f"{HAND}{voice.elector.id}": RadioField(voice.elector.label, choices=choices, default=preselected)
        for voice in voices
        if voice.can_raise
    }
    # WTForms takes its fields from the class, so a class is made for this list of voters.
    form: HandsForm = type("HandsInRoomForm", (HandsForm,), fields)(**given)
    return form


class NumbersForm(FlaskForm):
    yes = count_field(_l("For"))
    no = count_field(_l("Against"))
    abstain = count_field(_l("Abstain"))

    @property
    def numbers(self) -> Numbers:
        return Numbers(self.yes.data or 0, self.no.data or 0, self.abstain.data or 0)


class SlipForm(FlaskForm):
    """What goes with a corrected count. ``seen``: how many corrections the page knew of."""

    reason = StringField(_l("Description of the problem"), validators=[Required(), Length(max=LONGEST_NOTE)])
    seen = HiddenField()
