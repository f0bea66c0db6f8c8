"""All that has settled bills, told apart for the accountant: money, withheld tax, banks' fees and discounts."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.dues.queries.naming import list_named
from govern.finance.dues.rules.account import MovementKind
from govern.finance.invoices.queries.accountant import list_billed_parties
from govern.people.members.models import Member


class Receipt(NamedTuple):
    """``minor`` is below 0 for a refund. The last three are of the bill that it names, if any."""

    on: date
    entry_id: int
    member: Member
    kind: str
    minor: int
    reference: str
    number: str = ""
    billed_to: str = ""
    tax_number: str = ""


def list_receipts() -> list[Receipt]:
    """Return them by day. What was reversed is followed by its opposite, so that each month adds up."""
    receipts = []
    for payment in db.session.scalars(
        select(Payment).options(joinedload(Payment.member), joinedload(Payment.discount))
    ):
        kind = "discount" if payment.discount else "payment"
        receipt = Receipt(
            payment.received_on, payment.entry_id, payment.member, kind, payment.amount_minor, payment.reference
        )
        receipts.append(receipt)
        if payment.reversed_on:
            receipts.append(receipt._replace(on=payment.reversed_on, minor=-receipt.minor))
    kinds = (MovementKind.WITHHELD, MovementKind.BANK_FEE, MovementKind.REFUND)
    movements = select(AccountMovement, Member).join(Member, Member.id == AccountMovement.member_id)
    for movement, member in db.session.execute(movements.where(AccountMovement.kind.in_(kinds))):
        minor = -movement.amount_minor
        receipts.append(Receipt(movement.on, movement.entry_id or 0, member, movement.kind.value, minor, movement.text))
    receipts.sort(key=lambda receipt: (receipt.on, receipt.entry_id))
    return list(_with_named_bills(receipts))


def _with_named_bills(receipts: list[Receipt]) -> Iterator[Receipt]:
    named = list_named(None)
    parties = list_billed_parties(list(set(named.values())))
    for receipt in receipts:
        if invoice := named.get(receipt.entry_id):
            party = parties[invoice.id]
            yield receipt._replace(number=invoice.number, billed_to=party.name, tax_number=party.tax_number)
        else:
            yield receipt
