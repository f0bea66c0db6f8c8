"""Shape of what is sent about bodies and seats."""

from collections.abc import Sequence

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, HiddenField, IntegerField, RadioField, SelectField, StringField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.people.bodies.rules import SEAT_KINDS, BodyKind
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, PercentField, Required

LONGEST = 200
MOST_SEATS = 1000
LONGEST_TERM = 1200
KINDS = {
    BodyKind.ASSEMBLY: _l("Assembly: members vote"),
    BodyKind.BOARD: _l("Board"),
    BodyKind.COMMITTEE: _l("Committee"),
    BodyKind.PANEL: _l("Panel"),
    BodyKind.APPEAL: _l("Appeal body"),
}
SEAT_KIND_CHOICES = [SelectChoice(kind.value, name) for kind, name in SEAT_KINDS.items()]


class BodyForm(FlaskForm):
    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST)])
    kind = SelectField(_l("Type"), choices=[SelectChoice(kind.value, text) for kind, text in KINDS.items()])


class NameForm(EditForm):
    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST)])


class RulesForm(EditForm):
    term_months = IntegerField(_l("Length of a term in months"), validators=[Optional(), NumberRange(0, LONGEST_TERM)])
    stays = BooleanField(_l("When the term ends, the holder stays in office until replaced"))
    most = IntegerField(
        _l("Maximum seats per organisation"),
        validators=[InputRequired(_l("Enter a number, or 0 for no limit.")), NumberRange(0, MOST_SEATS)],
    )


class CallingForm(EditForm):
    notice_days = IntegerField(
        _l("Days' notice"), validators=[NumberRange(0, 366, _l("Enter a number of days from 0 to 366."))]
    )
    demand_percent = PercentField(
        _l("Percentage of members needed to request a general assembly"),
        validators=[NumberRange(0, 100, _l("Enter a number from 0 to 100."))],
    )


class RenewalForm(FlaskForm):
    # The action takes only those whose term is ending.
    people = CheckboxList(_l("People reappointed"), coerce=int, choices=[], validate_choice=False)
    last_day = DateField(_l("Last day of the new term"), [Optional()])
    document = StringField(_l("Decision"), validators=[Length(max=LONGEST)])


class SeatForm(EditForm):
    label = StringField(_l("Seat name"), validators=[Required(), Length(max=LONGEST)])
    member = SelectField(_l("Belongs to"), coerce=int)
    college = SelectField(_l("College"), coerce=int, default=0)

    def offer(self, members: Sequence[tuple[int, str]], colleges: Sequence[tuple[int, str]]) -> None:
        """Fill the lists; 0 stands for none."""
        choices = [SelectChoice(key, name) for key, name in members]
        self.member.choices = [SelectChoice(0, _l("No specific member: whoever is elected or appointed")), *choices]
        self.college.choices = [SelectChoice(0, _l("None"))] + [SelectChoice(key, name) for key, name in colleges]


class NewSeatForm(SeatForm):
    position = IntegerField(_l("Number"), validators=[Required(), NumberRange(1, MOST_SEATS)])
    votes = BooleanField(_l("This seat has a vote"), default=True)
    kind = RadioField(_l("Type of seat"), [Required()], choices=SEAT_KIND_CHOICES)
    carries_treasurer = BooleanField(_l("Carries the role of treasurer"))
    proposed_for = HiddenField()
    """The name for which a kind and a vote have been proposed already."""


class AbolishForm(FlaskForm):
    first_day = DateField(_l("Start date"), validators=[Required()])
    reason = StringField(_l("Reason"), validators=[Required(), Length(max=500)])


class SeatFactsForm(AbolishForm, EditForm):
    kind = RadioField(_l("Type of seat"), [Required()], choices=SEAT_KIND_CHOICES)
    votes = BooleanField(_l("This seat has a vote"))
