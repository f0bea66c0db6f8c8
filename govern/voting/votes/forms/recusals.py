"""The forms that recuse electors, object to a recusal, and rule on the objection."""

from flask_babel import lazy_gettext as _l
from wtforms import HiddenField, RadioField, TextAreaField
from wtforms.validators import Length

from govern.voting.votes.forms.motions import LONGEST_TEXT
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import Required


class RecusingForm(FlaskForm):
    recusals = TextAreaField(_l("Conflict of interest"), validators=[Length(max=LONGEST_TEXT)])

    def recused(self) -> dict[str, str]:
        """Code or name of an elector to ground, from lines such as "M17 supplier" and "Lake Hospital: supplier"."""
        found = {}
        for line in filter(None, map(str.strip, (self.recusals.data or "").splitlines())):
            who, colon, ground = line.partition(":")
            if not colon:
                who, _blank, ground = line.partition(" ")
            found[who.rstrip(" ,")] = ground.strip()
        return found


class ContestForm(FlaskForm):
    code = HiddenField()
    reason = TextAreaField(_l("Grounds for your objection"), validators=[Required()])


class RulingForm(FlaskForm):
    code = HiddenField()
    lifted = RadioField(
        _l("Ruling"),
        choices=[
            SelectChoice("stands", _l("Exclude them from the vote")),
            SelectChoice("lifted", _l("Allow them to vote")),
        ],
        validators=[Required()],
    )
    reason = TextAreaField(_l("Reason for the ruling"), validators=[Required(), Length(max=2000)])
