"""The form that says who was invoiced for a year before Govern."""

from collections.abc import Sequence
from datetime import date

from flask_babel import lazy_gettext as _l
from wtforms import SelectField
from wtforms.validators import Optional

from govern.tariffs import Payer
from govern.web import formats
from govern.web.choices import SelectChoice
from govern.web.forms import CheckboxList, EditForm


class EarlierBillingForm(EditForm):
    members = CheckboxList(_l("Charged before the move to Govern"), coerce=int)
    resumes_on = SelectField(_l("Start charging in Govern from"), choices=[])

    def offer(self, payers: Sequence[Payer]) -> None:
        self.members.choices = [SelectChoice(payer.member_id, payer.name) for payer in payers]

    def offer_days(self, days: Sequence[date]) -> None:
        """Offer the first days of the year's later periods, and next year. Without such days, nothing is asked."""
        if not days:
            self.resumes_on.validators = [Optional()]
        self.resumes_on.choices = [
            *(SelectChoice(day.isoformat(), formats.current().day(day)) for day in days),
            SelectChoice("", _l("Next year")),
        ]

    def read_day(self) -> date | None:
        return date.fromisoformat(self.resumes_on.data) if self.resumes_on.data else None
