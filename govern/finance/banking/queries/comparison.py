"""Compare the books with the statements, for each ledger account that a bank account books on."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, case, exists, func, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, BankMovement, Clearing, EarlierBooks, LineBooking
from govern.finance.banking.queries.accounts import AccountRow, read_statements, rows_up_to, select_known_days
from govern.finance.banking.queries.lines import is_open
from govern.finance.banking.queries.unconfirmed import (
    is_opening,
    list_before_statements,
    list_unconfirmed,
    select_remainders,
)
from govern.finance.banking.rules.comparison import Comparison, Settled
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.queries.balances import posted
from govern.finance.ledger.queries.corrections import select_cancellations
from govern.finance.ledger.rules.booking_texts import read_text
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster, today_here

EARLY_SHOWN = 5


def list_comparisons(until: date = date.max) -> list[Comparison]:
    """Compare each ledger account on the last day of its statements, or on ``until`` if they reach further.

    Accounts that share one are compared together. Without any statement there is nothing to return.
    """
    statements = read_statements(with_closed=True)
    if not any(statement.last_day for statement in statements):
        return []
    rows = rows_up_to(statements, until)
    lines = _sum_lines()
    known_days = [(account_id, day) for account_id, day in db.session.execute(select_known_days())]
    first_days = dict(sorted(known_days, reverse=True))

    comparisons = {}
    for code in sorted({_holder(row.account, until) for row in rows}):
        pool, day = _find_pool(rows, code, until)
        name = " + ".join(row.account.name for row in pool)
        comparison = Comparison(code, name, get_cluster().currency)
        obstacles = [_find_obstacle(row, code, day, first_days) for row in pool if _is_in_use(row.account, day)]
        comparison.obstacle = next(filter(None, obstacles), "")
        if not comparison.obstacle:
            comparison.on = day
            comparison.bank_minor = sum(_bank_balance(row, lines, day) for row in pool)
            opening_on = min((first_days.get(row.account.id, day) for row in pool), default=day) - timedelta(days=1)
            comparison.opening_on = opening_on
            comparison.opening_minor = sum(_bank_balance(row, lines, opening_on) for row in pool)
        comparisons[code] = comparison

    for money in list_unconfirmed(Entry.booked_on <= until, Leg.account_code.in_(comparisons)):
        comparisons[money.account].unconfirmed.append(money)
    compared = {code: comparison for code, comparison in comparisons.items() if comparison.on}
    if compared:
        _add_lines(compared, rows, lines)
        _add_books(compared)
        _add_clearings_across(compared)
        _add_reversals_across(compared)
        _add_remainders(compared)
        _add_early(compared)
    # A closed account is of interest only while something is left on it.
    in_use = {_holder(row.account, until) for row in rows if _is_in_use(row.account, until)}
    return [one for one in comparisons.values() if one.code in in_use or one.unconfirmed or one.books_minor]


def _holder(account: BankAccount, day: date) -> str:
    """Return the ledger account that holds an account's balance at the end of a day."""
    if day == account.shared_until:
        return account.ledger_account
    return account.ledger_account_on(day)


def _is_in_use(account: BankAccount, day: date) -> bool:
    return account.closed_on is None or day < account.closed_on


def _find_pool(rows: Sequence[AccountRow], code: str, until: date) -> tuple[list[AccountRow], date]:
    """Return the accounts whose money is on a ledger account, and the last day that all their statements reach."""
    pool = [row for row in rows if _holder(row.account, until) == code]
    while True:
        # A closed account gets no more statements, so it does not hold the others back.
        last_days = [row.last_day for row in pool if row.last_day and _is_in_use(row.account, until)]
        day = min(last_days, default=min(until, today_here()))
        # On that day, an account that has been split off since may still have been here.
        former = [row for row in rows if row not in pool and _holder(row.account, day) == code]
        if not former:
            return pool, day
        pool += former


def _find_obstacle(row: AccountRow, code: str, day: date, first_days: Mapping[int, date]) -> str:
    """Say why the bank's balance of an account is not known for a day, or return an empty text."""
    account = row.account
    if row.last_day is None:
        return _("There are no statements for %(name)s.", name=account.name)
    if day < first_days[account.id]:
        return _("The statements for %(name)s begin after %(day)s.", name=account.name, day=day)
    if _holder(account, day) != code:
        return _(
            "There have been no statements for %(name)s since it was moved to its own ledger account.",
            name=account.name,
        )
    if row.balance_minor is None:
        return _("The statements for %(name)s do not show a balance.", name=account.name)
    if account.currency != get_cluster().currency:
        return _(
            "The bank account is in %(currency)s, but the cluster's accounts are in %(currency2)s.",
            currency=account.currency,
            currency2=get_cluster().currency,
        )
    return ""


def _sum_lines() -> Sequence[Any]:
    """Return (account_id, on, state, minor): the lines of each account and day, by what the books have of them."""
    booked = (LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None))
    state = case(
        (is_open(), "waiting"),
        (exists().where(*booked, Clearing.booking_id == LineBooking.id), "cleared"),
        (exists().where(*booked, LineBooking.at <= EarlierBooks.last_booked_at), "brought"),
        else_="aside",
    )
    lines = (
        select(BankMovement.account_id, BankMovement.booked_on.label("on"), state.label("state"), BankLine.amount_minor)
        .join_from(BankLine, BankMovement)
        .subquery()
    )
    keys = (lines.c.account_id, lines.c.on, lines.c.state)
    return db.session.execute(select(*keys, func.sum(lines.c.amount_minor).label("minor")).group_by(*keys)).all()


