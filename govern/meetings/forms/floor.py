"""The form for a nomination from the floor."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, SelectField, StringField
from wtforms.validators import Length

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.forms.limits import LONGEST_TITLE
from govern.voting.elections.rules.contests import OptionDraft
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import text_value


class NomineeForm(FlaskForm):
    """Somebody from the list, or somebody else by name. Only the secretariat is asked whether the person accepts."""

    person = SelectField(_l("Who do you nominate?"), coerce=int, default=0)
    name = StringField(_l("Name, if the person is not on the list"), validators=[Length(max=LONGEST_TITLE)])
    college = SelectField(_l("College"), default="")
    email = StringField(_l("Nominee's email address"), validators=[Length(max=LONGEST_TITLE)])
    accepts = BooleanField(_l("The person accepts the nomination"))

    def offer(self, people: Mapping[int, str], colleges: Iterable[str]) -> None:
        """Offer these people by account, and the codes of the colleges for which seats are reserved."""
        self.people = people
        self.college.choices = [SelectChoice("", _l("None")), *(SelectChoice(code, code) for code in colleges)]
        choices = [SelectChoice(key, name) for key, name in people.items()]
        self.person.choices = [SelectChoice(0, _l("Choose")), *choices]

    def nominee(self, actor: Actor) -> OptionDraft:
        """Return the person who was chosen or typed, or raise InputError."""
        name = text_value(self.name)
        if bool(self.person.data) == bool(name):
            raise InputError(_("Either choose a person from the list or type a name."))
        nominee = OptionDraft(
            label=name or self.people[self.person.data], college=self.college.data, user_id=self.person.data or None
        )
        # The secretariat enters somebody else's proposal, and only it may have people invited.
        if actor.is_staff:
            return replace(nominee, email=text_value(self.email))
        return replace(nominee, sponsor=actor.label)
