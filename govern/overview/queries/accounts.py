"""The annual accounts as the assembly reads them. Competitors sit there, so nothing in them names a member."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import CompoundSelect, case, func, select, union

from govern.extensions import db
from govern.finance.banking.queries.sources import select_set_off
from govern.finance.dues.models import AccountMovement, Payment, Tariff
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.sender import Sender
from govern.finance.ledger.models import Closing, Entry, Leg
from govern.finance.ledger.queries.balances import Balance, posted
from govern.finance.ledger.queries.debts import sum_paid_ahead
from govern.finance.ledger.queries.reports import (
    EARLIER_RESULTS,
    Span,
    income_of_other_years,
    owed_by_member,
    select_brought_entries,
    select_opening_entries,
    year_balance,
)
from govern.finance.ledger.rules.chart import GRANTS_IN_ADVANCE, OTHER_RECEIVABLES, PAYABLES, AccountKind
from govern.overview import signals
from govern.overview.models import ClosedYear
from govern.overview.queries.bank_differences import list_bank_differences
from govern.overview.rules.accounts import BankDifference, IncomeElsewhere, PlannedLine
from govern.overview.rules.grants import GrantFigures
from govern.services.cluster.queries import get_cluster


@dataclass(frozen=True, slots=True)
class Heading:
    """What stands above the accounts and their annex. They reach up to the day ``last``.

    ``closed_at`` tells the accounts of a year that was closed again from those that were handed out before.
    """

    year: int
    last: date
    currency: str
    closed_at: datetime | None
    sender: Sender


@dataclass(frozen=True, slots=True)
class Figures:
    """The sums of a year, in minor units. A closing stores them as JSON, and ``_read_stored`` has to read that."""

    balances: Sequence[Balance]
    cash: Sequence[Balance]
    """Bank and cash, with what really came in and went out."""
    opened_later: int
    """The opening balances of bank and cash that stand among the movements of the year."""
    bank: Sequence[BankDifference]
    budget: Sequence[PlannedLine]
    spent_before: int
    """What earlier years booked to this year's budget lines."""
    grants: Sequence[GrantFigures]
    elsewhere: Sequence[IncomeElsewhere]
    members_owe: int
    members_ahead: int
    billed_ahead: int
    """The bills to members for later years, which those two sums leave out."""
    paid_ahead: int
    """What was paid for bills of later years."""

    @property
    def owed_outside_books(self) -> int:
        """What payers still owe, unless somebody may have booked that as a receivable."""
        if any(balance.balance for balance in self.balances if balance.code == OTHER_RECEIVABLES):
            return 0
        return sum(grant.owed for grant in self.grants)

    @property
    def unspent_in_equity(self) -> int:
        """The unspent money of grants that the balance sheet does not show as owed; below 0 if it shows more."""
        in_advance = -sum(balance.balance for balance in self.balances if balance.code == GRANTS_IN_ADVANCE)
        return sum(grant.unspent for grant in self.grants) - in_advance


def list_budget_lines(year: int, day: date) -> Sequence[Any]:
    """Return the budget of a year as it was on a day. An installation without budgets has no lines."""
    list_planned = signals.budget_lines.find()
    if list_planned is None:
        return []
    return list_planned(year, day)


def read_heading(year: int, today: date) -> Heading:
    end_of_year = date(year, 12, 31)
    last = min(end_of_year, today)
    closings = select(Closing.closed_at).where(Closing.last_on >= end_of_year, Closing.reopened_at.is_(None))
    closed_at = db.session.scalar(closings.order_by(Closing.last_on).limit(1))
    return Heading(year, last, get_cluster().currency, closed_at, sender_on(last))


def read_figures(heading: Heading) -> Figures:
    """Return the figures as their closing stored them. Those of earlier versions stored none."""
    statement = select(ClosedYear.figures).join(Closing)
    statement = statement.where(ClosedYear.year == heading.year, Closing.reopened_at.is_(None))
    if heading.closed_at and (stored := db.session.scalar(statement)):
        return _read_stored(json.loads(stored))
    return work_out_figures(heading.last, typed={})


