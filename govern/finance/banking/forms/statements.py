"""The forms for bank accounts and their files."""

from collections.abc import Iterable, Sequence
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileRequired, MultipleFileField
from wtforms import BooleanField, RadioField, SelectField, StringField
from wtforms.validators import InputRequired, Length

from govern.bankfiles.model import Question
from govern.finance.banking.models import BankAccount
from govern.finance.ledger.queries.chart import account_label
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

LONG = 300


class StatementForm(FlaskForm):
    file = MultipleFileField(_l("Bank files"), [FileRequired(_l("Choose a file."))])
    account = SelectField(_l("Account"), coerce=int, default=0)

    def offer(self, accounts: Iterable[Any]) -> StatementForm:
        self.account.choices = [SelectChoice(value=key, label=name) for key, name in account_names(accounts).items()]
        return self


def account_names(accounts: Iterable[Any]) -> dict[int, str]:
    return {0: _("Use the account named in the file")} | {
        account.id: f"{account.name}, {account.number}" for account in accounts
    }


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


class ImportForm(FlaskForm):
    with_alike = BooleanField(_l("These are different payments, so add them too"))


def directions_form(questions: Sequence[Question], **options: Any) -> FlaskForm:
    """Return a form with a field ``way_KEY`` for each question. Only an answer that was given before is chosen."""
    choices = [SelectChoice("1", _("Money in")), SelectChoice("-1", _("Money out"))]
    fields = {}
    for question in questions:
        fields[f"way_{question.key}"] = RadioField(
            _("Money in or out"),
            [InputRequired(_("Choose whether this is money in or money out."))],
            choices=choices,
            default=str(question.answer),
        )
    form_class: type[FlaskForm] = type("DirectionsForm", (FlaskForm,), fields)
    return form_class(**options)


class NameForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])


class AccountForm(FlaskForm):
    name = StringField(_l("Name"), [InputRequired(_l("Enter a name, such as “Main account”.")), Length(max=LONG)])
    number = StringField(_l("IBAN or account number"), [Required(), Length(max=60)])
    ledger_account = SelectField(_l("Ledger account"), default="")

    def offer(self, free_accounts: Iterable[Any]) -> AccountForm:
        choices = [SelectChoice(account.code, account_label(account.code, account.name)) for account in free_accounts]
        self.ledger_account.choices = [SelectChoice("", _("Next available account")), *choices]
        return self


class SplitForm(FlaskForm):
    on = DateField(_l("Date"), [Required()])
    balance = StringField(_l("Balance"), [Required(), Length(max=40)])


class AsideForm(FlaskForm):
    reason = StringField(_l("Description"), [Length(max=LONG)])


class MoveForm(FlaskForm):
    account = SelectField(_l("Account"), coerce=int)

    def offer(self, accounts: Iterable[BankAccount]) -> MoveForm:
        self.account.choices = [SelectChoice(str(account.id), account.name) for account in accounts]
        return self
