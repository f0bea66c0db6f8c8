"""The annual accounts as the assembly reads them. Competitors sit there, so nothing in them names a member."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import CompoundSelect, case, func, select, union

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, Payment, Tariff
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.sender import Sender
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.queries.balances import Balance, posted
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.queries.reports import (
    Position,
    Span,
    balance_sheets,
    income_of_other_years,
    list_brought_entries,
    owed_by_member,
    select_opening_entries,
    year_balance,
)
from govern.finance.ledger.rules.chart import AccountKind
from govern.overview import signals
from govern.services.cluster.queries import get_cluster


@dataclass(frozen=True, slots=True)
class Heading:
    """What stands above the accounts and their annex. They reach up to the day ``last``."""

    year: int
    last: date
    currency: str
    closed: bool
    sender: Sender


@dataclass(frozen=True, slots=True)
class AnnualAccounts:
    """The sums of a year, in minor units."""

    heading: Heading
    balances: Sequence[Balance]
    cash: Sequence[Balance]
    """Bank and cash, with what really came in and went out."""
    balance_sheet: dict[AccountKind, list[Position]]
    budget: Sequence[Any]
    spent_by_line: dict[str, int]
    elsewhere: Sequence[Any]
    """Income that was booked in this year and belongs to another."""
    members_owe: int
    members_ahead: int
    opened_later: int
    """The opening balances of bank and cash that stand among the movements of the year."""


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


def read_heading(year: int, today: date) -> Heading:
    end_of_year = date(year, 12, 31)
    last = min(end_of_year, today)
    last_closed_day = closed_through()
    is_closed = last_closed_day is not None and last_closed_day >= end_of_year
    return Heading(year, last, get_cluster().currency, is_closed, sender_on(last))


def read_annual_accounts(year: int, today: date, result_label: str) -> AnnualAccounts:
    """Read the year up to its end or today. ``result_label`` is what the balance sheet calls the year's result."""
    heading = read_heading(year, today)
    last = heading.last
    span = Span(date(year, 1, 1), last)
    balances = [balance for balance in year_balance(last) if balance.currency == heading.currency]
    cash, opened_later = _read_cash(balances, span)
    owed = [int(minor) for _name, minor in owed_by_member(last)]
    return AnnualAccounts(
        heading=heading,
        balances=balances,
        cash=cash,
        balance_sheet=balance_sheets(balances, result_label).get(heading.currency, {}),
        budget=list_budget_lines(year, last),
        spent_by_line=_sum_spent_by_line(year, last),
        elsewhere=income_of_other_years(span),
        members_owe=sum(minor for minor in owed if minor > 0),
        members_ahead=-sum(minor for minor in owed if minor < 0),
        opened_later=opened_later,
    )


def _read_cash(balances: Sequence[Balance], span: Span) -> tuple[list[Balance], int]:
    """Return bank and cash net of corrections, and the opening balances among their movements.

    To reverse a mistaken receipt is less money in, not money out.
    """
    corrections: CompoundSelect[int | None] = union(
        select(Entry.id).where(Entry.reverses_id.is_not(None)).correlate(None),
        select(AccountMovement.entry_id).where(AccountMovement.reverses_id.is_not(None)),
        # A payment that the bank returned later did come in and go out.
        select(Payment.reversal_entry_id).where(Payment.reversed_on == Payment.received_on),
    )
    cash = {balance.code: balance for balance in balances if balance.cash}
    statement = (
        select(
            Leg.account_code,
            func.sum(case((Entry.id.in_(corrections), func.abs(Leg.minor)), else_=0)),
            func.sum(case((Entry.id.in_(select_opening_entries()), Leg.minor), else_=0)),
        )
        .join(Entry, posted(span.last))
        .where(Entry.booked_on >= span.first, Entry.id.not_in(list_brought_entries(span.first.year)))
        .where(Leg.account_code.in_(cash), Leg.currency == get_cluster().currency)
        .group_by(Leg.account_code)
    )
    opened_later = 0
    for code, corrected, opened in db.session.execute(statement):
        account = cash[code]
        cash[code] = replace(account, debit=account.debit - int(corrected), credit=account.credit - int(corrected))
        opened_later += int(opened)
    return list(cash.values()), opened_later


def holds_amounts() -> bool:
    """Return whether the books or a tariff hold any amount. From then on the currency cannot be changed."""
    return any(db.session.scalar(select(model.id).limit(1)) is not None for model in (Entry, Tariff))
