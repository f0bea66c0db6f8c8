"""Which transactions stand behind the entries of the books."""

from datetime import date
from typing import Any

from sqlalchemy import Select, String, case, cast, func, select

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, BankMovement, Clearing, LineBooking
from govern.finance.banking.queries.bookings import only_confirms, select_bookings_of
from govern.finance.banking.queries.lines import is_open, is_set_aside
from govern.finance.ledger.signals import Transaction


def list_transactions_of(entry_id: int) -> list[Transaction]:
    """Return the lines that confirm an entry, and the one that made it, even if that booking was undone since."""
    in_force = select_bookings_of([entry_id]).with_only_columns(LineBooking.id).order_by(None).correlate(None)
    statement = select(LineBooking).where(LineBooking.id.in_(in_force) | (LineBooking.entry_id == entry_id))
    found: dict[int, Transaction] = {}
    for booking in db.session.scalars(statement.order_by(LineBooking.id)):
        is_source = not only_confirms(booking)
        if is_source or booking.undone_at is None:
            found.setdefault(booking.line_id, Transaction(booking.line_id, is_source))
    return list(found.values())


def select_set_off() -> Select[int | None]:
    """Select the entries that are a part of a line, but go the other way, such as a fee that was kept from it."""
    is_opposite = (LineBooking.amount_minor > 0) != (BankLine.amount_minor > 0)
    in_force = LineBooking.undone_at.is_(None) & (LineBooking.amount_minor != 0)
    return select(LineBooking.entry_id).join(BankLine).where(is_opposite, in_force)


def select_transactions(year: int) -> Select[*tuple[Any, ...]]:
    """Select the lines of a year for a spreadsheet, each with the numbers of the entries that it confirms."""
    entries = (
        select(func.aggregate_strings(cast(Clearing.entry_id, String), " "))
        .join(LineBooking, LineBooking.id == Clearing.booking_id)
        .where(LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None))
    )
    state = case((is_open(), "open"), (is_set_aside(), "not ours"), else_="booked")
    return (
        select(
            BankLine.id.label("transaction"),
            BankAccount.name.label("account"),
            BankMovement.booked_on,
            BankLine.amount_minor,
            BankMovement.currency,
            BankLine.counterparty,
            BankLine.counter_account,
            BankLine.reference,
            BankMovement.bank_reference,
            state.label("state"),
            entries.scalar_subquery().label("entries"),
        )
        .join_from(BankLine, BankMovement)
        .join(BankAccount, BankAccount.id == BankMovement.account_id)
        .where(BankMovement.booked_on.between(date(year, 1, 1), date(year, 12, 31)))
        .order_by(BankMovement.booked_on, BankLine.id)
    )
