"""Which payment the bank has taken back with a line of money out."""

from collections.abc import Collection, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Row, func, literal, select, union

from govern.bankfiles.placeholders import real_reference
from govern.database import Folded
from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankLine, BankMovement, LineBooking
from govern.finance.banking.queries.lines import LineRow, get_collector
from govern.finance.banking.rules.confirming import Unconfirmed
from govern.finance.banking.rules.parts import EntryPart, Part, ReturnPart
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.dues.rules.references import SHORTEST_DIGITS
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbers import has_number
from govern.people.members.queries.register import member_card

MOST_RETURNS = 10


def list_returnable(row: LineRow, unconfirmed: Sequence[Unconfirmed]) -> Sequence[Row[Any]]:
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
    # Any other payment may come back with charges too, but only a line that points to its payer suggests that.
    is_most_of_line = Payment.amount_minor.between(returned_minor // 2 + 1, returned_minor)
    may_fit = is_most_of_line & (same | _is_payer_named(row.line))
    money_out = [entry.entry_id for entry in unconfirmed if entry.member_id and entry.minor < 0]
    is_typed_return = Payment.reversal_entry_id.in_(money_out)
    statement = (
        select(Payment, member_card.c.code, member_card.c.name, func.coalesce(same, False).label("same"))
        .add_columns(amount_fits.label("fits"))
        .join(member_card, member_card.c.id == Payment.member_id)
        .outerjoin(of_line, of_line.c.payment_id == Payment.id)
        .where(
            amount_fits | may_fit | (is_most_of_line & is_typed_return),
            Payment.reversed_on.is_(None) | is_typed_return,
            Payment.id.not_in(select(EarlyDiscount.payment_id)),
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


def find_possible_returns(line_ids: Collection[int]) -> dict[int, bool]:
    """Map the id of each bank line that may be a returned payment to whether it identifies the payer."""
    if not line_ids:
        return {}
    returned_minor = -BankLine.amount_minor
    payments = select(Payment.id).where(Payment.reversed_on.is_(None), Payment.received_on <= BankMovement.booked_on)
    payments = payments.correlate(BankLine, BankMovement)
    payers = union(
        select(AccountMemory.member_id).where(AccountMemory.account == BankLine.counter_account).correlate(BankLine),
        select(Invoice.member_id)
        .where(has_number(BankLine.reference.contains, shortest=SHORTEST_DIGITS))
        .correlate(BankLine),
        select(member_card.c.id).where(Folded(member_card.c.name) == Folded(BankLine.counterparty)).correlate(BankLine),
    )
    is_most_of_line = Payment.amount_minor.between(returned_minor // 2 + 1, returned_minor)
    statement = select(
        BankLine.id,
        payments.where(Payment.amount_minor == returned_minor).exists(),
        payments.where(is_most_of_line, Payment.member_id.in_(payers)).exists(),
    )
    rows = db.session.execute(statement.join_from(BankLine, BankMovement).where(BankLine.id.in_(line_ids)))
    return {line_id: is_named for line_id, has_amount, is_named in rows if has_amount or is_named}


def _is_payer_named(line: BankLine) -> ColumnElement[bool]:
    """Return the condition that the line has the name of a payment's member, or the number of one of its invoices."""
    invoiced = select(Invoice.member_id).where(has_number(literal(line.reference).contains, shortest=SHORTEST_DIGITS))
    return (Folded(member_card.c.name) == Folded(literal(line.counterparty))) | Payment.member_id.in_(invoiced)


def parts_of_return(row: LineRow, payment: Payment, unconfirmed: Sequence[Unconfirmed]) -> list[Part]:
    """Return the parts that book a line as the return of a payment, or confirm a return that was typed."""
    if payment.reversal_entry_id is None:
        return [ReturnPart(payment.id, -payment.amount_minor)]
    parts: list[Part] = [EntryPart(payment.reversal_entry_id, -payment.amount_minor)]
    # A line without charges leaves those that were typed to another line.
    if -row.line.amount_minor > payment.amount_minor:
        payment_id, entry_id = get_collector().charge_entries().subquery().c
        charges_id = db.session.scalar(select(entry_id).where(payment_id == payment.id))
        parts += [EntryPart(entry.entry_id, entry.minor) for entry in unconfirmed if entry.entry_id == charges_id]
    return parts
