"""Booking a line: its parts go into the books, and the line confirms their entries."""

from collections.abc import Mapping, Sequence

from sqlalchemy import Select, delete, select

from govern.extensions import db
from govern.finance.banking.actions.kept_fees import note_kept_fee
from govern.finance.banking.actions.own_payments import follow_matched_payment
from govern.finance.banking.actions.posting import LONGEST_TEXT, Origin, Posted, post_for_line, post_parts
from govern.finance.banking.models import AccountMemory, BankLine, Clearing, LineBooking
from govern.finance.banking.queries.candidates import list_candidates
from govern.finance.banking.queries.limits import check_limits
from govern.finance.banking.queries.lines import LineRow, get_collector, is_open, open_among
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import AccountPart, Part, check_parts
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.models import Payment
from govern.finance.ledger.rules.chart import BANK_CHARGES
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster


def book_line(actor: Actor, line: BankLine, parts: Sequence[Part], *, reason: str = "") -> list[Posted]:
    """Book an open line as parts that add up to it. ``reason`` says why its members were chosen."""
    row = _lock_open_line(line)
    check_parts(parts, line.amount_minor, row.movement.currency)
    check_limits(actor, row, parts)
    follow_matched_payment(actor, row, parts)
    posted = add_parts(actor, row, parts, reason=reason)
    note_kept_fee(actor, line, parts)
    if not line.charge:
        _book_charges_beside(actor, row)
    return posted


def add_parts(actor: Actor, row: LineRow, parts: Sequence[Part], *, reason: str = "") -> list[Posted]:
    """Post parts of a line and link them to it. The caller sees to it that all its parts add up."""
    # Charges alone can be booked in the currency of the bank account.
    if not all(isinstance(part, AccountPart) and part.is_charge for part in parts):
        _check_currency(row)
    reference = row.line.reference or row.line.end_to_end_id
    origin = Origin(row.ledger_account, row.movement.booked_on, reference[:LONGEST_TEXT], row)
    posted = post_parts(actor, origin, parts)
    # Each part was compared with its entry before any was linked, so two could confirm the same money.
    if len({one.entry_id for one in posted}) != len(posted):
        raise RuleBrokenError(_("That entry does not match this transaction. Choose again."))
    for one in posted:
        link_entry(actor, row, one, reason=reason)
    _remember_payers(row.line)
    return posted


def link_entry(actor: Actor, row: LineRow, posted: Posted, *, reason: str = "") -> None:
    """Store that a line confirms an entry. Money that was typed on another account moves to that of the line."""
    booking = LineBooking(
        kind=posted.kind.value,
        amount_minor=posted.minor,
        payment_id=posted.payment_id,
        entry_id=posted.entry_id,
        reason=reason if posted.kind is BookingKind.PAYMENT else posted.text,
    )
    _store_booking(actor, row.line, booking, {posted.account: posted.minor})
    if posted.account == row.ledger_account:
        return
    text = row.line.reference[:LONGEST_TEXT] or row.account.name
    transfer = post_for_line(actor, row, text, against=posted.account, minor=posted.minor)
    move = LineBooking(kind=BookingKind.OTHER.value, amount_minor=0, entry_id=transfer.id, reason="")
    _store_booking(actor, row.line, move, {posted.account: -posted.minor, row.ledger_account: posted.minor})


def set_aside(actor: Actor, line: BankLine, *, reason: str = "") -> None:
    """Mark a line as not ours. Nothing is entered in the books."""
    row = _lock_open_line(line)
    check_limits(actor, row, parts=[])
    follow_matched_payment(actor, row, parts=[])
    booking = LineBooking(kind=BookingKind.NOT_OURS.value, amount_minor=line.amount_minor, reason=reason)
    _store_booking(actor, line, booking, {})


def _store_booking(actor: Actor, line: BankLine, booking: LineBooking, cleared: Mapping[str, int]) -> None:
    """Store and log a booking, with what it confirms of its entry on each ledger account."""
    booking.line_id = line.id
    booking.reason = booking.reason[:LONGEST_TEXT]
    booking.at = clock.now()
    booking.user_id = actor.user_id
    db.session.add(booking)
    db.session.flush()
    for account, minor in cleared.items():
        if minor:
            db.session.add(
                Clearing(booking_id=booking.id, entry_id=booking.entry_id, account_code=account, amount_minor=minor)
            )
    db.session.flush()
    after = {
        "line": line.id,
        "as": booking.kind,
        "amount_minor": booking.amount_minor,
        "payment": booking.payment_id,
        "reason": booking.reason,
    }
    record(actor, "bank_line.booked", "bank_line", line.id, after=after)


def _lock_open_line(line: BankLine) -> LineRow:
    """Take the lock of the books and read the line again. Refuse one that somebody has booked meanwhile."""
    lock_accounts()
    rows = open_among([line.id])
    if not rows:
        raise RuleBrokenError(_("This transaction has already been matched."))
    return rows[0]


def _check_currency(row: LineRow) -> None:
    if row.movement.currency != get_cluster().currency:
        raise RuleBrokenError(
            _(
                "The bank account is in %(currency)s, but the cluster's accounts are in %(currency2)s.",
                currency=row.movement.currency,
                currency2=get_cluster().currency,
            )
        )


def _select_payers() -> Select[int]:
    return (
        select(Payment.member_id)
        .join(LineBooking, LineBooking.payment_id == Payment.id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .where(LineBooking.undone_at.is_(None), LineBooking.amount_minor > 0)
    )


def _remember_payers(line: BankLine) -> None:
    """Remember who paid from the sender's account, so that its next payment is proposed for them."""
    account = line.counter_account
    if not account:
        return
    known = select(AccountMemory.member_id).where(AccountMemory.account == account)
    # The money of a direct debit comes from the bank's own account.
    collected = select(get_collector().payments().subquery().c.payment_id)
    payers = _select_payers().where(
        BankLine.id == line.id, Payment.member_id.not_in(known), Payment.id.not_in(collected)
    )
    for member_id in db.session.scalars(payers.distinct()).all():
        db.session.add(AccountMemory(account=account, member_id=member_id, learned_at=clock.now()))
    db.session.flush()


def forget_payers(account: str) -> None:
    """Forget an account for the members that no longer have a payment from it, so that a mistake is not repeated."""
    payers = _select_payers().where(BankLine.counter_account == account)
    db.session.execute(
        delete(AccountMemory).where(AccountMemory.account == account, AccountMemory.member_id.not_in(payers))
    )


def _book_charges_beside(actor: Actor, row: LineRow) -> None:
    """Book the charges that the bank lists in the same movement. They are the cluster's cost, not the member's."""
    charges = select(BankLine).where(BankLine.movement_id == row.movement.id, BankLine.charge.is_(True), is_open())
    for charge in db.session.scalars(charges.order_by(BankLine.id)).all():
        # One that may have been typed stays open, so that a person can match it.
        if not list_candidates(row._replace(line=charge)):
            book_line(actor, charge, [AccountPart(BANK_CHARGES, charge.amount_minor)])
