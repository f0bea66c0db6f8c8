"""The books of a year as the assembly and its auditors read them, out of ledger, register and billing."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.finance.invoices.queries.billing import sender_on
from govern.finance.invoices.rules import Sender
from govern.finance.ledger.queries.balances import Balance
from govern.finance.ledger.queries.closing import closed_through
from govern.finance.ledger.queries.reports import Span, income_elsewhere, list_lines
from govern.finance.ledger.queries.years import Position, balance_sheets, owed_by_member, year_balance
from govern.finance.ledger.rules import AccountKind
from govern.overview import signals
from govern.services.cluster.queries import get_cluster


@dataclass(frozen=True, slots=True)
class Booked:
    """An account with what was booked on it in the year. ``sign``: -1 where credits make it grow."""

    account: Balance
    sign: int
    lines: Sequence[Any]


@dataclass(frozen=True, slots=True)
class YearPaper:
    """Everything of a year until ``last``, in minor units of ``currency``; rows as the queries of the ledger give them.

    ``owed``: (member, what it owes; below 0 its credit).
    """

    year: int
    last: date
    currency: str
    closed: bool
    sender: Sender
    balances: Sequence[Balance]
    sheet: dict[AccountKind, list[Position]]
    budget: Sequence[Any]
    elsewhere: Sequence[Any]
    owed: Sequence[Any]
    booked: Sequence[Booked]


def list_budget_lines(year: int, day: date) -> Sequence[Any]:
    """The budget of a year as it stood on a day; nothing in an installation without budgets."""
    list_planned = signals.budget_lines.find()
    return list_planned(year, day) if list_planned else []


def read_year(year: int, today: date, result: str) -> YearPaper:
    """The year until its end or ``today``; ``result``: what the balance sheet calls the result of the year."""
    last, currency = min(date(year, 12, 31), today), get_cluster().currency
    span, through = Span(date(year, 1, 1), last), closed_through()
    balances = [row for row in year_balance(last) if row.currency == currency]
    lines: dict[str, list[Any]] = defaultdict(list)
    for line in list_lines(span):
        if line.currency == currency:
            lines[line.account_code].append(line)
    return YearPaper(
        year=year,
        last=last,
        currency=currency,
        closed=through is not None and through >= date(year, 12, 31),
        sender=sender_on(last),
        balances=balances,
        sheet=balance_sheets(balances, result).get(currency, {}),
        budget=list_budget_lines(year, last),
        elsewhere=income_elsewhere(span),
        owed=owed_by_member(last),
        booked=[
            Booked(row, 1 if row.kind in {AccountKind.ASSET, AccountKind.EXPENSE} else -1, lines[row.code])
            for row in balances
            if row.code
        ],
    )
