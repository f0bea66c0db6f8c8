"""Where a line and something typed may be the same money, whichever came first."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, Row, false, select

from govern.extensions import db
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.accounts import list_account_rows
from govern.finance.banking.queries.lines import LineRow, count_open
from govern.finance.banking.queries.unconfirmed import list_unconfirmed, select_cleared, select_member_of, select_money
from govern.finance.banking.rules.confirming import LATE_AT_BANK, Matcher, Unconfirmed
from govern.finance.dues.models import Payment
from govern.finance.ledger.models import Entry
from govern.finance.ledger.rules.bills import A_FEW_DAYS


def list_unconfirmed_for(rows: Sequence[LineRow]) -> list[Unconfirmed]:
    """Return all the money in the books that these lines could confirm."""
    first_day = min(row.movement.booked_on for row in rows)
    return list_unconfirmed(others_from=first_day - LATE_AT_BANK)


def list_candidates(row: LineRow) -> list[Unconfirmed]:
    """Return the unconfirmed entries with the line's amount."""
    matcher = Matcher(list_unconfirmed_for([row]))
    return matcher.find(row.line.amount_minor, row.ledger_account, row.movement.booked_on, ())


def find_same_money(account: str, minor: int, day: date, member_id: int | None) -> Row[Entry, int] | None:
    """Return (Entry, minor) of the nearest money in the books that somebody seems to be typing a second time."""
    is_returned = Entry.id.in_(select(Payment.entry_id).where(Payment.reversed_on.is_not(None)))
    money = select_money(Entry.booked_on.between(day - LATE_AT_BANK, day + LATE_AT_BANK), ~is_returned).subquery()
    owner = select_member_of(money.c.entry_id)
    has_amount = (money.c.minor == minor) & (money.c.account_code == account)
    is_own: ColumnElement[bool] = false()
    if member_id is not None:
        has_amount &= owner.is_(None)
        is_own = (owner == member_id) & ((money.c.minor > 0) == (minor > 0))
    is_near = Entry.booked_on.between(day - A_FEW_DAYS, day + A_FEW_DAYS)
    fits = (has_amount | is_own) & (money.c.minor == minor) & is_near
    if _has_no_line_left(account, minor, day):
        is_confirmed = Entry.id.in_(select(select_cleared().subquery().c.entry_id))
        fits |= (has_amount | is_own) & is_confirmed
    statement = select(Entry, money.c.minor).join(money, money.c.entry_id == Entry.id).where(fits).order_by(Entry.id)
    rows = db.session.execute(statement).all()
    return min(rows, key=lambda row: (row.minor != minor, abs(row.Entry.booked_on - day)), default=None)


def _has_no_line_left(account: str, minor: int, day: date) -> bool:
    """Return whether statements reach the day, and have no open line of the amount. Then it may be a booked one."""
    last_days = [row.last_day for row in list_account_rows() if row.account.ledger_account == account and row.last_day]
    return day <= max(last_days, default=date.min) and not count_open(BankLine.amount_minor == minor)
