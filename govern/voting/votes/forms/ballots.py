"""The form of a ballot."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import RadioField, StringField, TextAreaField
from wtforms.validators import Length

from govern.voting.bylaws.rules.roll import LONGEST_RESOLUTION
from govern.voting.votes.rules.casting import LONGEST_STATEMENT
from govern.voting.votes.rules.lifecycle import Choice
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice

CHOICES = {Choice.YES: _l("For"), Choice.NO: _l("Against"), Choice.ABSTAIN: _l("Abstain")}


class MarksForm(FlaskForm):
    """What stands beside the marks of any ballot."""

    mandate = StringField(_l("Your organisation's resolution number"), validators=[Length(max=LONGEST_RESOLUTION)])

    def ask_again(self, known: str | None) -> None:
        """Say that the number is missing, where one is asked for. ``known``: the one given before."""
        if known == "" and not (self.mandate.data or "").strip():
            self.mandate.errors = [_("Enter the number of the member's resolution.")]


class BallotForm(MarksForm):
    choice = RadioField(_l("Your vote"), choices=[SelectChoice(c.value, text) for c, text in CHOICES.items()])
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST_STATEMENT)])


def read_choice(text: str | None) -> Choice | None:
    return Choice(text) if text in set(Choice) else None
