"""What departments promised and what came."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.models import Fund, Promise
from govern.finance.ledger.rules import days_uncovered
from govern.kernel.actor import Actor, Role
from govern.services.cluster.models import Department


@dataclass(frozen=True, slots=True)
class Promised:
    """An instalment with the names of its department and fund, and for how many days nothing covered it."""

    promise: Promise
    department: str
    fund: str
    uncovered: int


def get_promise(promise_id: int) -> Promise:
    """The instalment, or NotFoundError."""
    return fetch(Promise, promise_id)


def list_promises(actor: Actor, on: date) -> Sequence[Promised]:
    """Instalments by department and day; a liaison sees those of its own department."""
    statement = (
        select(Promise, Department.name, Fund.name)
        .join(Department, Department.id == Promise.department_id)
        .join(Fund, Fund.code == Promise.fund_code)
        .order_by(Department.name, Promise.promised_on, Promise.id)
    )
    if actor.has(Role.LIAISON):
        statement = statement.where(Promise.department_id == actor.department_id)
    return [
        Promised(promise, department, fund, days_uncovered(promise.promised_on, promise.delivered_on, on))
        for promise, department, fund in db.session.execute(statement)
    ]
