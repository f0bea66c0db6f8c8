"""When the bank paid what an entry books. That is proof of payment."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from itertools import chain

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.models import BankLine, BankMovement, Clearing, LineBooking
from govern.finance.banking.queries.unconfirmed import select_cleared, select_money
from govern.finance.ledger.models import Account, Leg
from govern.finance.ledger.queries.debts import is_payable, select_payments
from govern.finance.ledger.rules.chart import AccountKind


def find_bank_days(entry_ids: Collection[int]) -> dict[int, date]:
    """Return the day of the last bank transaction for each of these entries that the bank has confirmed in full.

    A cost that was booked as unpaid has the day of the payments that settle it.
    """
    payments = _list_payments_in_full(entry_ids)
    days = _find_confirmed({*entry_ids, *chain.from_iterable(payments.values())})
    for cost_id, payment_ids in payments.items():
        if all(payment_id in days for payment_id in payment_ids):
            days[cost_id] = max(days[payment_id] for payment_id in payment_ids)
    return {entry_id: day for entry_id, day in days.items() if entry_id in entry_ids}


def _list_payments_in_full(entry_ids: Collection[int]) -> dict[int, list[int]]:
    """Return the entries that have paid each of these costs, where they leave nothing of it open."""
    payments = select_payments().subquery()
    owed = select(-func.sum(Leg.minor)).where(Leg.entry_id == payments.c.cost_id, is_payable()).scalar_subquery()
    statement = select(payments, owed.label("owed_minor")).where(payments.c.cost_id.in_(entry_ids))
    by_cost = defaultdict(list)
    for payment in db.session.execute(statement):
        by_cost[payment.cost_id].append(payment)
    in_full = {}
    for cost_id, of_cost in by_cost.items():
        if sum(payment.minor for payment in of_cost) >= of_cost[0].owed_minor:
            in_full[cost_id] = [payment.entry_id for payment in of_cost]
    return in_full


def _find_confirmed(entry_ids: Collection[int]) -> dict[int, date]:
    # An entry that leaves a part unpaid is not confirmed in full, whatever the bank says of the rest.
    leaves_debt = select(Leg.entry_id).join(Account).where(Account.kind == AccountKind.LIABILITY, Leg.minor < 0)
    money = select_money(Leg.entry_id.in_(entry_ids), Leg.entry_id.not_in(leaves_debt.correlate(None))).subquery()
    cleared = (
        select_cleared()
        .add_columns(func.max(BankMovement.booked_on).label("last_on"))
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .where(Clearing.entry_id.in_(entry_ids))
        .subquery()
    )
    is_in_full = (
        (cleared.c.entry_id == money.c.entry_id)
        & (cleared.c.account_code == money.c.account_code)
        & (cleared.c.minor == money.c.minor)
    )
    statement = (
        select(money.c.entry_id, func.max(cleared.c.last_on))
        .outerjoin(cleared, is_in_full)
        .where(money.c.minor != 0)
        .group_by(money.c.entry_id)
        .having(func.count() == func.count(cleared.c.entry_id))
    )
    return dict(db.session.execute(statement).all())
