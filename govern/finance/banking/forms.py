"""Shapes of what is typed on the pages of the bank."""

from collections.abc import Iterable, Sequence
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField, FileRequired, MultipleFileField
from wtforms import BooleanField, DateField, IntegerField, RadioField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length

from govern.bankfiles.model import Question
from govern.finance.ledger.forms import MoneyAccountField, offer_use
from govern.kernel.errors import InputError
from govern.web.amounts import minor_typed
from govern.web.forms import EditForm, Required, text_value

LONG = 300


class StatementForm(FlaskForm):
    file = MultipleFileField(_l("Bank files"), [FileRequired(_l("Choose a file."))])
    account = SelectField(_l("Account"), coerce=int, default=0)

    def offer(self, accounts: Iterable[Any]) -> "StatementForm":
        self.account.choices = [SelectChoice(value=key, label=name) for key, name in account_names(accounts).items()]
        return self


def account_names(accounts: Iterable[Any]) -> dict[int, str]:
    return {0: _("As stated in the file")} | {account.id: f"{account.name}, {account.number}" for account in accounts}


BANK_FIELDS = {
    "date": _l("Booking date"),
    "amount": _l("Amount"),
    "credit": _l("Money in"),
    "debit": _l("Money out"),
    "mark": _l("Credit or debit"),
    "currency": _l("Currency"),
    "name": _l("Sender or recipient"),
    "reference": _l("Reference"),
    "counter_account": _l("Sender's or recipient's account"),
    "balance": _l("Balance"),
    "fee": _l("Fee"),
    "gross": _l("Amount before the fee"),
    "kind": _l("Transaction type"),
    "status": _l("Status"),
    "value_date": _l("Value date"),
    "account": _l("Our account"),
    "end_to_end": _l("Sender's reference"),
    "bank_reference": _l("Bank reference"),
    "mandate": _l("Mandate"),
}
PAST_FIELDS = {
    "member": _l("Member code"),
    "invoice": _l("Invoice number"),
    "date": _l("Day"),
    "amount": _l("Amount"),
    "currency": _l("Currency"),
    "reference": _l("Reference"),
}


class PastForm(FlaskForm):
    file = FileField(_l("File"), [FileRequired(_l("Choose a CSV, Excel or ODS file."))])


class ImportForm(FlaskForm):
    with_alike = BooleanField(_l("These are different payments: add them too"))


def directions_form(questions: Sequence[Question], **options: Any) -> FlaskForm:
    """Return a form with a field ``way_KEY`` for each question. Only an answer that was given before is chosen."""
    choices = [SelectChoice("1", _("It came in")), SelectChoice("-1", _("It went out"))]
    fields = {}
    for question in questions:
        fields[f"way_{question.key}"] = RadioField(
            _("Money in or out"),
            [InputRequired(_("Say whether the money came in or went out."))],
            choices=choices,
            default=str(question.answer),
        )
    form_class = type("DirectionsForm", (FlaskForm,), fields)
    return form_class(**options)


class RecordForm(FlaskForm):
    account = MoneyAccountField(_l("Paid into"))
    skip_refused = BooleanField(_l("Continue without the refused rows"))


class NameForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])


class AccountForm(FlaskForm):
    name = StringField(_l("Name"), [InputRequired(_l("Enter a name, such as Main account.")), Length(max=LONG)])
    number = StringField(_l("IBAN or number"), [Required(), Length(max=60)])
    ledger_account = SelectField(_l("Account in the books"), default="")

    def offer(self, free_accounts: Iterable[Any]) -> "AccountForm":
        choices = [SelectChoice(account.code, f"{account.code} {account.name}") for account in free_accounts]
        self.ledger_account.choices = [SelectChoice("", _("The next free account")), *choices]
        return self


class SplitForm(FlaskForm):
    on = DateField(_l("Day"), [Required()])
    balance = StringField(_l("Balance"), [Required(), Length(max=40)])


class LineForm(FlaskForm):
    member = StringField(_l("Member"), [Length(max=LONG)])
    kept = StringField(_l("Bank charges deducted"), [Length(max=40)])
    withheld = StringField(_l("Tax withheld by the payer"), [Length(max=40)])
    parts = TextAreaField(_l("Several members"), [Length(max=4000)])
    another = BooleanField(_l("This is a different payment"))

    def read_parts(self, currency: str) -> list[tuple[str, int]]:
        """Return (member, minor units) for each line such as "M05 225.00". Refuse the lines of another shape."""
        parts = []
        faults = []
        for number, line in enumerate(text_value(self.parts).splitlines(), 1):
            try:
                name, amount = line.rsplit(maxsplit=1)
                parts.append((name, minor_typed(amount, currency)))
            except (ValueError, InputError):
                faults.append(_("Line %(number)s must be a member and an amount, such as M05 225.00.", number=number))
        if faults:
            raise InputError(faults)
        return parts


class AsideForm(FlaskForm):
    reason = StringField(_l("What it is"), [Length(max=LONG)])


class OtherForm(FlaskForm):
    account = SelectField(_l("Account in the books"), [Required()], validate_choice=False)
    fund = SelectField(_l("Fund"), validate_choice=False)
    text = StringField(_l("What it is"), [Length(max=LONG)])
    use = SelectField(_l("Budget line"), validate_choice=False)
    invoice = StringField(_l("Invoice number"), [Length(max=LONG)])
    another = BooleanField(_l("This is a different payment"))

    def offer(self, accounts: Iterable[Any], funds: Iterable[Any], uses: Iterable[tuple[str, str]]) -> "OtherForm":
        """Fill in the accounts and funds to choose from, and what a cost can be for."""
        self.use.choices = offer_use(uses)
        self.account.choices = [SelectChoice(value="", label=_("Choose"))]
        for account in accounts:
            self.account.choices.append(SelectChoice(value=account.code, label=f"{account.code} {account.name}"))
        self.fund.choices = [SelectChoice(value=fund.code, label=fund.name) for fund in funds]
        return self


class MatchForm(FlaskForm):
    entry = IntegerField(_l("Entry"), [InputRequired(_l("That entry does not match this transaction. Choose again."))])


class ReturnForm(FlaskForm):
    payment = IntegerField(_l("Payment"), [InputRequired(_l("Choose the payment that was returned."))])
    reason = StringField(_l("Reason"), [Length(max=LONG)])
