"""Derive clearings and corrections from what earlier versions stored. No stored row changes."""

from collections import Counter, defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import date, timedelta
from typing import Any

from sqlalchemy import func, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, BankMovement, Clearing, EarlierBooks, LineBooking
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.queries.unconfirmed import select_moved
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import is_within
from govern.finance.dues.models import AccountMovement, EarlyDiscount, Payment
from govern.finance.dues.rules.account import MovementKind
from govern.finance.ledger.models import Entry, EntryCorrection
from govern.kernel.actor import SYSTEM
from govern.kernel.currency import grouped
from govern.services.audit.actions import record

LONGEST_DELAY = timedelta(days=90)
NAMED = 20
"""How many unconfirmed entries of an account the upgrade prints."""


def link_earlier_books(list_returned_debits: Callable[[], Mapping[int, int | None]]) -> list[str]:
    """Link the books of an earlier version to their statements, once. Tell the operator what is left over.

    ``list_returned_debits`` gives the payment of each direct debit that came back, with the entry of its charges.
    """
    earlier = db.session.scalar(select(EarlierBooks).where(~EarlierBooks.is_linked))
    if earlier is None:
        return []
    returned_debits = list_returned_debits()
    known = set(db.session.scalars(select(EntryCorrection.entry_id)))
    for entry_id, reversal_id in [*_list_mistaken_payments(returned_debits), *_list_mistaken_movements()]:
        if entry_id not in known:
            db.session.add(EntryCorrection(entry_id=entry_id, reversal_id=reversal_id))
    db.session.flush()
    unlinked = _link_lines(returned_debits)
    earlier.closed_through = _settled_through(earlier.closed_through)
    earlier.is_linked = True
    db.session.flush()
    record(SYSTEM, "bank_line.linked", "cluster", 1, after={"lines": unlinked})
    notes = [f"Bank transaction {key} is booked, but the books do not hold its money. Correct it." for key in unlinked]
    return notes + _describe_leftovers()


def _settled_through(closed_through: date | None) -> date | None:
    """Return the last closed day whose money can no longer be on its way to the bank."""
    days = select(func.max(BankMovement.booked_on)).join(BankLine).join(LineBooking)
    booked_until = db.session.scalar(days.where(LineBooking.undone_at.is_(None)))
    if closed_through is None or booked_until is None:
        return None
    return min(closed_through, booked_until - LONGEST_DELAY)


def _list_mistaken_payments(returned_debits: Mapping[int, int | None]) -> Sequence[Any]:
    """Return the entry and the reversal of each payment that was taken back as a mistake, not by the bank."""
    bookings = select(LineBooking.id).where(LineBooking.payment_id == Payment.id)
    statement = (
        select(Payment.entry_id, Payment.reversal_entry_id)
        .join(Entry, Entry.id == Payment.reversal_entry_id)
        .where(
            Payment.id.not_in(select(EarlyDiscount.payment_id)),
            Payment.id.not_in(list(returned_debits)),
            ~bookings.where(LineBooking.undone_at.is_(None)).exists(),
            # Since 0.3.0, whose entries have a wording, only a return has a later day. Before, a mistake had one too.
            # If such a payment did come back, neither of its lines is booked yet, and both can be booked anew.
            or_(Payment.reversed_on == Payment.received_on, Entry.text_wording.is_(None)),
        )
    )
    return db.session.execute(statement).all()


def _list_mistaken_movements() -> Sequence[Any]:
    """Return the entry and the reversal of each refund or withheld tax that was taken back."""
    counter = aliased(AccountMovement)
    statement = (
        select(AccountMovement.entry_id, counter.entry_id)
        .join(counter, counter.reverses_id == AccountMovement.id)
        .where(AccountMovement.kind.in_([MovementKind.REFUND, MovementKind.WITHHELD]))
    )
    return db.session.execute(statement).all()


