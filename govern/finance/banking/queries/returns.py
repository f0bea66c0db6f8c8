"""Which payment the bank has taken back with a line of money out."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, func, literal, select

from govern.bankfiles.placeholders import real_reference
from govern.extensions import db
from govern.finance.banking.models import BankLine, LineBooking
from govern.finance.banking.queries.entries import find_recorded_day
from govern.finance.banking.queries.lines import LineRow, get_collector, list_refunds
from govern.finance.banking.queries.recorded_returns import is_sum_with_charges, waits_for_line
from govern.finance.dues.models import Payment
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.queries.same_money import SAME_MONEY_DAYS
from govern.people.members.queries.register import member_card

MOST_RETURNS = 10


def list_returnable(row: LineRow) -> Sequence[Row[Any]]:
    """Return the payments that a line of money out may be the return of, the likely ones first.

    A row has the ``Payment``, the ``code`` and ``name`` of its member, and ``same``: whether it came from the same
    account or has the same reference. ``fits`` is false where the difference is only supposed to be charges.
    """
    returned_minor = -row.line.amount_minor
    of_line = (
        select(LineBooking.payment_id, BankLine.counter_account, BankLine.end_to_end_id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .where(LineBooking.undone_at.is_(None), LineBooking.payment_id.is_not(None), LineBooking.amount_minor > 0)
        .subquery("of_line")
    )
    same = (of_line.c.counter_account == row.line.counter_account) & (of_line.c.counter_account != "")
    # Lines that earlier versions read from tables may hold a word such as NOTPROVIDED here.
    if end_to_end_id := real_reference(row.line.end_to_end_id):
        same |= of_line.c.end_to_end_id == end_to_end_id
    amount_fits = Payment.amount_minor == returned_minor
    named_debit = get_collector().named(f"{row.line.end_to_end_id} {row.line.reference}", row.line.counter_account)
    if named_debit is not None:
        is_named = Payment.id.in_(named_debit)
        same |= is_named
        # Banks take their charges for a returned debit in the same sum.
        amount_fits |= is_named & (Payment.amount_minor <= returned_minor)
    amount_fits |= is_sum_with_charges(returned_minor)
    # Any other payment may come back with charges too, but only a line that points to its payer suggests that.
    is_most_of_line = Payment.amount_minor.between(returned_minor // 2 + 1, returned_minor)
    may_fit = is_most_of_line & (same | _is_payer_named(row.line))
    statement = (
        select(Payment, member_card.c.code, member_card.c.name, func.coalesce(same, False).label("same"))
        .add_columns(amount_fits.label("fits"))
        .join(member_card, member_card.c.id == Payment.member_id)
        .outerjoin(of_line, of_line.c.payment_id == Payment.id)
        .where(
            amount_fits | may_fit,
            Payment.reversed_on.is_(None) | waits_for_line(row.account.ledger_account, row.movement.booked_on),
            Payment.received_on <= row.movement.booked_on,
        )
        .order_by(
            func.coalesce(same, False).desc(),
            _is_payer_named(row.line).desc(),
            amount_fits.desc(),
            Payment.reversed_on.is_(None),
            Payment.received_on.desc(),
            Payment.id.desc(),
        )
        .limit(MOST_RETURNS)
    )
    candidates = db.session.execute(statement).all()
    if any(found.same and found.fits for found in candidates):
        # One payment explains the whole line, so there is no reason to suppose charges for others.
        return [found for found in candidates if found.fits]
    return candidates


def _is_payer_named(line: BankLine) -> ColumnElement[bool]:
    """Return the condition that the line has the name of a payment's member, or the number of one of its invoices."""
    invoiced = select(Invoice.member_id).where(literal(line.reference).contains(Invoice.number))
    return (func.lower(member_card.c.name) == func.lower(line.counterparty)) | Payment.member_id.in_(invoiced)


def find_day_by_hand(row: LineRow) -> date | None:
    """Return the day of a payment, refund or return that was recorded by hand, and that this line may be."""
    day = row.movement.booked_on
    if row.line.amount_minor < 0:
        for found in list_returnable(row):
            reversed_on: date | None = found.Payment.reversed_on
            if reversed_on and abs(reversed_on - day) <= SAME_MONEY_DAYS:
                return reversed_on
    return find_recorded_day(row.line.amount_minor, day)


def is_clear_return(row: LineRow, payment_id: int | None) -> bool:
    """Say whether the line can be booked as this payment's return without asking about other recorded money."""
    returnable = list_returnable(row)
    if payment_id in [found.Payment.id for found in returnable if found.Payment.reversed_on]:
        return True
    pointed_to = [found.Payment.id for found in returnable if found.same]
    return pointed_to == [payment_id] and not list_refunds(row)