def _bank_balance(row: AccountRow, lines: Sequence[Any], day: date) -> int:
    """Return an account's balance on ``day``: the one that the bank named, with the lines between the two days."""
    own = [line for line in lines if line.account_id == row.account.id]
    # A closed account whose bank named no balance has ended at 0.
    named_on = row.balance_on or date.max
    opening = (row.balance_minor or 0) - sum(line.minor for line in own if line.on <= named_on)
    return int(opening + sum(line.minor for line in own if line.on <= day))


def _add_lines(compared: Mapping[str, Comparison], rows: Sequence[AccountRow], lines: Sequence[Any]) -> None:
    """Add the lines that the books have nothing of."""
    accounts = {row.account.id: row.account for row in rows}
    for line in lines:
        comparison = compared.get(accounts[line.account_id].ledger_account_on(line.on))
        if comparison is None or line.on > comparison.on:
            continue
        if line.state == "waiting":
            comparison.waiting_minor += int(line.minor)
        elif line.state == "aside":
            comparison.aside_minor += int(line.minor)
        elif line.state == "brought":
            comparison.brought_minor -= int(line.minor)


def _day_of(compared: Mapping[str, Comparison], code: Any) -> ColumnElement[date]:
    """Select the day on which the ledger account in a column is compared, or NULL."""
    return case({comparison.code: comparison.on for comparison in compared.values()}, value=code)


def _add_books(compared: Mapping[str, Comparison]) -> None:
    balances = (
        select(Leg.account_code, func.sum(Leg.minor))
        .join(Entry, posted())
        .where(Leg.account_code.in_(compared), Entry.booked_on <= _day_of(compared, Leg.account_code))
        .group_by(Leg.account_code)
    )
    for code, minor in db.session.execute(balances):
        compared[code].books_minor = int(minor)


def _add_clearings_across(compared: Mapping[str, Comparison]) -> None:
    """Add the money that only one side had on the day compared, because that lies between its entry and its line."""
    day = _day_of(compared, Clearing.account_code)
    statement = (
        select(Clearing, Entry, BankMovement.booked_on)
        .join(Entry, Entry.id == Clearing.entry_id)
        .join(LineBooking, LineBooking.id == Clearing.booking_id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .where(LineBooking.undone_at.is_(None), (Entry.booked_on <= day) != (BankMovement.booked_on <= day))
        .order_by(Entry.booked_on, Clearing.id)
    )
    for clearing, entry, line_on in db.session.execute(statement):
        comparison = compared[clearing.account_code]
        if line_on < entry.booked_on:
            comparison.later_minor += clearing.amount_minor
        else:
            comparison.settled.append(_settled(entry, clearing.amount_minor, line_on, was_mistake=False))


def _add_reversals_across(compared: Mapping[str, Comparison]) -> None:
    """Add the mistakes that the books of the day compared still hold, as they do when its period was closed."""
    day = _day_of(compared, Leg.account_code)
    pairs = select_cancellations().subquery()
    reversal = aliased(Entry)
    statement = (
        select(Entry, Leg.account_code, func.sum(Leg.minor), reversal.booked_on)
        .join(pairs, pairs.c.entry_id == Entry.id)
        .join(reversal, reversal.id == pairs.c.reversal_id)
        .join(Leg, Leg.entry_id == Entry.id)
        .where(Entry.booked_on <= day, reversal.booked_on > day, ~is_opening())
        .group_by(Entry.id, Leg.account_code, reversal.booked_on)
        .having(func.sum(Leg.minor) != 0)
        .order_by(Entry.booked_on, Entry.id)
    )
    for entry, code, minor, reversed_on in db.session.execute(statement):
        compared[code].settled.append(_settled(entry, int(minor), reversed_on, was_mistake=True))


def _settled(entry: Entry, minor: int, on: date, *, was_mistake: bool) -> Settled:
    return Settled(entry.id, entry.booked_on, read_text(entry.text, entry.text_wording), minor, on, was_mistake)


def _add_remainders(compared: Mapping[str, Comparison]) -> None:
    """Add the money without a line for which none is awaited."""
    left = select_remainders(Leg.account_code.in_(compared)).subquery()
    day = _day_of(compared, left.c.account_code)
    is_brought = left.c.is_brought & (left.c.booked_on <= day)
    # Money from before the first statement is in the bank's balance, also if a correction has booked it again later.
    is_later = left.c.is_early & (left.c.booked_on > day)
    statement = select(
        left.c.account_code,
        func.sum(case((is_brought, left.c.open_minor), else_=0)),
        func.sum(case((is_later, left.c.open_minor), else_=0)),
    ).group_by(left.c.account_code)
    for code, brought, later in db.session.execute(statement):
        compared[code].brought_minor += int(brought)
        compared[code].later_minor += int(later)


def _add_early(compared: Mapping[str, Comparison]) -> None:
    differing = [comparison.code for comparison in compared.values() if comparison.unexplained_minor]
    if differing:
        for money in list_before_statements(differing, EARLY_SHOWN):
            compared[money.account].early.append(money)
