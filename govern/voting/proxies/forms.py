"""Shape of what is sent about proxies."""

from collections.abc import Sequence

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, RadioField, SelectField, StringField
from wtforms.validators import InputRequired, Length

from govern.voting.bylaws.rules.roll import LONGEST_RESOLUTION
from govern.voting.votes.forms.ballots import CHOICES
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import Required


class ProxyForm(FlaskForm):
    member = SelectField(_l("Member"), coerce=int)
    holder = SelectField(_l("Proxy holder"), coerce=int)
    document = StringField(_l("Document"), validators=[Required(), Length(max=500)])
    whole_meeting = BooleanField(_l("For all votes at this meeting"))

    def offer(self, members: Sequence[tuple[int, str]], holders: Sequence[tuple[int, str]]) -> ProxyForm:
        self.member.choices = [SelectChoice(key, name) for key, name in members]
        self.holder.choices = [SelectChoice(key, name) for key, name in holders]
        return self


class CarriedForm(FlaskForm):
    """A member's answer to a motion, given by whoever carries its proxy."""

    choice = RadioField(
        _l("The member's vote"),
        choices=[SelectChoice(c.value, text) for c, text in CHOICES.items()],
        validators=[InputRequired(_l("Choose For, Against or Abstain."))],
    )
    mandate = StringField(_l("Member's resolution number"), validators=[Length(max=LONGEST_RESOLUTION)])

    def is_complete(self, resolution: str | None) -> bool:
        """Validate the form. ``resolution`` is None if the member needs none, and "" if its number is not known yet."""
        valid: bool = self.validate_on_submit()
        if resolution == "" and not (self.mandate.data or "").strip():
            self.mandate.errors = [_("Enter the number of the member's resolution.")]
            return False
        return valid