def _read_stored(stored: Mapping[str, Any]) -> Figures:
    return Figures(
        balances=[_read_balance(row) for row in stored["balances"]],
        cash=[_read_balance(row) for row in stored["cash"]],
        opened_later=stored["opened_later"],
        bank=[_read_difference(row) for row in stored["bank"]],
        budget=[PlannedLine(**row) for row in stored["budget"]],
        spent_before=stored["spent_before"],
        grants=[GrantFigures(**row) for row in stored["grants"]],
        elsewhere=[IncomeElsewhere(**row) for row in stored["elsewhere"]],
        members_owe=stored["members_owe"],
        members_ahead=stored["members_ahead"],
        billed_ahead=stored.get("billed_ahead", 0),
        paid_ahead=stored["paid_ahead"],
    )


def _read_balance(row: dict[str, Any]) -> Balance:
    # The name of the row without a code is Govern's, and is printed in the cluster's language.
    name = row["name"] if row["code"] else EARLIER_RESULTS
    return replace(Balance(**row), name=name, kind=AccountKind(row["kind"]))


def _read_difference(row: dict[str, Any]) -> BankDifference:
    on = date.fromisoformat(row["on"]) if row["on"] else None
    return replace(BankDifference(**row), on=on)


def work_out_figures(last: date, typed: Mapping[str, int]) -> Figures:
    """Sum up a year from the entries up to ``last``. ``typed``: by account, real balances that no statement gives."""
    span = Span(date(last.year, 1, 1), last)
    balances = [balance for balance in year_balance(last) if balance.currency == get_cluster().currency]
    cash, opened_later = _read_cash(balances, span)
    budget, spent_before = _read_budget(last)
    list_grants = signals.grant_figures.find()
    members = owed_by_member(last)
    owed = [int(member.minor) for member in members]
    elsewhere = []
    for row in income_of_other_years(span):
        elsewhere.append(IncomeElsewhere(int(row.year), int(row.booked), int(row.result), row.currency))
    return Figures(
        balances=balances,
        cash=cash,
        opened_later=opened_later,
        bank=list_bank_differences(last, cash, typed),
        budget=budget,
        spent_before=spent_before,
        grants=list_grants(last) if list_grants else [],
        elsewhere=elsewhere,
        members_owe=sum(minor for minor in owed if minor > 0),
        members_ahead=-sum(minor for minor in owed if minor < 0),
        billed_ahead=sum(int(member.billed_ahead) for member in members),
        paid_ahead=sum_paid_ahead(last) if any(balance.code == PAYABLES for balance in balances) else 0,
    )


def _read_budget(last: date) -> tuple[list[PlannedLine], int]:
    """Return the lines with their part of the year's own expenditure, and what earlier years booked to them."""
    lines = list_budget_lines(last.year, last)
    if not lines:
        return [], 0
    within, before = signals.budget_costs.get()(last)
    planned = [PlannedLine(line.code, line.title, line.number, line.minor, within.get(line.code, 0)) for line in lines]
    return planned, sum(before.get(line.code, 0) for line in lines)


def _read_cash(balances: Sequence[Balance], span: Span) -> tuple[list[Balance], int]:
    """Return bank and cash net of corrections, and the opening balances among their movements.

    To reverse a mistaken receipt is less money in, not money out. Nor did anything come in for a credit note or a fee
    that was set off within one transaction.
    """
    corrections: CompoundSelect[int | None] = union(
        select(Entry.id).where(Entry.reverses_id.is_not(None)).correlate(None),
        select(AccountMovement.entry_id).where(AccountMovement.reverses_id.is_not(None)),
        # A payment that the bank returned later did come in and go out.
        select(Payment.reversal_entry_id).where(Payment.reversed_on == Payment.received_on),
        select_set_off(),
    )
    cash = {balance.code: balance for balance in balances if balance.cash}
    statement = (
        select(
            Leg.account_code,
            func.sum(case((Entry.id.in_(corrections), func.abs(Leg.minor)), else_=0)),
            func.sum(case((Entry.id.in_(select_opening_entries()), Leg.minor), else_=0)),
        )
        .join(Entry, posted(span.last))
        .where(Entry.booked_on >= span.first, Entry.id.not_in(select_brought_entries(span.first.year)))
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
