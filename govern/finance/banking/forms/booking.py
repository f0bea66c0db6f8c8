"""The one form that books a line, and that corrects a booking."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import FieldList, Form, FormField, HiddenField, SelectField, StringField
from wtforms.validators import Length

from govern.finance.banking.actions.grants import grant_part
from govern.finance.banking.forms.statements import LONG
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.bookings import TypedMoney
from govern.finance.banking.queries.choices import PAYER, offer_payers
from govern.finance.banking.queries.offers import Offer
from govern.finance.banking.rules.parts import (
    AccountPart,
    DebitPart,
    MemberPart,
    Part,
    ReturnPart,
    SettlingPart,
    WithheldPart,
    confirm_in_part,
    is_within,
    sum_parts,
    with_charges,
)
from govern.finance.dues.forms.fields import until_today
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.forms.books import MoneyAccountField, offer_use, with_chosen_use
from govern.finance.ledger.queries.chart import account_label, list_places
from govern.finance.ledger.queries.costs import account_for, offer_uses
from govern.finance.ledger.rules.chart import BANK_CHARGES, DUES_FUND, DUES_INCOME
from govern.finance.ledger.rules.entries import Use
from govern.kernel import messages
from govern.kernel.errors import InputError
from govern.kernel.messages import pgettext
from govern.people.members.queries.register import list_names
from govern.people.members.rules.lookup import index_by_code_and_name
from govern.services.cluster.queries import get_cluster
from govern.tables.headings import key_of
from govern.web import formats
from govern.web.access import actor
from govern.web.amounts import amount_for_form, minor_typed, read_amount
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, Required, text_value

MOST_PARTS = 500
MINUS = ("-", "\N{MINUS SIGN}")


class PartForm(Form):
    """An amount for a member or for an account. With a minus, it goes the other way than the whole."""

    member = StringField(_l("Member"), [Length(max=LONG)])
    account = SelectField(_l("Or choose an account"), validate_choice=False)
    amount = StringField(_l("Amount"), [Length(max=40)])
    fund = SelectField(_l("Fund"), validate_choice=False)
    use = SelectField(_l("Budget line"), validate_choice=False)
    text = StringField(_l("Description"), [Length(max=LONG)])
    invoice = StringField(pgettext("tax invoice", "Invoice number"), [Length(max=LONG)])
    supplier = HiddenField(validators=[Length(max=LONG)])

    def read(self, direction: int, payee: str) -> MemberPart | AccountPart | None:
        """Return the part, with the amount 0 where none is typed. Return None for an empty row."""
        member = text_value(self.member)
        account = text_value(self.account)
        amount = text_value(self.amount)
        key = text_value(self.use)
        if not (member or account or amount or key):
            return None
        minor = direction * _read_signed(amount)
        if member and key and not account:
            raise InputError(_("Enter a member or choose a budget line, but not both."))
        if member and account in {"", DUES_INCOME}:
            return MemberPart(get_payer(member).id, minor, named=member)
        if member:
            raise InputError(
                _("Enter a member or choose an account, but not both. To use the account, delete the member's name.")
            )
        if account.startswith(PAYER):
            return grant_part(actor(), account, minor, text_value(self.text))
        account = account or account_for(key)
        if not account:
            raise InputError(_("Enter a member or choose an account."))
        use = None
        if key:
            use = Use(key, text_value(self.supplier) or payee, text_value(self.invoice))
        return AccountPart(account, minor, text_value(self.fund) or DUES_FUND, text_value(self.text), use)


def _read_signed(text: str) -> int:
    if not text:
        return 0
    if text.startswith(MINUS):
        minor = -minor_typed(text[1:], get_cluster().currency)
    else:
        minor = minor_typed(text, get_cluster().currency)
    if not minor:
        raise InputError(_("Each amount must be more than 0."))
    return minor


class BookingForm(FlaskForm):
    """Boxes for what Govern knows already, and rows for the rest."""

    known = CheckboxList(_l("Does this transaction match any of these items?"))
    others = CheckboxList(_l("Other entries in the accounts"))
    rows = FieldList(FormField(PartForm), max_entries=MOST_PARTS)
    kept = StringField(_l("Bank charges deducted"), [Length(max=40)])
    withheld = StringField(_l("Tax withheld by the payer"), [Length(max=40)])
    file = FileField(_l("Supporting document"))
    fees = CheckboxList(_l("Cancel these fees"), validate_choice=False)
    fees_asked = HiddenField()
    seen = HiddenField()
    asked = HiddenField()
    offers: Sequence[Offer] = ()
    prefilled: Sequence[Part] = ()
    """The parts with which the page opens: those that are proposed, or booked."""

    def offer(self, offers: Sequence[Offer]) -> None:
        self.offers = offers
        self.known.offer({offer.key: str(offer.label) for offer in offers if offer.is_likely})
        self.others.offer({offer.key: str(offer.label) for offer in offers if not offer.is_likely})

    @property
    def meanings(self) -> dict[str, str]:
        return {offer.key: " ".join(map(str, offer.notes)) for offer in self.offers}

    def fill(self, parts: Sequence[Part], total_minor: int, *, with_amounts: bool = False) -> None:
        """Show these parts. A single row gets no amount unless ``with_amounts``, so that it takes what is left."""
        currency = get_cluster().currency
        self.known.data = [offer.key for offer in self.offers if offer.is_ticked]
        rows = []
        for part in parts:
            is_deducted = isinstance(part, AccountPart) and part.is_charge and part.minor < 0 < total_minor
            if isinstance(part, WithheldPart):
                self.withheld.data = amount_for_form(part.tax_minor, currency)
            elif is_deducted and not self.kept.data:
                self.kept.data = amount_for_form(-part.minor, currency)
            elif isinstance(part, MemberPart | AccountPart):
                rows.append(part)
        names = _name_members() if rows else {}
        for part in rows[:MOST_PARTS]:
            values = _values_of(part, names)
            if with_amounts or len(rows) > 1:
                values["amount"] = amount_for_form(part.minor if total_minor > 0 else -part.minor, currency)
            self.rows.append_entry(values)

    def add_row(self) -> None:
        if len(self.rows) < MOST_PARTS:
            self.rows.append_entry()

    def prepare(self) -> None:
        """Give the form at least one row, and each row its choices."""
        if not len(self.rows):
            self.add_row()
        places = list_places()
        funds = places.funds
        account_choices = [SelectChoice("", "")]
        for key, name in offer_payers(places).items():
            account_choices.append(SelectChoice(key, _("Grant: %(name)s", name=name)))
        for account in places.accounts:
            account_choices.append(SelectChoice(account.code, account_label(account.code, account.name)))
        use_choices = offer_use(offer_uses())
        for entry in self.rows:
            row: Any = entry.form
            row.account.choices = account_choices
            row.use.choices = with_chosen_use(use_choices, row.use.data)
            row.fund.choices = [SelectChoice(fund.code, fund.name) for fund in funds]
            if row.fund.data and row.fund.data not in {fund.code for fund in funds}:
                row.fund.choices.append(SelectChoice(row.fund.data, _("As previously recorded")))

    def read_line(self, line: BankLine) -> list[Part]:
        """Return the parts for a line. A row without an amount takes what the others leave."""
        total_minor = line.amount_minor
        ticked = self._ticked()
        rows = self._read_rows(total_minor, line.counterparty)
        offered = [part for offer in ticked for part in offer.parts]
        rows += [part for part in offered if isinstance(part, MemberPart)]
        parts: list[Part] = [part for part in offered if not isinstance(part, MemberPart)]
        parts += [row for row in rows if row.minor]
        settles = any(isinstance(part, SettlingPart) for part in parts)
        if settles and is_within(total_minor, sum_parts(parts)):
            rows = self._keep_reductions(rows, sum_parts(parts) - total_minor)
        if kept_minor := read_amount(text_value(self.kept), get_cluster().currency):
            if kept_minor >= total_minor:
                raise InputError(_("Bank charges must be less than the payment."))
            parts.append(AccountPart(BANK_CHARGES, -kept_minor))

        open_rows = [row for row in rows if not row.minor]
        if len(open_rows) > 1:
            raise InputError(
                _(
                    "Enter an amount for each part. You can leave one amount blank, and the remainder will be "
                    "allocated to that part."
                )
            )
        for row in open_rows:
            parts = [*_with_rest(row, parts, total_minor, ticked), *parts]
        returned = [offer.parts[0] for offer in ticked if offer.is_return]
        if returned and not rows and sum_parts(returned) >= total_minor:
            parts = with_charges(parts, total_minor)
        fitted = confirm_in_part(parts, total_minor)
        if fitted != parts and not all(offer.is_ticked for offer in ticked):
            missing = formats.current().money(abs(sum_parts(parts) - total_minor), get_cluster().currency)
            self.ask_once(str(_ask_about_rest(missing, settles=settles)))
        return [*fitted, *self._read_withheld(rows, ticked)]

    def _keep_reductions(
        self, rows: Sequence[MemberPart | AccountPart], open_minor: int
    ) -> list[MemberPart | AccountPart]:
        """Return the rows of a line that ticked costs use up. One without an amount would write off what stays open.

        A row that the page has filled in itself gives way to the tick.
        """
        prefilled = {part.place for part in self.prefilled if isinstance(part, AccountPart)}
        kept = []
        for row in rows:
            if isinstance(row, AccountPart) and not row.minor:
                if row.place in prefilled:
                    continue
                if open_minor:
                    amount = formats.current().money(abs(open_minor), get_cluster().currency)
                    self.ask_once(
                        _(
                            "The remaining %(amount)s will no longer be owed and will be deducted from the budget "
                            "line or account you chose below. To confirm, press the button again.",
                            amount=amount,
                        )
                    )
            kept.append(row)
        return kept

    def ask_once(self, question: str) -> None:
        """Refuse the form with a question, and let it through when it is sent again."""
        if self.asked.data != question:
            self.asked.data = question
            raise InputError(question)

    def _ticked(self) -> list[Offer]:
        keys = {*(self.known.data or ()), *(self.others.data or ())}
        return [offer for offer in self.offers if offer.key in keys]

    def _read_rows(self, total_minor: int, payee: str = "") -> list[MemberPart | AccountPart]:
        parts = []
        faults = []
        for number, entry in enumerate(self.rows, 1):
            try:
                part = entry.form.read(1 if total_minor > 0 else -1, payee)
            except InputError as wrong:
                if len(self.rows) == 1:
                    raise
                faults.append(_("Part %(number)s: %(why)s", number=number, why=wrong.faults[0]))
                continue
            if part is not None:
                parts.append(part)
        if faults:
            raise InputError(faults)
        return parts

    def _read_withheld(self, rows: Sequence[Part], ticked: Sequence[Offer]) -> list[Part]:
        tax_minor = read_amount(text_value(self.withheld), get_cluster().currency)
        if not tax_minor:
            return []
        members = {row.member_id for row in rows if isinstance(row, MemberPart)}
        members |= {offer.member_id for offer in ticked if offer.member_id}
        if len(members) != 1:
            raise InputError(
                _(
                    "You can record withheld tax here for only one member. For several members, record it on "
                    "each member's statement."
                )
            )
        return [WithheldPart(members.pop(), tax_minor)]

    def check_seen(self, newest_booking_id: int) -> None:
        """Refuse once if the line has another booking than when the form was opened."""
        seen = self.seen.data
        self.seen.data = str(newest_booking_id)
        if seen != self.seen.data:
            raise InputError(
                _(
                    "This entry has changed since you opened the page. "
                    "Cancel to see the changes, or save again to overwrite them."
                )
            )

    def fees_to_cancel(self) -> list[int] | None:
        """Return the ticked invoices, or None while the form has not asked about any."""
        if not self.fees_asked.data:
            return None
        return [int(key) for key in self.fees.data or () if key.isdecimal()]

    def ask_about(self, fees: Mapping[int, str]) -> None:
        self.fees.offer({str(invoice_id): str(name) for invoice_id, name in fees.items()})
        self.fees.data = [str(invoice_id) for invoice_id in fees]


class TypedForm(BookingForm):
    """The same form for typed money, where no line fixes the day, the account and the sum."""

    on = DateField(_l("Date"), [Required(), until_today])
    account = MoneyAccountField(_l("Paid into"))
    reference = StringField(_l("Reference"), [Length(max=LONG)])
    charges = StringField(_l("Bank charges"), [Length(max=40)])

    def read_typed(self, typed: TypedMoney) -> list[Part]:
        if isinstance(typed.part, ReturnPart):
            charges_minor = read_amount(text_value(self.charges), get_cluster().currency) or 0
            return [replace(typed.part, charges_minor=charges_minor)]
        if isinstance(typed.part, DebitPart):
            return [typed.part]
        rows = self._read_rows(typed.part.minor)
        if not all(row.minor for row in rows):
            raise InputError(_("Enter the amount."))
        return list(rows)


def _ask_about_rest(missing: str, *, settles: bool) -> str:
    if settles:
        return messages.gettext(
            "This payment is %(amount)s less than the total of the items you ticked. If the difference is a "
            "discount, also choose a budget line or account for it. If the rest is still owed, press the button again.",
            amount=missing,
        )
    return messages.gettext(
        "This payment is %(amount)s less than the total of the items you ticked. "
        "If the difference is a fee, enter it as bank charges. If the rest is still to come, press the button again.",
        amount=missing,
    )


def _with_rest(
    row: MemberPart | AccountPart, others: Sequence[Part], total_minor: int, ticked: Sequence[Offer]
) -> list[Part]:
    """Give a row without an amount what the other parts leave of the total."""
    rest_minor = total_minor - sum_parts(others)
    is_left = rest_minor * total_minor > 0
    # An account can also take what is missing, such as the fee that a provider kept from a payout.
    if is_left or (rest_minor and isinstance(row, AccountPart)):
        return [replace(row, minor=rest_minor)]
    if isinstance(row, MemberPart) and row.member_id in {offer.member_id for offer in ticked}:
        # The row only repeats whose money the ticked entry is.
        return []
    if ticked:
        raise InputError(
            _("The items you ticked already cover this transaction. Clear the member or account, or untick the items.")
        )
    raise InputError(
        _("Nothing is left over for the part with no amount. Clear that part, or change the other amounts.")
    )


def _name_members() -> dict[int, str]:
    """Return what to write for each member so that it is found again: its name, or its code if that is shared."""
    members = list_names(with_mistaken=True)
    index = index_by_code_and_name(members)
    names = {}
    for member in members:
        is_unique = index.get(key_of(member.name)) == member.id
        names[member.id] = member.name if is_unique else member.code
    return names


def _values_of(part: MemberPart | AccountPart, names: Mapping[int, str]) -> dict[str, str]:
    if isinstance(part, MemberPart):
        return {"member": names[part.member_id]}
    values = {"account": part.account, "fund": part.fund, "text": part.text}
    if part.use:
        values |= {"use": part.use.key, "supplier": part.use.supplier, "invoice": part.use.invoice}
    return values
