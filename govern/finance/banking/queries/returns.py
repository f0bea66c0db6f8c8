"""Which payment the bank has taken back with a line of money out."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row, func, select

from govern.bankfiles.placeholders import real_reference
from govern.extensions import db
from govern.finance.banking.models import BankLine, LineBooking
from govern.finance.banking.queries.lines import LineRow, get_collector
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.dues.models import Payment
from govern.people.members.queries.register import member_card

MOST_RETURNS = 10


def list_returnable(row: LineRow) -> Sequence[Row[Any]]:
    """Return the payments that a line of money out may be the return of, the likely ones first.

    A row has the ``Payment``, the ``code`` and ``name`` of its member, and ``same``: whether it came from the same
    account or has the same reference.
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
    returned_id, charges = get_collector().returned().subquery().c
    amount_fits |= Payment.id.in_(select(returned_id).where(charges + Payment.amount_minor == returned_minor))
    # A payment that was taken back by hand still waits for its line, if it came through the bank and has none yet.
    came_through_bank = of_line.c.payment_id.is_not(None) | Payment.id.in_(select(returned_id))
    with_return_line = select(LineBooking.payment_id).where(LineBooking.kind == BookingKind.RETURN)
    waits_for_line = came_through_bank & Payment.id.not_in(with_return_line)
    statement = (
        select(Payment, member_card.c.code, member_card.c.name, func.coalesce(same, False).label("same"))
        .join(member_card, member_card.c.id == Payment.member_id)
        .outerjoin(of_line, of_line.c.payment_id == Payment.id)
        .where(
            amount_fits,
            Payment.reversed_on.is_(None) | waits_for_line,
            Payment.received_on <= row.movement.booked_on,
        )
        .order_by(
            func.coalesce(same, False).desc(),
            Payment.reversed_on.is_(None),
            Payment.received_on.desc(),
            Payment.id.desc(),
        )
        .limit(MOST_RETURNS)
    )
    return db.session.execute(statement).all()
