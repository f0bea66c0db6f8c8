"""Accounts, funds and their balances, derived from posted legs; what costs were for, and what payers promised."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, case, func, select

from govern.extensions import db
from govern.finance.ledger.models import Account, Entry, Leg
from govern.finance.ledger.rules.chart import PREPAYMENTS, RECEIVABLES, AccountKind


@dataclass(frozen=True, slots=True)
class Balance:
    """Sums of an account in one currency, minor units.

    ``brought``: what it held before the time of ``debit`` and ``credit``. ``before``: the balance of income and expense
    at the end of the year before. ``cash``: it holds money.
    """

    code: str
    name: str
    kind: AccountKind
    currency: str
    debit: int
    credit: int
    brought: int = 0
    before: int = 0
    cash: bool = False

    @property
    def balance(self) -> int:
        """Positive when debits prevail."""
        return self.brought + self.debit - self.credit


def posted(until: date | None = None) -> ColumnElement[bool]:
    """Condition to join a leg to its entry: that is posted, on ``until`` at the latest."""
    joined = and_(Entry.id == Leg.entry_id, Entry.posted.is_(True))
    return joined if until is None else and_(joined, Entry.booked_on <= until)


def balance_of(account: str, *, member_id: int | None = None, until: date | None = None) -> int:
    """Debits minus credits of an account in minor units, of one member if given, up to and including ``until``."""
    statement = select_balance([account], until)
    if member_id is not None:
        statement = statement.where(Leg.member_id == member_id)
    return int(db.session.scalars(statement).one())


def select_balance(accounts: Iterable[str], until: date | None) -> Select[int]:
    """Select the joint balance of several accounts, for use inside another statement."""
    statement = select(func.coalesce(func.sum(Leg.minor), 0)).join(Entry, posted(until))
    return statement.where(Leg.account_code.in_(list(accounts)))


def list_daily_changes(members: Collection[int], first: date) -> list[tuple[int, date, int, int]]:
    """Return member, day, and what was booked then on its receivables and on its prepayments, in that order.

    Everything before ``first`` is counted on that day.
    """
    statement = (
        select(Leg.member_id, Entry.booked_on, Leg.account_code, func.sum(Leg.minor))
        .join(Entry, posted())
        .where(Leg.account_code.in_([RECEIVABLES, PREPAYMENTS]), Leg.member_id.in_(members))
        .group_by(Leg.member_id, Entry.booked_on, Leg.account_code)
    )
    rows: Sequence[Any] = db.session.execute(statement).all()
    changes: dict[tuple[int, date], Counter[str]] = defaultdict(Counter)
    for member_id, day, account, minor in rows:
        changes[member_id, max(day, first)][account] += int(minor)
    return [
        (member_id, day, sums[RECEIVABLES], sums[PREPAYMENTS]) for (member_id, day), sums in sorted(changes.items())
    ]


def balances_by_member(account: str) -> dict[int, int]:
    """Debits minus credits of an account for each member that has legs there."""
    statement = (
        select(Leg.member_id, func.sum(Leg.minor))
        .join(Entry, posted())
        .where(Leg.account_code == account, Leg.member_id.is_not(None))
        .group_by(Leg.member_id)
    )
    return {member_id: int(total) for member_id, total in db.session.execute(statement) if member_id is not None}


def trial_balance(until: date | None = None, fund: str = "") -> Sequence[Balance]:
    """Return the sums of every account that was booked on, by code. The balances of a currency add up to 0."""
    statement = (
        select(
            Account.code,
            Account.name,
            Account.kind,
            Leg.currency,
            func.sum(case((Leg.minor > 0, Leg.minor), else_=0)),
            func.sum(case((Leg.minor < 0, -Leg.minor), else_=0)),
        )
        .join(Leg, Leg.account_code == Account.code)
        .join(Entry, posted(until))
        .group_by(Account.code, Account.name, Account.kind, Leg.currency)
        .order_by(Account.code, Leg.currency)
    )
    if fund:
        statement = statement.where(Leg.fund_code == fund)
    return [
        Balance(code, name, AccountKind(kind), currency, int(debit), int(credit))
        for code, name, kind, currency, debit, credit in db.session.execute(statement)
    ]


def run(statement: Select[Any]) -> Sequence[Row[Any]]:
    """Rows of a statement made here and cut to a page by the caller."""
    return db.session.execute(statement).all()
