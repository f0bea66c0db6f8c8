"""Note which tax invoice the accountant issued for a payment notice."""

from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices.models import AccountantNumber, Invoice
from govern.finance.invoices.queries.numbers import find_accountant_number
from govern.finance.invoices.rules.references import key_of_number
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.services.audit.actions import record


def set_accountant_number(actor: Actor, invoice: Invoice, number: str) -> None:
    """Store the number, so that payments which quote it are recognised; "" removes it."""
    if not invoice.is_notice:
        raise RuleBrokenError(
            pgettext("tax invoice", "A separate tax invoice number can only be added to a payment notice.")
        )
    before = find_accountant_number(invoice)
    if number == before:
        return
    if number:
        _check_number(invoice, number)
    row = db.session.get(AccountantNumber, invoice.id) or AccountantNumber(invoice_id=invoice.id)
    row.number = number
    db.session.add(row)
    db.session.flush()
    record(actor, "invoice.number_noted", "invoice", invoice.id, before={"number": before}, after={"number": number})


def _check_number(invoice: Invoice, number: str) -> None:
    """Refuse mere words, and the number of another member's invoice."""
    key = key_of_number(number)
    if not any(character.isdigit() for character in key):
        raise InputError(pgettext("tax invoice", "Enter the number as it appears on the invoice, such as FT 2027/15."))
    # One invoice can cover several notices of a member, and a series can start again each year.
    of_others = (
        select(Invoice.number, AccountantNumber.number)
        .join_from(Invoice, AccountantNumber)
        .where(Invoice.member_id != invoice.member_id, Invoice.year == invoice.year)
    )
    for bill_number, taken in db.session.execute(of_others):
        if key_of_number(taken) == key:
            raise InputError(_("You have already entered this number for invoice %(number)s.", number=bill_number))
