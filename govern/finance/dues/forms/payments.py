"""The forms that record or take back a payment or another movement of an account."""

from typing import Any

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, HiddenField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, Optional

from govern.finance.dues.forms.fields import LONG, until_today
from govern.finance.dues.rules.differences import DIFFERENCES, Difference, ask_about_difference
from govern.finance.ledger.forms.books import MoneyAccountField, MoneyForm, OnceForm
from govern.kernel.errors import QuestionError
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import Required


class PaymentForm(MoneyForm):
    member = StringField(_l("Paid by"), [InputRequired(_l("Enter the member's name or code."))])
    amount = StringField(_l("Amount"), [Required()])
    received_on = DateField(_l("Received on"), [Required(), until_today])
    account = MoneyAccountField(_l("Paid into"))
    reference = StringField(_l("Reference"), [Length(max=LONG)])
    receipt = BooleanField(_l("Email a receipt"))
    difference = RadioField(_l("Difference"), [Optional()])
    short = HiddenField(default="0")
    """The missing sum that the page has asked about."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.difference.choices = [SelectChoice(key.value, str(name)) for key, name in DIFFERENCES.items()]

    def read_difference(self, short_minor: int, currency: str) -> Difference:
        """Return why so much is missing. Refuse the form with that question until it is answered."""
        asked = self.short.data
        self.short.data = str(short_minor)
        if not short_minor:
            return Difference.OWED
        if asked == self.short.data and self.difference.data:
            return Difference(self.difference.data)
        raise QuestionError(ask_about_difference(short_minor, currency))


class MarkForm(OnceForm):
    shown_on = DateField(validators=[Optional()])
    """The day for which the list showed its amounts."""
    received_on = DateField(_l("Received on"), [Required(), until_today])
    account = MoneyAccountField(_l("Paid into"))
    receipt = BooleanField(_l("Email a receipt"))


class NamedInvoiceForm(FlaskForm):
    invoice = SelectField(_l("Invoice"))


class UndoForm(OnceForm):
    on = DateField(_l("Date"), [Required(), until_today])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class MovementForm(UndoForm):
    amount = StringField(_l("Amount"), [Required(), Length(max=LONG)])


class RefundForm(MovementForm, MoneyForm):
    """Credit that was paid back."""

    account = MoneyAccountField(_l("Paid from"))


class RecoveryForm(OnceForm):
    amount = StringField(_l("Amount"), [Required(), Length(max=LONG)])
