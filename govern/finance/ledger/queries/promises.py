"""What payers promised, beside what the books say they paid: the income of their own funds."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import func, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.models import Account, Entry, Fund, Leg, Promise
from govern.finance.ledger.rules import AccountKind, days_covered, days_uncovered
from govern.kernel.actor import Actor, Role
from govern.services.cluster.models import Department


@dataclass(frozen=True, slots=True)
class Promised:
    """An instalment with the names of its payer and fund, the day it came, and for how many days nothing covered it.

    ``by_hand``: the books cannot tell of it, so somebody marks it. ``paid``: all that its payer has paid.
    """

    promise: Promise
    department: str
    fund: str
    came_on: date | None
    uncovered: int
    by_hand: bool
    paid: int


@dataclass(frozen=True, slots=True)
class Payment:
    """What came into a payer's fund on a day, in minor units; below 0 where it was paid back."""

    department_id: int
    fund: str
    on: date
    minor: int


def list_payments() -> list[Payment]:
    """Return the income of all funds that belong to a payer, by day."""
    keys = Fund.department_id, Fund.code, Entry.booked_on
    statement = (
        select(*keys, func.sum(Leg.minor))
        .select_from(Leg)
        .join(Entry, (Entry.id == Leg.entry_id) & Entry.posted.is_(True))
        .join(Account, (Account.code == Leg.account_code) & (Account.kind == AccountKind.INCOME))
        .join(Fund, (Fund.code == Leg.fund_code) & Fund.department_id.is_not(None))
    )
    found = db.session.execute(statement.group_by(*keys).order_by(Entry.booked_on))
    return [Payment(payer or 0, fund, on, -int(minor)) for payer, fund, on, minor in found]


def paid_by(department_id: int, payments: Sequence[Payment]) -> int:
    """Return what the payer has paid, in minor units."""
    return sum(each.minor for each in payments if each.department_id == department_id)


def get_promise(promise_id: int) -> Promise:
    """The instalment, or NotFoundError."""
    return fetch(Promise, promise_id)


def is_by_hand(promise: Promise, fund: Fund) -> bool:
    """Return whether it is help in kind, or money that an earlier version let go into a fund of others."""
    return not promise.amount_minor or fund.department_id != promise.department_id


def list_promises(actor: Actor, on: date) -> Sequence[Promised]:
    """Instalments by payer and day; a liaison sees those of its own department."""
    statement = (
        select(Promise, Department.name, Fund)
        .join(Department, Department.id == Promise.department_id)
        .join(Fund, Fund.code == Promise.fund_code)
        .order_by(Department.name, Promise.promised_on, Promise.id)
    )
    if actor.has(Role.LIAISON):
        statement = statement.where(Promise.department_id == actor.department_id)
    rows, payments = db.session.execute(statement).all(), list_payments()
    booked: dict[int, date | None] = {}
    for code in {fund.code for _promise, _name, fund in rows}:
        parts = [promise for promise, _name, fund in rows if fund.code == code and not is_by_hand(promise, fund)]
        came = [(each.on, each.minor) for each in payments if each.fund == code]
        days = days_covered([(each.promised_on, each.amount_minor) for each in parts], came)
        booked |= {promise.id: day for promise, day in zip(parts, days, strict=True)}
    found = []
    for promise, name, fund in rows:
        came_on = booked.get(promise.id, promise.delivered_on)
        uncovered, paid = days_uncovered(promise.promised_on, came_on, on), paid_by(promise.department_id, payments)
        found.append(Promised(promise, name, fund.name, came_on, uncovered, promise.id not in booked, paid))
    return found