def _link_lines(returned_debits: Mapping[int, int | None]) -> list[int]:
    """Store the clearings of every booked line. Return the lines whose entries do not make them up, which get none."""
    left: dict[int, Counter[str]] = defaultdict(Counter)
    for entry_id, code, minor in db.session.execute(select_moved()):
        left[entry_id][code] = int(minor)
    unlinked = []
    for (line_id, code), bookings in _list_unlinked_bookings().items():
        clearings = []
        for booking in bookings:
            clearings += _draft_clearings(booking, code, left, returned_debits)
        totals: Counter[str] = Counter()
        for clearing in clearings:
            totals[clearing.account_code] += clearing.amount_minor
        if totals != Counter({code: sum(booking.amount_minor for booking in bookings)}):
            # Before 0.3.0 a line stayed booked when its entry was reversed in the books.
            unlinked.append(line_id)
            continue
        db.session.add_all(clearings)
        for clearing in clearings:
            left[clearing.entry_id][clearing.account_code] -= clearing.amount_minor
    return unlinked


def _list_unlinked_bookings() -> dict[tuple[int, str], list[LineBooking]]:
    """Return the bookings of the lines that have no clearings, by line and its ledger account."""
    stands = LineBooking.undone_at.is_(None)
    linked = select(LineBooking.line_id).join(Clearing).where(stands).correlate(None)
    statement = (
        select(LineBooking, BankAccount.ledger_account)
        .join_from(LineBooking, BankLine)
        .join(BankMovement)
        .join(BankAccount)
        .where(stands, LineBooking.kind != BookingKind.NOT_OURS, LineBooking.line_id.not_in(linked))
        .options(joinedload(LineBooking.payment))
        .order_by(LineBooking.id)
    )
    bookings = defaultdict(list)
    for booking, code in db.session.execute(statement):
        bookings[booking.line_id, code].append(booking)
    return bookings


def _draft_clearings(
    booking: LineBooking, own: str, left: Mapping[int, Counter[str]], returned_debits: Mapping[int, int | None]
) -> list[Clearing]:
    """Return what a booking on the ledger account ``own`` confirms of the money that is ``left`` of each entry."""
    clearings = []
    for entry_id, minor in _list_shares(booking, returned_debits):
        moved = left[entry_id or 0]
        for code, left_minor in moved.items():
            if booking.amount_minor == 0:
                # It moved typed money to the line's account, so both of its sides are confirmed.
                cleared = left_minor
            elif (code == own or own not in moved) and is_within(minor, left_minor):
                cleared = minor
            else:
                cleared = 0
            if cleared:
                clearings.append(
                    Clearing(booking_id=booking.id, entry_id=entry_id, account_code=code, amount_minor=cleared)
                )
    return clearings


def _list_shares(booking: LineBooking, returned_debits: Mapping[int, int | None]) -> list[tuple[int | None, int]]:
    """Return the entries that a booking stands for, each with its share of the amount."""
    payment = booking.payment
    if payment is None:
        return [(booking.entry_id, booking.amount_minor)]
    if booking.kind != BookingKind.RETURN:
        return [(payment.entry_id, booking.amount_minor)]
    # The return of a direct debit includes the bank's charges, which have an entry of their own.
    charges = booking.amount_minor + payment.amount_minor
    return [(payment.reversal_entry_id, -payment.amount_minor), (returned_debits.get(payment.id), charges)]


def _describe_leftovers() -> list[str]:
    notes = []
    for comparison in list_comparisons():
        currency = comparison.currency
        if comparison.brought_minor:
            amount = grouped(comparison.brought_minor, currency)
            notes.append(f"{comparison.name}: {currency} {amount} between books and bank is brought forward.")
        if overdue := comparison.overdue:
            notes.append(f"{comparison.name}: entries that are on no statement: {len(overdue)}. Check them under Bank.")
        for money in overdue[:NAMED]:
            notes.append(f"  {money.on}  {currency} {grouped(money.minor, currency)}  {money.text}")
    return notes
