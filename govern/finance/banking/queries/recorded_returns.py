"""Returned payments that were recorded by hand, and whose lines of the bank are still to come."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, exists, select

from govern.extensions import db
from govern.finance.banking.models import LineBooking
from govern.finance.banking.queries.lines import get_collector
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.same_money import SAME_MONEY_DAYS
from govern.finance.ledger.rules.chart import BANK


def _has_booking(*conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    return exists().where(LineBooking.undone_at.is_(None), *conditions).correlate_except(LineBooking)


def _has_return_line(*conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    return _has_booking(LineBooking.payment_id == Payment.id, LineBooking.kind == BookingKind.RETURN, *conditions)


def _came_through_bank() -> ColumnElement[bool]:
    debit_payment_id, _charges = get_collector().returned().subquery().c
    has_line = _has_booking(LineBooking.payment_id == Payment.id, LineBooking.amount_minor > 0)
    return has_line | Payment.id.in_(select(debit_payment_id))


def _was_returned_later() -> ColumnElement[bool]:
    # A mistake is reversed from the day it was received, and a discount that is lost was never money.
    return (Payment.reversed_on > Payment.received_on) & Payment.id.not_in(select(EarlyDiscount.payment_id))


def _is_reversed_near(day: date) -> ColumnElement[bool]:
    return Payment.reversed_on.between(day - SAME_MONEY_DAYS, day + SAME_MONEY_DAYS)


def waits_for_line(account: str, day: date) -> ColumnElement[bool]:
    """Return the condition on a reversed Payment that a line of this day, on this account, may be its return."""
    was_returned = _came_through_bank()
    # A payment that was itself recorded by hand is on the main bank account.
    if account == BANK:
        was_returned |= _was_returned_later() & _is_reversed_near(day)
    return was_returned & ~_has_return_line()


def is_sum_with_charges(minor: int) -> ColumnElement[bool]:
    """Return the condition that a Payment and the charges recorded for its return add up to this amount."""
    debit_payment_id, charges = get_collector().returned().subquery().c
    return Payment.id.in_(select(debit_payment_id).where(charges + Payment.amount_minor == minor))


def list_return_days(minor: int, day: date) -> list[date]:
    """Return the days of such returns of this amount, with or without their charges, around this day."""
    statement = select(Payment.reversed_on).where(
        _is_reversed_near(day),
        (Payment.amount_minor == minor) | is_sum_with_charges(minor),
        waits_for_line(BANK, day),
    )
    return [returned_on for returned_on in db.session.scalars(statement) if returned_on]


def is_entry_of_return() -> ColumnElement[bool]:
    """Return the condition on Entry that it belongs with a return, and is matched to a line like an entry by hand.

    These are a payment that was recorded by hand and has since come back, and the charges of a debit unless the line
    of its return included them. The return itself is tied to its line by "Book as returned".
    """
    payments = select(Payment.entry_id).where(_was_returned_later(), ~_came_through_bank())
    payment_id, entry_id = get_collector().charge_entries().subquery().c
    were_included = _has_return_line(LineBooking.amount_minor < -Payment.amount_minor)
    charges = select(entry_id).where(payment_id == Payment.id, ~were_included)
    return Entry.id.in_(payments) | Entry.id.in_(charges)


def find_line_of_charges(payment: Payment) -> int | None:
    """Return the key of the line that is matched to the charges recorded with a payment's return."""
    payment_id, entry_id = get_collector().charge_entries().subquery().c
    entries = select(entry_id).where(payment_id == payment.id)
    lines = select(LineBooking.line_id).where(LineBooking.entry_id.in_(entries), LineBooking.undone_at.is_(None))
    return db.session.scalar(lines)


def reversal_days(entries: Sequence[Entry]) -> dict[int, date | None]:
    """Return the day of reversal of those entries that are payments."""
    payments = select(Payment).where(Payment.entry_id.in_([entry.id for entry in entries]))
    return {payment.entry_id: payment.reversed_on for payment in db.session.scalars(payments)}
