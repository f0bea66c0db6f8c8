"""Whether the books agree with the bank, and what that means for closing a period."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, ScalarSelect, Select, case, func, or_, select

from govern.extensions import db
from govern.finance.banking.models import BankLine, BankMovement, LineBooking
from govern.finance.banking.queries.accounts import AccountRow, read_statements, rows_up_to
from govern.finance.banking.queries.lines import count_open, is_open, is_set_aside
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import select_balance
from govern.finance.ledger.rules.periods import ClosingPoint
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext


@dataclass(frozen=True, slots=True)
class Agreement:
    """Money at the bank on a day: what the statements say, what the books say, and what explains the difference.

    ``waiting_minor``: of lines that are not in the books of that day; ``aside_minor``: of those set aside as not ours.
    """

    on: date
    currency: str
    bank_minor: int
    books_minor: int
    waiting_minor: int
    aside_minor: int

    @property
    def missing_minor(self) -> int:
        """Return what the books still lack once every line is booked; 0 when both agree."""
        return self.bank_minor - self.books_minor - self.waiting_minor - self.aside_minor


def find_agreement(rows: Sequence[AccountRow]) -> Agreement | None:
    """Compare books and bank on the last day of the statements.

    Return None unless all accounts end on the same day, in one currency, with a balance: only then is there one sum.
    """
    days = {row.last_day for row in rows}
    currencies = {row.account.currency for row in rows}
    if len(days) != 1 or len(currencies) > 1:
        return None
    day = days.pop()
    if day is None or any(row.balance_minor is None for row in rows):
        return None
    ledger_accounts = {row.account.ledger_account for row in rows}
    statement = select(
        select_balance(ledger_accounts, day).scalar_subquery(),
        _sum_lines(is_open(), day) + _sum_booked_after(day) - _sum_undone_after(day),
        _sum_lines(is_set_aside(), day),
        *[_bank_balance(row, day) for row in rows],
    )
    books, waiting, aside, *balances = db.session.execute(statement).one()
    return Agreement(
        on=day,
        currency=currencies.pop(),
        bank_minor=int(sum(balances)),
        books_minor=int(books),
        waiting_minor=int(waiting),
        aside_minor=int(aside),
    )


def _bank_balance(row: AccountRow, day: date) -> ColumnElement[int]:
    """Select an account's balance on ``day``: the one that the bank named, with the lines between the two days."""
    own = BankMovement.account_id == row.account.id
    return _sum_lines(own, day) - _sum_lines(own, row.balance_on or day) + (row.balance_minor or 0)


def _sum_lines(condition: ColumnElement[bool], until: date) -> ScalarSelect[int]:
    return (
        select(func.coalesce(func.sum(BankLine.amount_minor), 0))
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .where(condition, BankMovement.booked_on <= until)
        .scalar_subquery()
    )


def _select_bookings(until: date) -> Select[int, int]:
    """Select the entry and the amount of each booking of the lines up to a day, undone or not."""
    payment_entry = case((LineBooking.amount_minor > 0, Payment.entry_id), else_=Payment.reversal_entry_id)
    return (
        select(Entry.id, LineBooking.amount_minor)
        .select_from(LineBooking)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .outerjoin(Payment, Payment.id == LineBooking.payment_id)
        .join(Entry, Entry.id == func.coalesce(LineBooking.entry_id, payment_entry))
        .where(BankMovement.booked_on <= until)
    )


def _sum_bookings(bookings: Select[int, int]) -> ScalarSelect[int]:
    return select(func.coalesce(func.sum(bookings.subquery().c.amount_minor), 0)).scalar_subquery()


def _sum_booked_after(day: date) -> ScalarSelect[int]:
    """Sum what came too late for its period, and is in the books only after ``day``. That may be part of a line."""
    return _sum_bookings(_select_bookings(day).where(LineBooking.undone_at.is_(None), Entry.booked_on > day))


