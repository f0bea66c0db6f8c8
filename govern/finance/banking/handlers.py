"""What the bank does when a payment or a refund is taken back on the pages of dues."""

from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.reopening import take_back
from govern.finance.banking.models import BankLine, LineBooking
from govern.finance.banking.queries.lines import get_collector, list_bookings
from govern.finance.dues.models import Payment
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


def follow_withdrawn(actor: Actor, payment: Payment, on: date, reason: str) -> None:
    """Reopen the line of a payment that was recorded wrongly. A debit without a line waits for the bank again."""
    line = db.session.scalar(
        select(BankLine).join(LineBooking).where(LineBooking.payment_id == payment.id, LineBooking.undone_at.is_(None))
    )
    if line is None:
        get_collector().uncredit(actor, payment, on=on, reason=reason)
        return
    payments = [booking.payment for booking in list_bookings(line) if booking.payment]
    if len(payments) > 1:
        # A line is reopened as a whole, which would also take back the payments of the other members.
        raise RuleBrokenError(_("This payment is one of several in a bank transaction. Reverse its entry under Bank."))
    take_back(actor, line, reason=reason)


def follow_returned(actor: Actor, payment: Payment, on: date, reason: str) -> None:
    """Mark the direct debit of a payment as returned, if it has one."""
    get_collector().give_back(actor, payment, on=on, reason=reason, charges_minor=0)


def follow_movement(actor: Actor, entry_id: int) -> None:
    """Reopen the line of money out that was booked as an entry which is now withdrawn."""
    line = db.session.scalar(
        select(BankLine)
        .join(LineBooking)
        .where(LineBooking.entry_id == entry_id, LineBooking.undone_at.is_(None), LineBooking.amount_minor < 0)
    )
    if line is not None:
        take_back(actor, line)
