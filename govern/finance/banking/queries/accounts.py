"""The cluster's bank accounts and how far their statements reach."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import and_, func, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankImport, BankStatement
from govern.finance.banking.rules.accounts import is_same_account


@dataclass(frozen=True, slots=True)
class AccountRow:
    """An account with the last day its statements speak of, and the newest balance (minor units) they name."""

    account: BankAccount
    last_day: date | None
    balance_minor: int | None


def get_account(account_id: int) -> BankAccount:
    """The account, or NotFoundError."""
    return fetch(BankAccount, account_id)


def list_accounts() -> Sequence[BankAccount]:
    """Accounts in use, in the order they were added."""
    return db.session.scalars(select(BankAccount).where(BankAccount.closed_on.is_(None)).order_by(BankAccount.id)).all()


def find_among(accounts: Iterable[BankAccount], stated: str) -> BankAccount | None:
    """The one account that a file means by ``stated`` (an IBAN, or a national number inside it); else None."""
    fitting = [account for account in accounts if is_same_account(account.number, stated)]
    return fitting[0] if len(fitting) == 1 else None


def list_account_rows() -> list[AccountRow]:
    return rows_up_to(read_statements(), None)


def read_statements() -> Sequence[Any]:
    """(account, last day, closing balance) of every statement by day; an account without any once."""
    there = and_(
        BankStatement.account_id == BankAccount.id,
        BankStatement.last_day.is_not(None),
        BankStatement.import_id.in_(select(BankImport.id).where(BankImport.undone_at.is_(None))),
    )
    statement = (
        select(BankAccount, BankStatement.last_day, BankStatement.closing_minor)
        .outerjoin(BankStatement, there)
        .where(BankAccount.closed_on.is_(None))
        .order_by(BankAccount.id, BankStatement.last_day, BankStatement.id)
    )
    return db.session.execute(statement).all()


def rows_up_to(statements: Iterable[Any], until: date | None) -> list[AccountRow]:
    """The accounts as if statements after ``until`` were not there."""
    found: dict[int, AccountRow] = {}
    for account, last_day, closing in statements:
        row = found.setdefault(account.id, AccountRow(account, None, None))
        if last_day is not None and (until is None or last_day <= until):
            found[account.id] = AccountRow(account, last_day, row.balance_minor if closing is None else closing)
    return list(found.values())


def list_bank_days() -> list[tuple[str, date | None]]:
    """(name, last day its statements speak of) of every account in use; None while none is in.

    Whoever reminds of what is unpaid asks this first: a payment of a later day may be on its way.
    """
    newest = (
        select(BankStatement.account_id, func.max(BankStatement.last_day).label("day"))
        .join(BankImport, BankImport.id == BankStatement.import_id)
        .where(BankImport.undone_at.is_(None))
        .group_by(BankStatement.account_id)
        .subquery("newest")
    )
    statement = (
        select(BankAccount.name, newest.c.day)
        .outerjoin(newest, newest.c.account_id == BankAccount.id)
        .where(BankAccount.closed_on.is_(None))
        .order_by(BankAccount.id)
    )
    return [(name, day) for name, day in db.session.execute(statement)]
