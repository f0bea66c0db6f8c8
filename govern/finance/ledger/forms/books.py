"""Shapes of what is typed on the pages of the books. Amounts are typed in major units with a dot."""

from collections.abc import Iterable, Sequence
from datetime import date
from secrets import token_hex
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from flask_wtf.file import FileField, FileRequired
from wtforms import BooleanField, FieldList, Form, FormField, HiddenField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length

from govern.finance.ledger import signals
from govern.finance.ledger.queries.chart import list_money_accounts, usual_money_account
from govern.finance.ledger.rules.booking_texts import read_text
from govern.finance.ledger.rules.chart import AccountKind, FundKind
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.finance.ledger.rules.periods import ClosingPoint, list_doubts
from govern.kernel import messages
from govern.kernel.canonical import digest
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, QuestionError
from govern.kernel.messages import pgettext
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.jobs.actions.submissions import find_made
from govern.services.jobs.rules import submission_key
from govern.tables.days import read_day
from govern.web.amounts import minor_typed
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required, text_value

LONG = 300
KEY_BYTES = 16
LINES = 4
MORE = 4
MOST = 60
"""The lines of an entry's form: how many it starts with, how many a press adds, and the limit."""
KINDS = {
    AccountKind.ASSET: _l("Asset"),
    AccountKind.LIABILITY: _l("Liability"),
    AccountKind.INCOME: _l("Income"),
    AccountKind.EXPENSE: _l("Expense"),
    AccountKind.EQUITY: _l("Equity"),
}
FUND_KINDS = {
    FundKind.GENERAL: _l("General"),
    FundKind.GRANT: _l("Grant from a department"),
    FundKind.JOINT: _l("Joint campaign"),
}


def offer_use(uses: Iterable[tuple[str, str]]) -> list[SelectChoice]:
    """What a cost can be for, with nothing in front; no choice at all where there is none."""
    found = [SelectChoice(value=key, label=name) for key, name in uses]
    return [SelectChoice(value="", label=_("No budget line")), *found] if found else []


def with_chosen_use(choices: list[SelectChoice], key: str | None) -> list[SelectChoice]:
    """Keep a cost's use among the choices, although it is on offer no longer, such as an order that has ended."""
    if not key or key in {choice.value for choice in choices}:
        return choices
    return [*choices, SelectChoice(value=key, label=_("As previously recorded"))]


class MoneyAccountField(SelectField):
    """The bank account, cash box or provider of typed money. Left out, it is the account that invoices name."""

    def __init__(self, label: LazyString, **options: Any) -> None:
        usual = usual_money_account(today_here())
        choices = [SelectChoice(account.code, account.name) for account in list_money_accounts()]
        super().__init__(label, choices=choices, default=usual, **options)


class OnceForm(FlaskForm):
    """A form that makes something once, however often it is sent: ``once`` is drawn when it is shown."""

    once = HiddenField(default=lambda: token_hex(KEY_BYTES))

    def key(self, kind: str, user_id: int, object_id: int | list[int] = 0) -> str:
        """What ``jobs.actions.find_made`` is asked with; whoever changes a field asks for something else."""
        apart = {"once", "csrf_token", "file"}
        content = {field.name: str(field.data) for field in self if field.name not in apart}
        return submission_key(text_value(self.once), kind, user_id, object_id, content)


class LineForm(Form):
    account = SelectField(_l("Account"), validate_choice=False)
    use = SelectField(_l("Budget line"), validate_choice=False)
    fund = SelectField(_l("Fund"), validate_choice=False)
    debit = StringField(_l("Debit"))
    credit = StringField(_l("Credit"))


