"""The forms that issue and correct invoices, and plan their instalments."""

from datetime import date

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import IntegerField, RadioField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.finance.dues.forms.fields import LONG, until_today
from govern.finance.invoices.forms import SenderForm
from govern.finance.ledger.forms.books import OnceForm
from govern.kernel.errors import InputError
from govern.people.members.forms.billing import BillingFields
from govern.services.cluster.rules.settings import HIGHEST_NUMBER
from govern.tables.days import read_day
from govern.web.amounts import minor_typed
from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import Required, text_value


class PlanForm(FlaskForm):
    parts = TextAreaField(_l("Instalments"), [InputRequired(_l("Enter one instalment per line."))])
    document = StringField(
        _l("Document"), [InputRequired(_l("Enter the name of the document that contains the agreement."))]
    )

    def read(self, currency: str) -> list[tuple[date, int]]:
        """(due day, minor units) of each line "2027-01-31 225.00"; InputError naming the lines that are not so."""
        parts = []
        faults = []
        for number, line in enumerate(text_value(self.parts).splitlines(), 1):
            words = line.split()
            try:
                day, amount = words
                parts.append((read_day(day), minor_typed(amount, currency)))
            except ValueError, InputError:
                faults.append(
                    _("Line %(number)s must contain a date and an amount, such as 2027-03-01 16800.00.", number=number)
                )
        if faults:
            raise InputError(faults)
        return parts


class YearIssueForm(FlaskForm):
    """The day on which a year is billed and, while Govern does not know it, the number from which it goes on."""

    issued_on = DateField(_l("Issue date"), [Required(), until_today])
    last_number = IntegerField(_l("Last invoice number"), [Optional(), NumberRange(0, HIGHEST_NUMBER)])


class FirstIssueForm(YearIssueForm, SenderForm):
    """The same, and who bills, while nobody has said it."""


class ReasonForm(OnceForm):
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)])


class ReplacementForm(ReasonForm, BillingFields):
    # A choice that is no longer offered is refused by the action, which says why.
    basis = RadioField(_l("Amount"), [Required()], validate_choice=False)
