"""The form that reduces a debt."""

from collections.abc import Sequence

from flask_babel import lazy_gettext as _l
from wtforms import RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length

from govern.finance.dues.forms.fields import LONG
from govern.finance.dues.rules.reductions import Cause
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.forms.books import OnceForm
from govern.web.choices import SelectChoice
from govern.web.forms import Required

CAUSES = {
    Cause.BANK_FEE: _l("A bank deducted a fee"),
    Cause.CREDIT: _l("We are reducing or cancelling the invoice"),
    Cause.WRITE_OFF: _l("The debt cannot be recovered"),
}


class ReduceForm(OnceForm):
    cause = RadioField(
        _l("Reason for the reduction"),
        [InputRequired(_l("Choose why the amount is being reduced."))],
        choices=[SelectChoice(cause.value, name) for cause, name in CAUSES.items()],
    )
    # The route checks it: the bill may have been paid since the form was shown, or by its first press.
    bill = SelectField(_l("Invoice"), validate_choice=False, choices=[])
    amount = StringField(_l("Amount"), [Required(), Length(max=LONG)])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])

    def offer_bills(self, bills: Sequence[Invoice]) -> None:
        self.bill.choices = [
            SelectChoice("", _l("Oldest invoice first")),
            *(SelectChoice(str(bill.id), f"{bill.number} {bill.title}") for bill in bills),
        ]

    def offer_causes(self, *, is_unpaid: bool, has_payment: bool) -> None:
        """Show only the causes that can apply. A paid bill can only be lowered."""
        is_offered = {Cause.BANK_FEE: is_unpaid and has_payment, Cause.CREDIT: True, Cause.WRITE_OFF: is_unpaid}
        self.cause.choices = [SelectChoice(cause.value, name) for cause, name in CAUSES.items() if is_offered[cause]]
        if not is_unpaid and not self.cause.data:
            self.cause.data = Cause.CREDIT.value
