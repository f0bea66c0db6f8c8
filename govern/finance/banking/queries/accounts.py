"""The cluster's bank accounts, how far their statements reach, and whether the books agree with them."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import and_, func, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankImport, BankLine, BankMovement, BankStatement
from govern.finance.banking.queries.lines import count_open, is_open, is_set_aside
from govern.finance.banking.rules.identity import is_same_account
from govern.finance.ledger.queries.balances import select_balance
from govern.finance.ledger.rules import ClosingPoint
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext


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
    return [(row.account.name, row.last_day) for row in list_account_rows()]


@dataclass(frozen=True, slots=True)
class Agreement:
    """Money at the bank on a day: what the statements say, what the books say, and what explains the difference.

    ``waiting_minor``: of lines that nobody has booked yet; ``aside_minor``: of those set aside as not ours.
    """

    on: date
    currency: str
    bank_minor: int
    books_minor: int
    waiting_minor: int
    aside_minor: int

    @property
    def missing_minor(self) -> int:
        """What the books still lack once every line is booked; 0 when both agree."""
        return self.bank_minor - self.books_minor - self.waiting_minor - self.aside_minor


def find_agreement(rows: Sequence[AccountRow]) -> Agreement | None:
    """Books and bank on the last day of the statements; None while these do not all end with a balance on one day."""
    days = {row.last_day for row in rows}
    currencies = {row.account.currency for row in rows}
    day = next(iter(days), None)
    if day is None or len(days) > 1 or len(currencies) > 1 or any(row.balance_minor is None for row in rows):
        return None
    waiting, aside = (
        select(func.coalesce(func.sum(BankLine.amount_minor), 0))
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .where(which, BankMovement.booked_on <= day)
        .scalar_subquery()
        for which in (is_open(), is_set_aside())
    )
    books = select_balance({row.account.ledger_account for row in rows}, day)
    said = db.session.execute(select(books.scalar_subquery(), waiting, aside)).one()
    bank = sum(row.balance_minor or 0 for row in rows)
    return Agreement(day, currencies.pop(), bank, *(int(minor) for minor in said))


def closing_points(last_on: date) -> list[ClosingPoint]:
    """The statements reach to the end of the period, and every line of it is booked; neither stops a closing."""
    statements = read_statements()
    accounts = rows_up_to(statements, None)
    if not accounts:
        return []
    days = [row.last_day for row in accounts if row.last_day is not None]
    newest = min(days) if len(days) == len(accounts) else None
    waiting = count_open(BankMovement.booked_on <= last_on)
    missing = [row.account.name for row in accounts if row.last_day is None]
    said = (
        _("Bank statements are missing: %(accounts)s.", accounts=missing)
        if missing
        else _("You have bank statements up to %(day)s.", day=newest)
    )
    lines = _("Every bank transaction is booked.")
    if waiting:
        lines = ngettext(
            "%(num)s bank transaction of this period is not booked.",
            "%(num)s bank transactions of this period are not booked.",
            waiting,
        )
    found = find_agreement(rows_up_to(statements, last_on))
    agree = []
    if found is not None:
        differ, aside = Money(abs(found.missing_minor), found.currency), Money(abs(found.aside_minor), found.currency)
        if found.missing_minor:
            told = _("Books and bank differ by %(amount)s on %(day)s.", amount=differ, day=found.on)
        elif found.aside_minor:
            told = _("Books and bank agree, apart from %(amount)s that are marked as not ours.", amount=aside)
        else:
            told = _("Books and bank agree.")
        agree = [ClosingPoint(told, not found.missing_minor)]
    return [
        *agree,
        ClosingPoint(said, newest is not None and newest >= last_on),
        ClosingPoint(lines, not waiting),
    ]
