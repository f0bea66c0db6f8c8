"""Taking the bookings of a line back, so that it is open again."""

from sqlalchemy import delete, select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankLine, LineBooking
from govern.finance.banking.queries.lines import get_collector, list_bookings, load_row
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.dues.actions.accounts import first_bookable_day, lock_accounts
from govern.finance.dues.actions.movements import reverse_movement
from govern.finance.dues.actions.notices import has_vote, payment_taken_back, tell_member
from govern.finance.dues.actions.payments import reverse_payment
from govern.finance.dues.actions.restoring import check_restorable, restore_payment
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.ledger.actions.posting import reverse_entry
from govern.finance.ledger.queries.entries import find_reversal, get_entry
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language


def take_back(actor: Actor, line: BankLine, *, reason: str = "") -> None:
    """Take the bookings of a line back, so that it is open again.

    Each is reversed on its own day. The line is booked again on that day, so with a later one it would count twice.
    Refuse a line whose payment has been returned since.
    """
    lock_accounts()
    bookings = list_bookings(line)
    if not bookings:
        raise RuleBrokenError(_("This transaction has not been booked."))
    payment_ids = [booking.payment_id for booking in bookings if booking.kind == BookingKind.PAYMENT]
    returns = select(LineBooking.id).where(
        LineBooking.kind == BookingKind.RETURN,
        LineBooking.payment_id.in_(payment_ids),
        LineBooking.undone_at.is_(None),
    )
    if db.session.scalar(returns.limit(1)):
        raise RuleBrokenError(
            _("The bank has returned a payment in this transaction, so its entry cannot be reversed.")
        )
    # Reversing a refund calls the bank back to reopen its line, so the bookings are marked as undone first.
    for booking in bookings:
        booking.undone_at = clock.now()
    db.session.flush()
    for booking in bookings:
        why = reason or in_cluster_language(_("The bank transaction was booked incorrectly"))
        _reverse_booking(actor, booking, why)
    db.session.flush()
    _forget_account(line.counter_account)
    booking_ids = [booking.id for booking in bookings]
    record(actor, "bank_line.reopened", "bank_line", line.id, after={"bookings": booking_ids})


def reopen_lines_of(actor: Actor, entry_id: int) -> None:
    """Reopen the lines that were booked as an entry, or matched to it, now that it is reversed."""
    lines = select(BankLine).join(LineBooking).where(LineBooking.entry_id == entry_id, LineBooking.undone_at.is_(None))
    for line in db.session.scalars(lines).all():
        take_back(actor, line)


def _forget_account(account: str) -> None:
    """Forget an account for the members that no longer have a payment from it, so that a mistake is not repeated."""
    payers = (
        select(Payment.member_id)
        .join(LineBooking, LineBooking.payment_id == Payment.id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .where(BankLine.counter_account == account, LineBooking.undone_at.is_(None))
    )
    db.session.execute(
        delete(AccountMemory).where(AccountMemory.account == account, AccountMemory.member_id.not_in(payers))
    )


def _reverse_booking(actor: Actor, booking: LineBooking, reason: str) -> None:
    """Reverse what one booking did in the books, on its own day or else the first open one."""
    if booking.kind == BookingKind.KNOWN:
        # It was recorded by hand before the line came, so it stays.
        return
    if booking.kind in (BookingKind.REFUND, BookingKind.WITHHELD):
        made = db.session.scalars(select(AccountMovement).where(AccountMovement.entry_id == booking.entry_id)).one()
        if made.can_be_reversed:
            reverse_movement(actor, made, on=first_bookable_day(made.on), reason=reason)
    elif booking.kind == BookingKind.RETURN:
        # Without an entry the return was recorded before the line came, so it stays.
        if booking.payment and booking.entry_id is not None:
            check_restorable(booking.payment)
            get_collector().undo_return(actor, booking.payment, reason=reason)
            restore_payment(actor, booking.payment, reason=reason)
    elif payment := booking.payment:
        day = payment.received_on
        # The collector reverses the payment of its own debit, which then waits for the bank again.
        was_our_debit = get_collector().uncredit(actor, payment, on=day, reason=reason)
        if not was_our_debit and payment.reversed_on is None:
            had_vote = has_vote(payment.member_id, day)
            reverse_payment(actor, payment, on=day, reason=reason)
            tell_member(payment_taken_back(payment, day, returned=False), had_vote=had_vote)
    elif booking.entry_id is not None:
        entry = get_entry(booking.entry_id)
        currency = load_row(booking.line_id).movement.currency
        # Somebody may have reversed it in the books already.
        if find_reversal(entry) is None:
            reverse_entry(actor, entry, booked_on=first_bookable_day(entry.booked_on), text=reason, currency=currency)
            # The other half of a transfer between our own accounts may be matched to it.
            reopen_lines_of(actor, entry.id)
