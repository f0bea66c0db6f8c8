"""Entries that were written by hand before the bank's statement came, and that a line of it may be."""

from collections.abc import Sequence

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.models import LineBooking
from govern.finance.banking.queries.lines import LineRow
from govern.finance.dues.queries.invoices import SAME_MONEY_DAYS
from govern.finance.ledger.models import Entry, Leg, Voucher
from govern.finance.ledger.queries.reports import select_opening_entries


def list_entries_by_hand(row: LineRow) -> Sequence[Entry]:
    """Return the entries that move the line's amount on its account around its day, and that have no line yet."""
    day = row.movement.booked_on
    moved = select(func.sum(Leg.minor)).where(
        Leg.entry_id == Entry.id,
        Leg.account_code == row.account.ledger_account,
        Leg.currency == row.movement.currency,
    )
    # A transfer between two of our accounts is one entry with two lines, of opposite amounts.
    with_line = select(LineBooking.entry_id).where(
        LineBooking.entry_id.is_not(None),
        LineBooking.undone_at.is_(None),
        LineBooking.amount_minor == row.line.amount_minor,
    )
    reversed_entries = select(Entry.reverses_id).where(Entry.reverses_id.is_not(None)).correlate(None)
    statement = select(Entry).where(
        Entry.id.in_(select(Voucher.entry_id)),
        Entry.booked_on.between(day - SAME_MONEY_DAYS, day + SAME_MONEY_DAYS),
        Entry.reverses_id.is_(None),
        Entry.id.not_in(reversed_entries),
        Entry.id.not_in(select_opening_entries()),
        Entry.id.not_in(with_line),
        moved.scalar_subquery() == row.line.amount_minor,
    )
    return db.session.scalars(statement.order_by(Entry.booked_on, Entry.id)).all()
