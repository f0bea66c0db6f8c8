"""The form for a decision under an agenda item."""

from collections.abc import Mapping
from textwrap import shorten

from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from wtforms import BooleanField, IntegerField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import Length, NoneOf, NumberRange, Optional

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.decided import DecidedDraft
from govern.meetings.forms.limits import LONGEST_TEXT, LONGEST_TITLE
from govern.meetings.forms.matters import MatterForm
from govern.meetings.models import ItemDecision
from govern.meetings.rules.lifecycle import MinutesState
from govern.voting.votes.rules.minuted import STATED_OUTCOMES, StatedOutcome, StatedResult
from govern.voting.votes.rules.room import Numbers
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required, text_value

MOST_VOTES = 10**12
UNANSWERED = "?"


def figure_field(label: str | LazyString) -> IntegerField:
    return IntegerField(label, [Optional(), NumberRange(0, MOST_VOTES, message=_l("Each number must be 0 or more."))])


class StatedFiguresForm(EditForm):
    yes = figure_field(_l("For"))
    no = figure_field(_l("Against"))
    abstain = figure_field(_l("Abstained"))

    def read_figures(self) -> Numbers | None:
        """Return the figures, in which an empty field is 0, or None if none was entered."""
        if all(field.data is None for field in (self.yes, self.no, self.abstain)):
            return None
        if self.yes.data is None:
            raise InputError(_("Enter the number of votes in favour, or leave all the figures blank."))
        return Numbers(self.yes.data, self.no.data or 0, self.abstain.data or 0)


class DecidedForm(StatedFiguresForm, MatterForm):
    text = TextAreaField(_l("Text of the decision"), [Length(max=LONGEST_TEXT)])
    outcome = RadioField(
        _l("Result"),
        [Required()],
        choices=[SelectChoice(outcome.value, name) for outcome, name in STATED_OUTCOMES.items()],
    )
    weighted = BooleanField(_l("The figures are weighted votes, not numbers of voters"))
    title = StringField(_l("Title"), [Length(max=LONGEST_TITLE)])
    mover = StringField(_l("Proposed by"), [Length(max=LONGEST_TITLE)])
    rule = SelectField(_l("Rule"), [Optional()], coerce=int)
    secret = BooleanField(_l("The vote was by secret paper ballot"))
    inquorate = BooleanField(_l("There was no quorum at that point in the meeting"))
    confidential = BooleanField(_l("Make this item confidential"))
    replaces = SelectField(
        _l("Does this decision replace one that was recorded incorrectly in the minutes?"),
        [NoneOf([UNANSWERED], message=_l("Choose the decision being replaced, if any."))],
        default="",
        validate_choice=False,
    )

    def offer_replaceable(self, earlier: Mapping[str, ItemDecision], *, is_new: bool, with_words: bool = True) -> None:
        """Offer the meeting's confirmed decisions. Where a correction is likely, no answer is chosen beforehand."""
        if not earlier:
            return
        choices = [SelectChoice("", str(_("No")))]
        for number, decided in earlier.items():
            words = shorten(decided.title if decided.result.binds_members else decided.text, 80, placeholder=" …")
            choices.append(SelectChoice(number, f"{number}: {words}" if with_words else number))
        may_correct = any(
            decided.annulled_at or decided.item.minutes_state is MinutesState.CIRCULATED for decided in earlier.values()
        )
        if is_new and may_correct:
            choices.insert(0, SelectChoice(UNANSWERED, str(_("Choose"))))
            if not self.replaces.raw_data:
                self.replaces.data = UNANSWERED
        self.replaces.choices = choices

    def to_draft(self) -> DecidedDraft:
        figures = self.read_figures()
        result = StatedResult(
            outcome=StatedOutcome(self.outcome.data),
            figures=figures,
            weighted=bool(figures and self.weighted.data),
            secret=bool(self.secret.data),
        )
        return DecidedDraft(
            result=result,
            text=text_value(self.text),
            title=text_value(self.title),
            mover=text_value(self.mover),
            profile_id=self.rule.data,
            matter=self.chosen_matter,
            replaces_number=self.replaces.data or None,
            inquorate=bool(self.inquorate.data),
        )
