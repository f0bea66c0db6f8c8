"""Returned payments that were recorded by hand, and whose lines of the bank are still to come."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, exists, or_, select

from govern.extensions import db
from govern.finance.banking.models import LineBooking
from govern.finance.banking.queries.lines import get_collector
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.queries.same_money import SAME_MONEY_DAYS
from govern.finance.ledger.rules.chart import BANK_CHARGES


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


def list_return_days(minor: int, day: date) -> list[date]:
    """Return the days of such returns of this amount, with or without their charges, around this day."""
    debit_payment_id, charges = get_collector().returned().subquery().c
    fits_with_charges = Payment.id.in_(select(debit_payment_id).where(charges + Payment.amount_minor == minor))
    statement = select(Payment.reversed_on).where(
        Payment.reversed_on.between(day - SAME_MONEY_DAYS, day + SAME_MONEY_DAYS),
        (Payment.amount_minor == minor) | fits_with_charges,
        _was_returned_later() | _came_through_bank(),
        ~_has_return_line(),
        ~_has_booking(LineBooking.entry_id == Payment.reversal_entry_id),
    )
    return [returned_on for returned_on in db.session.scalars(statement) if returned_on]


def is_entry_of_return() -> ColumnElement[bool]:
    """Return the condition on Entry that it is part of a return, and is matched to a line like an entry by hand.

    These are the two entries of a payment that was itself recorded by hand, and the charges of a debit. The return
    of a payment that came through the bank is not among them: "Book as returned" ties that to its line.
    """
    by_hand = _was_returned_later() & ~_came_through_bank()
    return or_(
        Entry.id.in_(select(Payment.entry_id).where(by_hand)),
        Entry.id.in_(select(Payment.reversal_entry_id).where(by_hand, ~_has_return_line())),
        Entry.id.in_(_select_charges()),
    )


def _select_charges() -> Any:
    """Select the entries for the charges of returned debits, unless the line of the return included them."""
    debits = get_collector().returned().subquery()
    debit_payment_id, charges = debits.c
    # A debit does not name the entry of its charges, so that is found by its day and amount.
    return (
        select(Entry.id)
        .select_from(debits)
        .join(Payment, Payment.id == debit_payment_id)
        .join(Entry, Entry.booked_on == Payment.reversed_on)
        .join(Leg, Leg.entry_id == Entry.id)
        .where(
            Leg.account_code == BANK_CHARGES,
            Leg.minor == charges,
            ~_has_return_line(LineBooking.amount_minor < -Payment.amount_minor),
        )
        .correlate(None)
    )
