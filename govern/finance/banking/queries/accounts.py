"""The cluster's bank accounts, and how far their statements reach."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import CompoundSelect, and_, func, select, union_all

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import (
    BankAccount,
    BankImport,
    BankLine,
    BankMovement,
    BankStatement,
    LineBooking,
    QuietAccount,
)
from govern.finance.banking.rules.account_numbers import is_same_account
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.models import Account
from govern.finance.ledger.queries.chart import list_money_accounts
from govern.finance.ledger.rules.chart import CASH


@dataclass(frozen=True, slots=True)
class AccountRow:
    """An account with the last day its statements speak of, and the balance they name for ``balance_on``."""

    account: BankAccount
    last_day: date | None
    balance_minor: int | None
    balance_on: date | None = None


def get_account(account_id: int) -> BankAccount:
    return fetch(BankAccount, account_id)


def list_accounts() -> Sequence[BankAccount]:
    """Return the accounts in use, in the order in which they were added."""
    return db.session.scalars(select(BankAccount).where(BankAccount.closed_on.is_(None)).order_by(BankAccount.id)).all()


def find_among(accounts: Iterable[BankAccount], stated: str) -> BankAccount | None:
    """Return the account that a file means by an IBAN or a national number, or None unless exactly one fits."""
    fitting = [account for account in accounts if is_same_account(account.number, stated)]
    return fitting[0] if len(fitting) == 1 else None


def list_ledger_accounts(on: date) -> list[str]:
    """Return the ledger account of each account in use, first of the one that invoices of that day name."""
    accounts = list(list_accounts())
    if len(accounts) > 1:
        iban = sender_on(on).iban
        accounts.sort(key=lambda account: not is_same_account(iban, account.number))
    return [account.ledger_account for account in accounts]


def list_free_ledger_accounts() -> list[Account]:
    """Return the accounts for money that the cluster has added to the chart, and that no bank account books on."""
    taken = CASH.union(db.session.scalars(select(BankAccount.ledger_account)))
    return [account for account in list_money_accounts() if account.code not in taken]


def list_sharing() -> Sequence[int]:
    """Return the keys of the accounts that book on the ledger account of an older one."""
    oldest = select(func.min(BankAccount.id)).group_by(BankAccount.ledger_account).correlate(None)
    return db.session.scalars(select(BankAccount.id).where(BankAccount.id.not_in(oldest))).all()


def last_booked_day(account: BankAccount) -> date | None:
    """Return the day of the account's latest line that is booked."""
    days = select(func.max(BankMovement.booked_on)).join(BankLine).join(LineBooking)
    return db.session.scalar(days.where(BankMovement.account_id == account.id, LineBooking.undone_at.is_(None)))


def list_account_rows() -> list[AccountRow]:
    return rows_up_to(read_statements(), None)


def read_statements(*, with_closed: bool = False) -> Sequence[Any]:
    """Return (account, last day, closing balance) of every statement by day, or once for an account with none."""
    there = and_(
        BankStatement.account_id == BankAccount.id,
        BankStatement.last_day.is_not(None),
        BankStatement.import_id.in_(select(BankImport.id).where(BankImport.undone_at.is_(None))),
    )
    statement = (
        select(BankAccount, BankStatement.last_day, BankStatement.closing_minor)
        .outerjoin(BankStatement, there)
        .order_by(BankAccount.id, BankStatement.last_day, BankStatement.id)
    )
    if not with_closed:
        statement = statement.where(BankAccount.closed_on.is_(None))
    return db.session.execute(statement).all()


def rows_up_to(statements: Iterable[Any], until: date | None) -> list[AccountRow]:
    """Return each account with its last day and balance, from the rows of ``read_statements`` up to ``until``.

    A statement that runs past that day reaches to it, and lends its later balance.
    """
    until = until or date.max
    rows: dict[int, AccountRow] = {}
    for account, last_day, closing in statements:
        before = rows.setdefault(account.id, AccountRow(account, None, None))
        if last_day is None:
            continue
        if last_day > until and before.last_day == until:
            continue
        row = replace(before, last_day=min(last_day, until))
        # Many tables name no balance. The last one that was named then stays.
        if closing is not None:
            row = replace(row, balance_minor=closing, balance_on=last_day)
        rows[account.id] = row
    return list(rows.values())


def list_bank_days() -> list[tuple[str, date | None]]:
    """Return the name of each account in use with the last day of its statements, or None if it has none.

    Whoever reminds of what is unpaid asks this first: a payment of a later day may be on its way. A day up to which
    somebody has confirmed that the account was quiet counts like a statement.
    """
    stated = select(func.max(BankStatement.last_day)).join(BankImport)
    stated = stated.where(BankStatement.account_id == BankAccount.id, BankImport.undone_at.is_(None))
    statement = (
        select(BankAccount.name, stated.scalar_subquery(), QuietAccount.until_on)
        .outerjoin_from(BankAccount, QuietAccount)
        .where(BankAccount.closed_on.is_(None))
        .order_by(BankAccount.id)
    )
    return [(name, max(filter(None, days), default=None)) for name, *days in db.session.execute(statement)]


def select_known_days() -> CompoundSelect[*tuple[Any, ...]]:
    """Select (account_id, on): days that statements cover, among them the first of each account."""
    begin = func.coalesce(BankStatement.first_day, BankStatement.last_day)
    statements = select(BankStatement.account_id, begin.label("on")).join(BankImport)
    movements = select(BankMovement.account_id, func.min(BankMovement.booked_on)).group_by(BankMovement.account_id)
    return union_all(statements.where(BankImport.undone_at.is_(None), begin.is_not(None)), movements)
