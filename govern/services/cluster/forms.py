"""Shapes of what is typed on the settings pages."""

from calendar import monthrange
from collections.abc import Collection, Mapping
from datetime import date
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from flask_wtf.file import FileField
from wtforms import BooleanField, Field, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import DataRequired, InputRequired, Length, Optional, StopValidation, ValidationError
lazy from babel.numbers import list_currencies

from govern.kernel.clock import is_zone
from govern.services.cluster.queries import today_here
from govern.services.cluster.rules.settings import Extra
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required, an_email, countries, text_value

LONG = 300

SHORT = 20
YEARS_PLANNED = 10
LONGEST_LIST = 20_000
LONGEST_STATEMENT = 1000


class DayToCome(DateField):
    """A field for a day in the future. For a day that has passed it offers buttons with what may have been meant.

    The usual slip is the year. ``may_pass``: the past day itself may be meant, and is offered too.
    """

    def __init__(self, *args: Any, may_pass: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.may_pass = may_pass

    def pre_validate(self, form: Any) -> None:
        super().pre_validate(form)
        today = today_here()
        if self.data is None or self.data >= today or (self.meant and self.may_pass):
            return
        self.proposed = in_year_to_come(self.data, today)
        self.may_keep = self.may_pass
        raise StopValidation(_("This date has passed. Did you mean %(year)s?", year=self.proposed.year))


class MeetingDay(DayToCome):
    """Also asks about a year for which nobody plans yet, such as 2072 for 2027."""

    def pre_validate(self, form: Any) -> None:
        super().pre_validate(form)
        today = today_here()
        if self.data is None or self.meant or self.data.year <= today.year + YEARS_PLANNED:
            return
        self.proposed = in_year_to_come(self.data, today)
        self.may_keep = True
        raise StopValidation(
            _(
                "The year %(typed)s does not look right. Did you mean %(year)s?",
                typed=self.data.year,
                year=self.proposed.year,
            )
        )


def in_year_to_come(day: date, today: date) -> date:
    """Return the next time that this day of the year comes; 28 February in a year without a 29th."""
    year = today.year
    if (day.month, day.day) < (today.month, today.day):
        year += 1
    _first_weekday, days_in_month = monthrange(year, day.month)
    return date(year, day.month, min(day.day, days_in_month))


def a_zone(_form: FlaskForm, field: Field) -> None:
    if not is_zone(text_value(field)):
        raise ValidationError(_l("Enter a time zone, such as Europe/Lisbon."))


def a_currency(_form: FlaskForm, field: Field) -> None:
    field.data = text_value(field).upper()
    if field.data not in list_currencies():
        raise ValidationError(_l("Enter the three-letter currency code, such as EUR."))


EXTRAS = {
    Extra.STANDARDS: (_l("Standards"), _l("Quality rules that members adopt, comply with and provide evidence for.")),
    Extra.BUDGETS: (
        _l("Budget"),
        _l(
            "Adopt a budget and track how much is left on each budget line. "
            "You will also need to keep your accounts in Govern."
        ),
    ),
    Extra.BOOKS: (_l("Bookkeeping"), _l("Expenses, balance sheet and annual accounts.")),
    Extra.MINISTRIES: (
        _l("Government reviews"),
        _l("Government departments review decisions that affect their funding or licences."),
    ),
    Extra.COLLEGES: (_l("Colleges"), _l("Groups of members that vote separately.")),
    Extra.WEIGHTS: (_l("Votes based on dues"), _l("Members that pay higher dues have more votes.")),
    Extra.DIRECT_DEBITS: (_l("Direct debits"), _l("Collect dues in euros from members' bank accounts.")),
    Extra.PATIENTS: (
        _l("Patients from abroad"),
        _l("Members submit figures in confidence, and everybody sees the totals."),
    ),
}
"""The name of each extra, and what it is for."""


class ExtrasForm(EditForm):
    extras = CheckboxList(_l("Optional features"))

    def offer(self, extras: Collection[Extra]) -> ExtrasForm:
        self.extras.offer({extra.value: name for extra, (name, _use) in EXTRAS.items() if extra in extras})
        return self


class CountryField(SelectField):
    """The cluster's country; ``without`` names the empty choice."""

    def __init__(self, without: LazyString, **kwargs: Any) -> None:
        choices = countries() | {"": str(without)}
        super().__init__(_l("Country"), [Optional()], choices=choices, default="", **kwargs)


class ProfileForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    legal_form = StringField(_l("Legal form"), [Length(max=LONG)])
    territory = StringField(_l("Territory"), [Length(max=LONG)])
    founded_on = DateField(_l("Founded on"), [Optional()])
    country = CountryField(without=_l("Not selected"))
    zone = StringField(_l("Time zone"), [DataRequired(_l("Enter a time zone, such as Europe/Lisbon.")), a_zone])
    currency = StringField(
        _l("Currency"), [DataRequired(_l("Enter the three-letter currency code, such as EUR.")), a_currency]
    )
    locale = SelectField(_l("Language"))
    help_email = StringField(_l("Support email address"), [Optional(), an_email])

    competition_statement = TextAreaField(_l("Competition statement"), [Length(max=LONGEST_STATEMENT)])

    def offer(self, languages: Mapping[str, str]) -> ProfileForm:
        self.locale.choices = dict(languages)
        return self


class LogoForm(FlaskForm):
    file = FileField(_l("Image"))


class HolidayForm(FlaskForm):
    on = DateField(_l("Date"), [Required()])
    name = StringField(_l("Name"), [Length(max=LONG)])
    yearly = BooleanField(_l("Repeat each year"))


class HolidayListForm(FlaskForm):
    days = TextAreaField(_l("Dates, one per line"), [Required(), Length(max=LONGEST_LIST)])


AGREES = "agrees"
WAIT = "wait"


class SilenceForm(FlaskForm):
    silence = RadioField(
        _l("If the department does not respond to a review in time"),
        [InputRequired(_l("Choose an answer."))],
        choices=[
            SelectChoice(AGREES, _l("Treat it as no objection")),
            SelectChoice(WAIT, _l("Keep waiting for a response")),
        ],
    )


class DepartmentForm(SilenceForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])


class EditDepartmentForm(SilenceForm, EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])


class EndForm(FlaskForm):
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class StageForm(FlaskForm):
    stage = RadioField(_l("Stage"), [Required()], choices=[], default=None)
    valid_from = DateField(_l("From"), [Required()])
    document = StringField(_l("Document"), [Length(max=LONG)])
    reason = TextAreaField(_l("Reason"), [Length(max=LONGEST_LIST)])
    obstacle = TextAreaField(_l("Obstacle"), [Length(max=LONGEST_LIST)])
    owner = StringField(_l("Person responsible"), [Length(max=LONG)])
    decide_by = DayToCome(_l("Decision due by"), [Optional()])

    def offer(self, stages: Mapping[str, str]) -> StageForm:
        self.stage.choices = [SelectChoice(key, name) for key, name in stages.items()]
        return self
