"""Where a line of the bank and something entered by hand may be the same money, whichever came first."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from sqlalchemy import exists, select

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, BankMovement, LineBooking
from govern.finance.banking.queries.lines import LineRow, is_open, is_set_aside, list_recorded, list_refunds_near
from govern.finance.banking.queries.recorded_returns import is_entry_of_return, list_return_days
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.same_money import (
    SAME_MONEY_DAYS,
    KnownPaymentError,
    is_by_hand,
    known_payment_error,
    select_money,
)
from govern.finance.ledger.rules.chart import BANK
from govern.kernel.messages import gettext as _


def list_entries_by_line(rows: Sequence[LineRow]) -> dict[int, list[Entry]]:
    """Return by line the entries that move its amount on its account around its day, and that have no line yet."""
    days = [row.movement.booked_on for row in rows]
    money = select_money(min(days), max(days)).where(is_by_hand() | is_entry_of_return()).subquery()
    # A transfer between two of our accounts is one entry with two lines, of opposite amounts.
    has_line = exists().where(
        LineBooking.entry_id == money.c.entry_id,
        LineBooking.undone_at.is_(None),
        LineBooking.amount_minor == money.c.minor,
    )
    statement = (
        select(Entry, money.c.account_code, money.c.currency, money.c.minor)
        .join(money, money.c.entry_id == Entry.id)
        .where(~has_line)
        .order_by(Entry.booked_on, Entry.id)
    )
    by_money = defaultdict(list)
    for entry, account, currency, minor in db.session.execute(statement):
        by_money[account, currency, int(minor)].append(entry)

    by_line = {}
    for row, day in zip(rows, days, strict=True):
        alike = by_money[row.account.ledger_account, row.movement.currency, row.line.amount_minor]
        by_line[row.line.id] = [entry for entry in alike if abs(entry.booked_on - day) <= SAME_MONEY_DAYS]
    return by_line


def list_entries_by_hand(row: LineRow) -> Sequence[Entry]:
    return list_entries_by_line([row])[row.line.id]


def find_recorded_day(minor: int, day: date) -> date | None:
    """Return the day of a payment, refund or return of this amount that was recorded by hand and has no line yet."""
    if minor < 0:
        days = [refund.on for refund in list_refunds_near(-minor, day)]
        days += list_return_days(-minor, day)
    else:
        days = [payment.received_on for payment in list_recorded(day, day) if payment.amount_minor == minor]
    return min(days, default=None)


def check_not_booked(account: str, minor: int, day: date) -> None:
    """Refuse money that the books already have from a line of the bank, or as a member's payment or refund."""
    booked = (
        select(BankMovement.booked_on)
        .join(BankLine, BankLine.movement_id == BankMovement.id)
        .join(BankAccount, BankAccount.id == BankMovement.account_id)
        .where(
            BankAccount.ledger_account == account,
            BankLine.amount_minor == minor,
            BankMovement.booked_on.between(day - SAME_MONEY_DAYS, day + SAME_MONEY_DAYS),
            ~is_open(),
            ~is_set_aside(),
        )
    )
    if booked_on := db.session.scalar(booked.order_by(BankLine.id).limit(1)):
        raise KnownPaymentError(
            _(
                "A bank transaction of this amount on %(day)s has already been booked. If this is a different "
                "payment, tick the box below.",
                day=booked_on,
            )
        )
    # What is recorded by hand for a member is on the main bank account until its line comes.
    if account == BANK and (recorded_on := find_recorded_day(minor, day)):
        raise known_payment_error(recorded_on)
