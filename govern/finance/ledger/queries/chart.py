"""The chart of accounts and the funds."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row, case, literal, select, union_all

from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.models import Account, Fund, Leg
from govern.finance.ledger.rules import DUES_FUND, KEPT_BY_DUES


def list_accounts(*, usable: bool = False) -> Sequence[Account]:
    """The whole chart by code, or only what still takes entries."""
    statement = select(Account).order_by(Account.code)
    return db.session.scalars(statement.where(Account.closed_on.is_(None)) if usable else statement).all()


def list_funds(*, usable: bool = False) -> Sequence[Fund]:
    """All funds, dues first and the others by name, or only those that still take entries."""
    statement = select(Fund).order_by(Fund.code != DUES_FUND, Fund.name)
    return db.session.scalars(statement.where(Fund.closed_on.is_(None)) if usable else statement).all()


def list_choices() -> tuple[Sequence[Row[Any]], Sequence[Row[Any]]]:
    """(code, name) of the accounts and of the funds that take entries by hand."""
    accounts = select(Account.code, Account.name, literal(0).label("place")).where(
        Account.closed_on.is_(None), Account.code.not_in(KEPT_BY_DUES)
    )
    funds = select(Fund.code, Fund.name, case((Fund.code == DUES_FUND, 1), else_=2)).where(Fund.closed_on.is_(None))
    both = union_all(accounts, funds).subquery("both")
    rows = db.session.execute(select(both).order_by(both.c.place, both.c.code)).all()
    return [row for row in rows if not row.place], [row for row in rows if row.place]


def get_fund(code: str) -> Fund:
    """The fund, or NotFoundError."""
    return fetch(Fund, code)


def used_accounts() -> set[str]:
    """Codes of the accounts somebody booked on."""
    return set(db.session.scalars(select(Leg.account_code).distinct()))


def used_funds() -> set[str]:
    """Codes of the funds somebody booked in."""
    return set(db.session.scalars(select(Leg.fund_code).distinct()))
