"""Read the chart of accounts and the funds."""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Integer, Row, case, cast, literal, null, select, union_all

from govern.database import Folded, fetch
from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Fund, Leg
from govern.finance.ledger.rules.chart import BANK, DUES_FUND, KEPT_BY_DUES
from govern.services.cluster.models import Department
from govern.services.cluster.queries import uses
from govern.services.cluster.rules.settings import Extra


def get_account(code: str) -> Account:
    return fetch(Account, code)


def list_accounts(*, usable: bool = False) -> Sequence[Account]:
    """Return the chart by code; with ``usable`` only the accounts that are not closed."""
    statement = select(Account).order_by(Account.code)
    return db.session.scalars(statement.where(Account.closed_on.is_(None)) if usable else statement).all()


def list_money_accounts() -> Sequence[Account]:
    """Return the open accounts of banks, cash boxes and payment providers, by code."""
    statement = select(Account).where(Account.cash, Account.closed_on.is_(None))
    return db.session.scalars(statement.order_by(Account.code)).all()


def usual_money_account(on: date) -> str:
    """Return the code of the account that members were asked to pay into on a day."""
    codes = signals.bank_accounts.get()(on)
    return codes[0] if codes else BANK


def list_funds(*, usable: bool = False) -> Sequence[Fund]:
    """Return the funds, dues first and the others by name; with ``usable`` only those that are not closed."""
    statement = select(Fund).order_by(Fund.code != DUES_FUND, Folded(Fund.name))
    return db.session.scalars(statement.where(Fund.closed_on.is_(None)) if usable else statement).all()


class Places(NamedTuple):
    """What takes entries by hand, each with ``code`` and ``name``. Funds and payers have a ``department_id``."""

    accounts: Sequence[Row[Any]]
    funds: Sequence[Row[Any]]
    payers: Sequence[Row[Any]]


def list_places(*where: ColumnElement[bool]) -> Places:
    """Return the open accounts that meet these conditions, the open funds and the payers, in one statement."""
    # ``place`` tells the rows apart and orders them: -1 payers, 0 accounts, 1 the fund of dues, 2 other funds.
    nobody = cast(null(), Integer).label("department_id")
    accounts = select(Account.code, Account.name, nobody, literal(0).label("place"))
    accounts = accounts.where(Account.closed_on.is_(None), Account.code.not_in(KEPT_BY_DUES), *where)
    funds = select(Fund.code, Fund.name, Fund.department_id, case((Fund.code == DUES_FUND, 1), else_=2))
    funds = funds.where(Fund.closed_on.is_(None))
    has_fund = Department.id.in_(funds.with_only_columns(Fund.department_id))
    payers = select(Department.code, Department.name, Department.id, literal(-1))
    payers = payers.where(Department.ended_on.is_(None) | has_fund)
    everything = union_all(accounts, funds, payers).subquery()
    rows = db.session.execute(select(everything).order_by(everything.c.place, everything.c.code)).all()
    return Places(
        accounts=[row for row in rows if row.place == 0],
        funds=[row for row in rows if row.place > 0],
        payers=[row for row in rows if row.place < 0],
    )


def get_fund(code: str) -> Fund:
    return fetch(Fund, code)


def used_accounts() -> set[str]:
    return set(db.session.scalars(select(Leg.account_code).distinct()))


def account_label(code: str, name: str) -> str:
    """Return what pages call an account. Its number means something only to a cluster that keeps the books here."""
    return f"{code} {name}" if uses(Extra.BOOKS) else name