class MoneyForm(OnceForm):
    """A form that records money, and asks before it records the same money a second time."""

    another = BooleanField(_l("Record it anyway"))
    asks_if_another = False

    def ask_if_known(self, key: str, account: str, minor: int, day: date, member_id: int | None = None) -> None:
        """Refuse money that seems to be in the books, until the box is ticked. ``key`` identifies this form."""
        if self.another.data:
            return
        found = signals.same_money.get()(account, minor, day, member_id)
        # A form that is sent twice finds its own money, and the action then adds nothing.
        if found is None or find_made(key) is not None:
            return
        self.asks_if_another = True
        raise QuestionError(
            messages.gettext(
                "The accounts already show %(amount)s on %(day)s (%(text)s). If this is a different payment, "
                "tick “Record it anyway”.",
                amount=Money(abs(int(found.minor)), get_cluster().currency),
                day=found.Entry.booked_on,
                text=read_text(found.Entry.text, found.Entry.text_wording),
            )
        )


class EntryForm(MoneyForm):
    """An entry written by hand; empty lines are left out."""

    booked_on = DateField(_l("Entry date"), [Required()])
    text = StringField(_l("Description"), [Length(max=LONG)])
    document = StringField(_l("Document"), [Length(max=LONG)])
    supplier = StringField(_l("Supplier"), [Length(max=LONG)])
    invoice = StringField(pgettext("tax invoice", "Invoice number"), [Length(max=LONG)])
    file = FileField(_l("Supporting document"))
    lines = FieldList(FormField(LineForm), min_entries=LINES, max_entries=MOST)

    def offer(self, accounts: Iterable[Any], funds: Iterable[Any], uses: Iterable[tuple[str, str]]) -> EntryForm:
        """Fill in the accounts and funds to choose from, and what a cost can be for."""
        account_choices = [SelectChoice(value="", label=_("Choose"))]
        account_choices += [
            SelectChoice(value=account.code, label=f"{account.code} {account.name}") for account in accounts
        ]
        fund_choices = [SelectChoice(value=fund.code, label=fund.name) for fund in funds]
        use_choices = offer_use(uses)
        for line in self.lines:
            form: Any = line
            form.account.choices = account_choices
            form.fund.choices = fund_choices
            form.use.choices = with_chosen_use(use_choices, form.use.data)
        return self

    def more(self) -> None:
        for _nth in range(min(MORE, MOST - len(self.lines))):
            self.lines.append_entry()

    def read_legs(self, currency: str) -> list[LegDraft]:
        """Return the filled-in lines as the legs of an entry, a credit below 0; InputError naming each faulty line."""
        legs = []
        faults = []
        for number, line in enumerate(self.lines, 1):
            account = text_value(line.account)
            debit = text_value(line.debit)
            credit = text_value(line.credit)
            if not debit and not credit:
                if account:
                    faults.append(_("Line %(number)s: enter an amount.", number=number))
                continue
            if not account or (debit and credit):
                faults.append(
                    _("Line %(number)s: choose an account and enter either a debit or a credit.", number=number)
                )
                continue
            try:
                minor = minor_typed(debit or credit, currency)
            except InputError as wrong:
                faults.append(_("Line %(line)s: %(why)s", line=number, why=wrong.faults[0]))
                continue
            # A line can name the budget line that its cost is for.
            key = text_value(line.use)
            use = Use(key, text_value(self.supplier), text_value(self.invoice)) if key else None
            legs.append(LegDraft(account, minor if debit else -minor, fund=text_value(line.fund), use=use))
        if faults:
            raise InputError(faults)
        return legs


class ReasonForm(OnceForm):
    on = DateField(_l("Date"), [Required()])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class DeliveryForm(ReasonForm):
    reason = TextAreaField(_l("Document"), [Required(), Length(max=LONG)])


class AskForm(FlaskForm):
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class AccountForm(FlaskForm):
    code = StringField(_l("Code"), [InputRequired(_l("Enter a code, such as %(code)s.", code="6210"))])
    name = StringField(_l("Name"), [Required()])
    kind = SelectField(_l("Type"), choices=[SelectChoice(kind.value, name) for kind, name in KINDS.items()])
    cash = BooleanField(_l("This is a bank or cash account"))


class NameForm(EditForm):
    name = StringField(_l("Name"), [Required()])


