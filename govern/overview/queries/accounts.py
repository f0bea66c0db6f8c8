"""The annual accounts as the assembly and its auditors read them, from ledger, register and billing."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import CompoundSelect, select, union

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, Payment, Tariff
from govern.finance.dues.queries.reductions import list_forgiven_alone
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.sender import Sender
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import Balance
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.queries.reports import (
    Position,
    Span,
    balance_sheets,
    income_of_other_years,
    list_brought_entries,
    list_lines,
    owed_by_member,
    select_opening_entries,
    year_balance,
)
from govern.finance.ledger.rules.chart import AccountKind
from govern.overview import signals
from govern.services.cluster.queries import get_cluster


@dataclass(frozen=True, slots=True)
class AccountLines:
    """An account with what was booked on it in the year. ``sign`` is -1 where credits make it grow."""

    account: Balance
    sign: int
    lines: Sequence[Any]


@dataclass(frozen=True, slots=True)
class AnnualAccounts:
    """The books of a year up to the day ``last``, in minor units of ``currency``."""

    year: int
    last: date
    currency: str
    closed: bool
    sender: Sender
    balances: Sequence[Balance]
    cash: Sequence[Balance]
    """Bank and cash, with what really came in and went out."""
    balance_sheet: dict[AccountKind, list[Position]]
    budget: Sequence[Any]
    spent_by_line: dict[str, int]
    elsewhere: Sequence[Any]
    """Income that was booked in this year and belongs to another."""
    owed: Sequence[Any]
    """Each member with what it owes; below 0 is its credit."""
    booked: Sequence[AccountLines]
    opened_later: int
    """The opening balances of bank and cash that stand among the movements of the year."""
    forgiven_alone: Sequence[Any]
    """What one person took off members' debts without a second."""


def list_budget_lines(year: int, day: date) -> Sequence[Any]:
    """Return the budget of a year as it was on a day. An installation without budgets has no lines."""
    list_planned = signals.budget_lines.find()
    if list_planned is None:
        return []
    return list_planned(year, day)


def _sum_spent_by_line(year: int, day: date) -> dict[str, int]:
    list_spent = signals.budget_spending.find()
    if list_spent is None:
        return {}
    return {line.code: line.minor for line in list_spent([year], day)}


def read_annual_accounts(year: int, today: date, result_label: str) -> AnnualAccounts:
    """Read the year up to its end or today. ``result_label`` is what the balance sheet calls the year's result."""
    end_of_year = date(year, 12, 31)
    last = min(end_of_year, today)
    span = Span(date(year, 1, 1), last)
    currency = get_cluster().currency
    balances = [balance for balance in year_balance(last) if balance.currency == currency]
    lines_by_account: dict[str, list[Any]] = defaultdict(list)
    brought_entries = set(list_brought_entries(year))
    opening_entries = set(db.session.scalars(select_opening_entries()))
    cash_accounts = {balance.code for balance in balances if balance.cash}
    opened_later = 0
    for line in list_lines(span):
        if line.currency != currency or line.entry_id in brought_entries:
            continue
        lines_by_account[line.account_code].append(line)
        if line.entry_id in opening_entries and line.account_code in cash_accounts:
            opened_later += line.minor

    booked = []
    for balance in balances:
        # A row without a code is worked out, such as the result of earlier years. Nothing is booked on it.
        if balance.code:
            grows_by_debits = balance.kind in {AccountKind.ASSET, AccountKind.EXPENSE}
            booked.append(AccountLines(balance, 1 if grows_by_debits else -1, lines_by_account[balance.code]))

    last_closed_day = closed_through()
    return AnnualAccounts(
        year=year,
        last=last,
        currency=currency,
        closed=last_closed_day is not None and last_closed_day >= end_of_year,
        sender=sender_on(last),
        balances=balances,
        cash=_list_cash(booked),
        balance_sheet=balance_sheets(balances, result_label).get(currency, {}),
        budget=list_budget_lines(year, last),
        spent_by_line=_sum_spent_by_line(year, last),
        elsewhere=income_of_other_years(span),
        owed=owed_by_member(last),
        booked=booked,
        opened_later=opened_later,
        forgiven_alone=list_forgiven_alone(year),
    )


def _list_cash(booked: Sequence[AccountLines]) -> list[Balance]:
    """Return bank and cash net of corrections. To reverse a mistaken receipt is less money in, not money out."""
    statement: CompoundSelect[int | None] = union(
        select(Entry.id).where(Entry.reverses_id.is_not(None)),
        select(AccountMovement.entry_id).where(AccountMovement.reverses_id.is_not(None)),
        # A payment that the bank returned later did come in and go out.
        select(Payment.reversal_entry_id).where(Payment.reversed_on == Payment.received_on),
    )
    corrections = set(db.session.scalars(statement))
    cash = []
    for one in booked:
        account = one.account
        if account.cash:
            minor = sum(abs(line.minor) for line in one.lines if line.entry_id in corrections)
            cash.append(replace(account, debit=account.debit - minor, credit=account.credit - minor))
    return cash


def holds_amounts() -> bool:
    """Return whether the books or a tariff hold any amount. From then on the currency cannot be changed."""
    return any(db.session.scalar(select(model.id).limit(1)) is not None for model in (Entry, Tariff))
