"""What is in the books, read back as the parts from which it was booked."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import Row, Select, func, select

from govern.extensions import db
from govern.finance.banking.models import BankLine, Clearing, LineBooking
from govern.finance.banking.queries.lines import get_collector, list_bookings
from govern.finance.banking.queries.unconfirmed import select_money
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import (
    AccountPart,
    DebitPart,
    EntryPart,
    MemberPart,
    Part,
    ReturnPart,
    SettlingPart,
    WithheldPart,
)
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.dues.rules.account import MovementKind
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.costs import legs_with_uses
from govern.finance.ledger.queries.debts import list_payments_in


@dataclass(slots=True)
class BookedPart:
    """A part of a line with the rows that store it. ``part`` is None for a line that is not ours."""

    part: Part | None
    bookings: list[LineBooking]


@dataclass(frozen=True, slots=True)
class TypedMoney:
    """A member's payment, return or refund that no line has made."""

    part: Part
    member_id: int
    account: str
    day: date
    reference: str
    is_debit: bool = False


def find_payment_of(entry_id: int) -> Payment | None:
    """Return the payment that an entry books or takes back."""
    statement = select(Payment).where((Payment.entry_id == entry_id) | (Payment.reversal_entry_id == entry_id))
    return db.session.scalar(statement.execution_options(populate_existing=True))


def find_movement_of(entry_id: int) -> AccountMovement | None:
    return db.session.scalar(select(AccountMovement).filter_by(entry_id=entry_id))


def entry_of(booking: LineBooking) -> int | None:
    """Return the entry that a booking made or confirms. Earlier versions stored only the payment."""
    if booking.entry_id is not None or booking.payment is None:
        return booking.entry_id
    if booking.kind == BookingKind.RETURN:
        return booking.payment.reversal_entry_id
    return booking.payment.entry_id


def only_confirms(booking: LineBooking) -> bool:
    """Return whether the entry was there before the line. Earlier versions stored such a return without its entry."""
    return booking.kind == BookingKind.KNOWN or (booking.kind == BookingKind.RETURN and booking.entry_id is None)


def select_bookings_of(entry_ids: Collection[int] | Select[int]) -> Select[LineBooking]:
    """Select the bookings in force that made or confirm any of these entries."""
    confirming = select(Clearing.booking_id).where(Clearing.entry_id.in_(entry_ids))
    is_linked = LineBooking.entry_id.in_(entry_ids) | LineBooking.id.in_(confirming)
    return select(LineBooking).where(is_linked, LineBooking.undone_at.is_(None)).order_by(LineBooking.id)


def find_booking_of(entry_id: int) -> LineBooking | None:
    return db.session.scalar(select_bookings_of([entry_id]).limit(1))


def find_line_of(entry_id: int) -> int | None:
    """Return the line whose booking made an entry, or None if it was typed."""
    for booking in db.session.scalars(select_bookings_of([entry_id])):
        if not only_confirms(booking):
            return booking.line_id
    return None


def find_last_reversal(line_id: int) -> date | None:
    """Return the last day on which an entry that a line had made was reversed."""
    made = select(LineBooking.entry_id).where(LineBooking.line_id == line_id, LineBooking.kind != BookingKind.KNOWN)
    return db.session.scalar(select(func.max(Entry.booked_on)).where(Entry.reverses_id.in_(made)))


def _list_debits(payment_ids: Collection[int]) -> dict[int, Row[Any]]:
    """Return by payment the direct debit that collected it."""
    if not payment_ids:
        return {}
    debits = get_collector().payments().subquery()
    rows = db.session.execute(select(debits).where(debits.c.payment_id.in_(payment_ids)))
    return {row.payment_id: row for row in rows}


def list_booked_parts(line: BankLine) -> list[BookedPart]:
    """Return what a line is booked as. Its direct debits are one part."""
    bookings = list_bookings(line)
    debits = _list_debits([one.payment_id for one in bookings if one.payment_id and one.kind == BookingKind.PAYMENT])
    collected = [booking for booking in bookings if booking.payment_id in debits]
    booked = []
    if collected:
        debit_ids = tuple(sorted(debit.debit_id for debit in debits.values()))
        total_minor = sum(booking.amount_minor for booking in collected)
        booked.append(BookedPart(DebitPart(debit_ids, total_minor), collected))
    for booking in bookings:
        if booking.kind == BookingKind.OTHER and not booking.amount_minor:
            # This only moves the money of the part before it to the line's account.
            booked[-1].bookings.append(booking)
        elif booking.payment_id not in debits:
            booked.append(BookedPart(_read_part(booking), [booking]))
    return booked


def _read_part(booking: LineBooking) -> Part | None:
    entry_id = entry_of(booking)
    minor = booking.amount_minor
    if entry_id is None:
        return None
    if only_confirms(booking):
        return EntryPart(entry_id, minor)
    if booking.payment and booking.kind == BookingKind.RETURN:
        return ReturnPart(booking.payment.id, minor)
    if booking.payment:
        return MemberPart(booking.payment.member_id, minor)
    if booking.kind in (BookingKind.REFUND, BookingKind.WITHHELD):
        return _read_movement(db.session.scalars(select(AccountMovement).filter_by(entry_id=entry_id)).one())
    if payments := list_payments_in(entry_id):
        return SettlingPart(payments[0].debt_id, payments[0].cost_id, minor)
    leg = next(leg for leg in legs_with_uses(entry_id) if leg.minor == -minor)
    return AccountPart(leg.account, minor, leg.fund, booking.reason, leg.use)


def _read_movement(movement: AccountMovement) -> Part:
    if movement.kind is MovementKind.WITHHELD:
        return WithheldPart(movement.member_id, -movement.amount_minor)
    return MemberPart(movement.member_id, -movement.amount_minor)


def find_typed(entry_id: int) -> TypedMoney | None:
    """Return a member's money as it was typed. Return None for any other entry, and for one that is reversed."""
    money = db.session.execute(select_money(Entry.id == entry_id)).first()
    if money is None:
        return None
    if movement := find_movement_of(entry_id):
        return TypedMoney(_read_movement(movement), movement.member_id, money.account_code, movement.on, movement.text)
    payment = find_payment_of(entry_id)
    if payment is None:
        return None
    debit = _list_debits([payment.id]).get(payment.id)
    part: Part = MemberPart(payment.member_id, payment.amount_minor)
    if payment.reversed_on and entry_id == payment.reversal_entry_id:
        part = ReturnPart(payment.id, -payment.amount_minor)
        if debit:
            part = ReturnPart(payment.id, -payment.amount_minor, debit.charges_minor, debit.end_reason)
        return TypedMoney(
            part, payment.member_id, money.account_code, payment.reversed_on, reference="", is_debit=bool(debit)
        )
    if debit:
        part = DebitPart((debit.debit_id,), payment.amount_minor)
    return TypedMoney(
        part, payment.member_id, money.account_code, payment.received_on, payment.reference, is_debit=bool(debit)
    )
