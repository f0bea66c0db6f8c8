"""What departments promised, and what the books show that they paid."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import ColumnElement, select, true

from govern.database import Folded, fetch
from govern.extensions import db
from govern.finance.ledger.models import Fund, Promise
from govern.finance.ledger.queries.grants import list_payments
from govern.finance.ledger.rules.grants import Payment, list_instalments_paid
from govern.finance.ledger.rules.promises import days_covered, days_uncovered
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


def get_promise(promise_id: int) -> Promise:
    return fetch(Promise, promise_id)


def is_by_hand(promise: Promise, fund: Fund) -> bool:
    """Return whether it is help in kind, or money that an earlier version let go into a fund of others."""
    return not promise.amount_minor or fund.department_id != promise.department_id


def _is_read_by(actor: Actor) -> ColumnElement[bool]:
    return Promise.department_id == actor.department_id if actor.has(Role.LIAISON) else true()


def has_promises(actor: Actor) -> ColumnElement[bool]:
    return select(Promise.id).where(_is_read_by(actor)).exists()


def list_promises(actor: Actor, on: date) -> Sequence[Promised]:
    """Return promised instalments by payer and day, each with the day it came. A liaison sees its own department's."""
    statement = (
        select(Promise, Department.name, Fund)
        .join(Department, Department.id == Promise.department_id)
        .join(Fund, Fund.code == Promise.fund_code)
        .where(_is_read_by(actor))
        .order_by(Folded(Department.name), Promise.promised_on, Promise.id)
    )
    rows = db.session.execute(statement).all()
    payments = list_payments()
    # Money counts as received when the books show it. Only what they cannot show is marked by a person.
    in_books = [promise for promise, _department, fund in rows if not is_by_hand(promise, fund)]
    paid_on = _days_paid(in_books, payments)
    promised = []
    for promise, department, fund in rows:
        came_on = paid_on.get(promise.id, promise.delivered_on)
        of_payer = [each for each in payments if each.entry.department_id == promise.department_id]
        instalment = Promised(
            promise=promise,
            department=department,
            fund=fund.name,
            came_on=came_on,
            uncovered=days_uncovered(promise.promised_on, came_on, on),
            by_hand=promise.id not in paid_on,
            paid=sum(each.paid for each in of_payer if each.entry.on <= on),
        )
        promised.append(instalment)
    return promised


def _days_paid(promises: Sequence[Promise], payments: Sequence[Payment]) -> dict[int, date | None]:
    """Return by key of the promise the day since which the payments into its fund cover it, or None."""
    paid_on = {}
    for fund in {promise.fund_code for promise in promises}:
        of_fund = [promise for promise in promises if promise.fund_code == fund]
        parts = [(promise.promised_on, promise.amount_minor) for promise in of_fund]
        paid = list_instalments_paid(payments, fund)
        for promise, day in zip(of_fund, days_covered(parts, paid), strict=True):
            paid_on[promise.id] = day
    return paid_on