def _sum_undone_after(day: date) -> ScalarSelect[int]:
    """Sum the undone bookings that the books of ``day`` still hold, because their period was closed."""
    later = select(Entry.id).where(Entry.booked_on > day).correlate(None)
    reversed_entries = select(Entry.reverses_id).where(Entry.booked_on > day).correlate(None)
    reversed_movements = select(AccountMovement.reverses_id).where(AccountMovement.entry_id.in_(later)).correlate(None)
    is_reversed_later = or_(
        Entry.id.in_(reversed_entries),
        Entry.id.in_(select(AccountMovement.entry_id).where(AccountMovement.id.in_(reversed_movements))),
        (Payment.reversed_on == Payment.received_on) & Payment.reversal_entry_id.in_(later),
    )
    undone = _select_bookings(day).where(LineBooking.undone_at.is_not(None), Entry.booked_on <= day, is_reversed_later)
    # One entry may have been matched and untied several times.
    return _sum_bookings(undone.distinct())


def closing_points(last_on: date) -> list[ClosingPoint]:
    """Return what the treasurer should know of the bank before closing a period. None of it stops the closing."""
    statements = read_statements()
    accounts = rows_up_to(statements, None)
    if not accounts:
        return []
    points = []
    agreement = find_agreement(rows_up_to(statements, last_on))
    if agreement is not None and _is_known(statements, last_on):
        points.append(_describe_agreement(agreement))
    points.append(_describe_statements(accounts, last_on))
    points.append(_describe_open_lines(last_on))
    return points


def _is_known(statements: Sequence[Any], day: date) -> bool:
    """Return whether the bank's files reach back to ``day``. Those that begin later say nothing of its balance."""
    if any(statement.last_day <= day for statement in statements):
        return True
    earlier = select(BankMovement.id).where(BankMovement.booked_on <= day)
    return db.session.scalar(earlier.limit(1)) is not None


def _describe_agreement(agreement: Agreement) -> ClosingPoint:
    if agreement.missing_minor and agreement.waiting_minor:
        # A line that waits may be something that was recorded by hand, so the difference is not known yet.
        text = _(
            "On %(day)s the bank shows %(bank)s and the books show %(books)s. Book or match any open transactions, "
            "then compare again.",
            day=agreement.on,
            bank=Money(agreement.bank_minor, agreement.currency),
            books=Money(agreement.books_minor, agreement.currency),
        )
    elif agreement.missing_minor:
        difference = Money(abs(agreement.missing_minor), agreement.currency)
        text = _("The books and the bank differ by %(amount)s on %(day)s.", amount=difference, day=agreement.on)
    elif agreement.waiting_minor:
        text = _(
            "The books agree with the bank on %(day)s, apart from %(amount)s in transactions not booked in "
            "this period.",
            day=agreement.on,
            amount=Money(abs(agreement.waiting_minor + agreement.aside_minor), agreement.currency),
        )
    elif agreement.aside_minor:
        aside = Money(abs(agreement.aside_minor), agreement.currency)
        text = _(
            "The books agree with the bank on %(day)s, apart from %(amount)s marked as not ours.",
            day=agreement.on,
            amount=aside,
        )
    else:
        text = _("The books agree with the bank on %(day)s.", day=agreement.on)
    return ClosingPoint(text, not agreement.missing_minor)


def _describe_statements(accounts: Sequence[AccountRow], last_on: date) -> ClosingPoint:
    """Say whether the statements of every account reach to the end of the period."""
    missing = [row.account.name for row in accounts if row.last_day is None]
    if missing:
        text = _("Bank statements are missing: %(accounts)s.", accounts=missing)
        is_complete = False
    else:
        covered_until = min(row.last_day for row in accounts if row.last_day is not None)
        text = _("You have bank statements up to %(day)s.", day=covered_until)
        is_complete = covered_until >= last_on
    return ClosingPoint(text, is_complete)


def _describe_open_lines(last_on: date) -> ClosingPoint:
    waiting = count_open(BankMovement.booked_on <= last_on)
    if waiting:
        text = ngettext(
            "%(num)s bank transaction in this period has not been booked.",
            "%(num)s bank transactions in this period have not been booked.",
            waiting,
        )
    else:
        text = _("Every bank transaction has been booked.")
    return ClosingPoint(text, not waiting)
