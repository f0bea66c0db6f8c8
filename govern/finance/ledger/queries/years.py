"""The books of a year: income and expense count from 1 January, the results of earlier years are equity."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import Row, case, func, select

from govern.extensions import db
from govern.finance.ledger.models import Account, Entry, Leg
from govern.finance.ledger.queries.balances import Balance
from govern.finance.ledger.rules import OPENING_BALANCES, PREPAYMENTS, RECEIVABLES, RESULT, AccountKind
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import member_card

EARLIER_RESULTS = _("Results of earlier years")
SIDES = {AccountKind.ASSET: 1, AccountKind.LIABILITY: -1, AccountKind.EQUITY: -1}
"""What a balance sheet holds, and the sign that makes its amounts positive."""


def year_balance(on: date, fund: str = "") -> list[Balance]:
    """The trial balance on ``on``: what each account held on 1 January, and what was booked on it since.

    Nothing is booked at the end of a year: what income and expense came to before is summed up as equity here, in a row
    without a code. The balances of a currency sum to 0, and so does what they brought along.
    """
    begin, year_before = date(on.year, 1, 1), date(on.year - 1, 1, 1)
    since, now = Entry.booked_on >= begin, [Account.code, Account.name, Account.kind, Account.cash, Leg.currency]
    statement: Any = (
        select(
            *now,
            func.sum(case((since & (Leg.minor > 0), Leg.minor), else_=0)),
            func.sum(case((since & (Leg.minor < 0), -Leg.minor), else_=0)),
            func.sum(case((since, 0), else_=Leg.minor)),
            func.sum(case((~since & (Entry.booked_on >= year_before), Leg.minor), else_=0)),
        )
        .join(Leg, Leg.account_code == Account.code)
        .join(Entry, Entry.id == Leg.entry_id)
        .where(Entry.posted.is_(True), Entry.booked_on <= on)
        .group_by(*now)
    )
    found, earlier = [], Counter[str]()
    rows = db.session.execute(statement.where(Leg.fund_code == fund) if fund else statement)
    for code, name, kind, cash, currency, debit, credit, brought, before in rows:
        row = Balance(code, name, AccountKind(kind), currency, int(debit), int(credit), int(brought), cash=cash)
        if row.kind in RESULT:
            earlier[currency] += row.brought
            row = replace(row, brought=0, before=int(before))
        found.append(row)
    found += [
        Balance("", EARLIER_RESULTS, AccountKind.EQUITY, currency, 0, 0, brought)
        for currency, brought in earlier.items()
        if brought
    ]
    shown = [row for row in found if row.debit or row.credit or row.brought or row.before]
    return sorted(shown, key=lambda row: (row.code or f"{OPENING_BALANCES}~", row.currency))


def count_lines(year: int) -> int:
    """How many lines a list of the year's entries by account has."""
    inside = Entry.booked_on.between(date(year, 1, 1), date(year, 12, 31))
    return db.session.scalars(select(func.count(Leg.id)).join(Entry, Entry.id == Leg.entry_id).where(inside)).one()


def owed_by_member(on: date) -> Sequence[Row[str, int]]:
    """(name, minor) of every member that owes something on ``on``, or has credit (below 0), by name."""
    owed = func.sum(Leg.minor).label("minor")
    statement = (
        select(member_card.c.name, owed)
        .join(Leg, Leg.member_id == member_card.c.id)
        .join(Entry, Entry.id == Leg.entry_id)
        .where(Entry.posted.is_(True), Entry.booked_on <= on, Leg.account_code.in_([RECEIVABLES, PREPAYMENTS]))
        .group_by(member_card.c.id, member_card.c.name)
        .having(owed != 0)
        .order_by(member_card.c.name)
    )
    return db.session.execute(statement).all()


@dataclass(frozen=True, slots=True)
class Position:
    """A line of the balance sheet: minor units on 1 January and on the day, what is owned or owed positive."""

    code: str
    name: str
    before: int
    now: int


def balance_sheets(balances: Sequence[Balance], result: str) -> dict[str, dict[AccountKind, list[Position]]]:
    """Assets, liabilities and equity by currency, out of ``year_balance``; ``result``: what to call the year's."""
    found: dict[str, dict[AccountKind, list[Position]]] = {}
    for currency in sorted({row.currency for row in balances}):
        rows = [row for row in balances if row.currency == currency]
        sheet = found[currency] = {
            kind: [
                Position(row.code, row.name, sign * row.brought, sign * row.balance)
                for row in rows
                if row.kind is kind and (row.brought or row.balance)
            ]
            for kind, sign in SIDES.items()
        }
        gained = -sum(row.balance for row in rows if row.kind in RESULT)
        sheet[AccountKind.EQUITY].append(Position("", result, 0, gained))
    return found