class FundForm(FlaskForm):
    code = StringField(_l("Code"), [InputRequired(_l("Enter a code, such as %(code)s.", code="G-TOURISM"))])
    name = StringField(_l("Name"), [Required()])
    kind = SelectField(_l("Type"), choices=[SelectChoice(kind.value, name) for kind, name in FUND_KINDS.items()])
    department = SelectField(_l("Department"), coerce=int, default=0)

    def offer(self, departments: Iterable[Any]) -> FundForm:
        choices = [SelectChoice(department.id, department.name) for department in departments]
        self.department.choices = [SelectChoice(0, _("None")), *choices]
        return self


class EditPromiseForm(EditForm):
    what = StringField(_l("Description"), [Required(), Length(max=LONG)])
    document = StringField(_l("Document"), [Required(), Length(max=LONG)])
    promised_on = DateField(_l("Expected on"), [Required()])

    def values(self) -> dict[str, Any]:
        return {
            "what": text_value(self.what),
            "document": text_value(self.document),
            "promised_on": self.promised_on.data,
        }


class PromiseForm(FlaskForm):
    department = SelectField(_l("Department"), [Required()], validate_choice=False)
    fund = SelectField(_l("Fund"), validate_choice=False)
    what = StringField(_l("Description"), [Required(), Length(max=LONG)])
    document = StringField(_l("Document"), [Required(), Length(max=LONG)])
    parts = TextAreaField(_l("Instalments"), [InputRequired(_l("Enter one instalment per line."))])

    def offer(self, departments: Iterable[Any], funds: Iterable[Any]) -> PromiseForm:
        self.department.choices = [SelectChoice(value=str(d.id), label=d.name) for d in departments]
        choices = [SelectChoice(fund.code, fund.name) for fund in funds]
        self.fund.choices = [SelectChoice("", _("A dedicated fund for this funder")), *choices]
        return self

    def read_parts(self, currency: str) -> list[tuple[date, int]]:
        """(day, minor units) of each line "2027-03-01 16800.00"; InputError naming the lines that are not so.

        A line with a day alone is help in kind, and gets the amount 0.
        """
        parts = []
        faults = []
        for number, line in enumerate(text_value(self.parts).splitlines(), 1):
            day, _blank, amount = line.strip().partition(" ")
            try:
                parts.append((read_day(day), minor_typed(amount.strip(), currency) if amount.strip() else 0))
            except ValueError, InputError:
                faults.append(
                    _("Line %(number)s must contain a date and an amount, such as 2027-03-01 16800.00.", number=number)
                )
        if faults:
            raise InputError(faults)
        return parts


def balances_form(accounts: Iterable[Any], sent: Any) -> Form:
    """Return a form with an optional field ``balance_CODE`` for each account."""
    fields = {}
    for account in accounts:
        fields[f"balance_{account.code}"] = StringField(_("Actual balance: %(name)s", name=account.name))
    form_class: type[Form] = type("BalancesForm", (Form,), fields)
    return form_class(sent)


class CloseForm(FlaskForm):
    """A period to be closed. ``seen``: what did not agree when it was shown (see ``ask_once``)."""

    seen = HiddenField()
    last_on = DateField(_l("Last day"), [Required()])
    remarks = TextAreaField(_l("Remarks"), [Length(max=LONG)])

    def ask_once(self, points: Sequence[ClosingPoint]) -> None:
        """Warn once, by QuestionError, if points of the checklist for closing fail; a second sending goes through.

        The hidden field ``seen`` holds a hash of the day and the failed points, so the warning comes again if they
        change.
        """
        day = text_value(self.last_on)
        mark = digest([day, *(point.text for point in list_doubts(points))])
        # The hash of the day alone means that nothing fails.
        if mark != digest([day]) and mark != self.seen.data:
            self.seen.data = mark
            raise QuestionError(_("Some checks have failed. Review them, or close the period anyway."))


class ScanForm(FlaskForm):
    file = FileField(_l("Supporting document"), [FileRequired(_l("Choose a file."))])
