"""The forms that issue invoices, plan their instalments and import opening balances."""

from datetime import date

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField
from wtforms import DateField, HiddenField, IntegerField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.finance.dues.forms.fields import until_today
from govern.finance.invoices.forms import SenderForm
from govern.finance.ledger.forms import OnceForm
from govern.kernel.errors import InputError
from govern.services.cluster.rules.settings import HIGHEST_NUMBER
from govern.tables.days import read_day
from govern.web.amounts import minor_typed
from govern.web.forms import Required, text_value


class PlanForm(FlaskForm):
    parts = TextAreaField(_l("Instalments"), [InputRequired(_l("Write one instalment on each line."))])
    document = StringField(_l("Document"), [InputRequired(_l("Name the document that contains the agreement."))])

    def read(self, currency: str) -> list[tuple[date, int]]:
        """(due day, minor units) of each line "2027-01-31 225.00"; InputError naming the lines that are not so."""
        parts = []
        faults = []
        for number, line in enumerate(text_value(self.parts).splitlines(), 1):
            words = line.split()
            try:
                day, amount = words
                parts.append((read_day(day), minor_typed(amount, currency)))
            except (ValueError, InputError):
                faults.append(
                    _("Line %(number)s is not a date and an amount, such as 2027-01-31 225.00.", number=number)
                )
        if faults:
            raise InputError(faults)
        return parts


class IssueForm(OnceForm):
    issued_on = DateField(_l("Issue date"), [Required(), until_today])


class YearIssueForm(IssueForm):
    """The day on which a year is billed and, while Govern does not know it, the number from which it goes on."""

    last_number = IntegerField(_l("Last invoice number"), [Optional(), NumberRange(0, HIGHEST_NUMBER)])


class FirstIssueForm(YearIssueForm, SenderForm):
    """The same, and who bills, while nobody has said it."""


OPENING_FIELDS = {
    "member": _l("Member: code or name"),
    "due_on": _l("Due date"),
    "amount": _l("Amount"),
    "reference": _l("Reference"),
}


class OpeningForm(FlaskForm):
    """A file of open items and the day the books begin; ``text`` and ``mapping`` carry it on to the booking."""

    file = FileField(_l("File"))
    on = DateField(_l("Books begin on"), [Required()])
    text = TextAreaField(validators=[Length(max=4_000_000)])
    mapping = HiddenField(validators=[Length(max=20_000)])
    step = HiddenField()
