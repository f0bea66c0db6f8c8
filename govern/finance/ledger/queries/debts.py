"""Costs that are not paid yet, and the payments that settle them."""

from collections.abc import Collection, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, Subquery, exists, func, select
from sqlalchemy.orm import aliased

from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.ledger.models import Account, Entry, Leg, Settlement, Voucher
from govern.finance.ledger.queries.corrections import is_standing
from govern.finance.ledger.queries.costs import select_bills
from govern.finance.ledger.rules.booking_texts import read_text
from govern.finance.ledger.rules.chart import NO_PAYABLES, PAYABLES, AccountKind
from govern.finance.ledger.rules.costs import read_number
from govern.finance.ledger.rules.debts import Debt, keep_unpaid


def is_payable() -> ColumnElement[bool]:
    """Return the condition that a Leg is on 2000, or on a liability of the cluster's own, such as expense claims."""
    accounts = select(Account.code).where(Account.kind == AccountKind.LIABILITY, Account.code.not_in(NO_PAYABLES))
    return Leg.account_code.in_(accounts.correlate(None))


def books_cost() -> ColumnElement[bool]:
    """Return the condition that a Leg on payables stands against a cost, or brings an opening balance of them."""
    other = aliased(Leg)
    expenses = select(Account.code).where(Account.kind == AccountKind.EXPENSE).correlate(None)
    is_opposite = (other.minor > 0) != (Leg.minor > 0)
    against_cost = exists().where(other.entry_id == Leg.entry_id, other.account_code.in_(expenses), is_opposite)
    return against_cost | ((Leg.account_code == PAYABLES) & (Leg.minor < 0))


@build_once
def select_payments() -> Select[*tuple[Any, ...]]:
    """Select (debt_id, cost_id, leg_id, entry_id, booked_on, minor) of the payments in force that settle a cost."""
    debt = aliased(Leg)
    return (
        select(Settlement.debt_id, debt.entry_id.label("cost_id"), Settlement.leg_id)
        .add_columns(Leg.entry_id, Entry.booked_on, Leg.minor)
        .join_from(Settlement, Leg, Leg.id == Settlement.leg_id)
        .join(Entry, Entry.id == Leg.entry_id)
        .join(debt, debt.id == Settlement.debt_id)
        .where(Settlement.leg_id != Settlement.debt_id, is_standing())
    )


def list_payments_in(entry_id: int) -> Sequence[Row[Any]]:
    """Return the payments that settle an entry or that it makes, as ``select_payments`` gives them."""
    payments = select_payments().subquery()
    is_involved = (payments.c.cost_id == entry_id) | (payments.c.entry_id == entry_id)
    return db.session.execute(select(payments).where(is_involved).order_by(payments.c.leg_id)).all()


@build_once
def _select_legs() -> Select[*tuple[Any, ...]]:
    """Select the legs on payables that settle no other, with what is open of each."""
    payments = select_payments().subquery()
    paid = select(payments.c.debt_id, func.sum(payments.c.minor).label("minor")).group_by(payments.c.debt_id).subquery()
    return (
        select(Leg.id, Leg.entry_id, Leg.account_code, Leg.fund_code, Voucher.document, Voucher.dated_on)
        .add_columns(Entry.booked_on, Entry.text, Entry.text_wording, Entry.source)
        .add_columns((-Leg.minor - func.coalesce(paid.c.minor, 0)).label("open_minor"))
        .add_columns(paid.c.minor.is_not(None).label("is_partly_paid"))
        .add_columns(books_cost().label("is_cost"), Settlement.leg_id.is_not(None).label("is_sure"))
        .join_from(Leg, Entry, Entry.id == Leg.entry_id)
        .outerjoin(Voucher, Voucher.entry_id == Entry.id)
        .outerjoin(Settlement, Settlement.leg_id == Leg.id)
        .outerjoin(paid, paid.c.debt_id == Leg.id)
        .where(is_payable(), is_standing(), func.coalesce(Settlement.debt_id, Leg.id) == Leg.id)
    )


def list_debts() -> list[Debt]:
    """Return the costs that may still be unpaid, and the refunds that are still due, oldest first."""
    legs = _select_legs().subquery()
    return keep_unpaid(_read(legs, legs.c.open_minor != 0))


def find_debts(leg_ids: Collection[int]) -> dict[int, Debt]:
    """Return these debts by their legs, also if nothing is open of them."""
    if not leg_ids:
        return {}
    legs = _select_legs().subquery()
    return {debt.leg_id: debt for debt in _read(legs, legs.c.id.in_(leg_ids))}


def _read(legs: Subquery, where: ColumnElement[bool]) -> list[Debt]:
    bills = select_bills()
    statement = select(legs, bills.c.supplier, bills.c.invoice).outerjoin(bills, bills.c.entry_id == legs.c.entry_id)
    debts = []
    for row in db.session.execute(statement.where(where)):
        debt = Debt(
            leg_id=row.id,
            entry_id=row.entry_id,
            on=row.dated_on or row.booked_on,
            text=read_text(row.text, row.text_wording),
            account=row.account_code,
            fund=row.fund_code,
            minor=int(row.open_minor),
            supplier=row.supplier or "",
            invoice=row.invoice or read_number(row.source, row.text, row.document),
            is_cost=bool(row.is_cost),
            is_sure=bool(row.is_sure),
            is_partly_paid=bool(row.is_partly_paid),
        )
        debts.append(debt)
    return debts


def find_settled(entry_id: int) -> dict[int, int]:
    """Return the debts that the legs of an entry settle, by those legs."""
    statement = select(Settlement.leg_id, Settlement.debt_id).join(Leg, Leg.id == Settlement.leg_id)
    statement = statement.where(Leg.entry_id == entry_id, Settlement.leg_id != Settlement.debt_id)
    return {row.leg_id: row.debt_id for row in db.session.execute(statement)}


def sum_paid_ahead(last: date) -> int:
    """Return what was paid up to a day for costs that are booked after it. Until then it lowers the payables."""
    payments = select_payments().subquery()
    statement = select(func.coalesce(func.sum(payments.c.minor), 0)).join(Entry, Entry.id == payments.c.cost_id)
    return int(db.session.scalars(statement.where(payments.c.booked_on <= last, Entry.booked_on > last)).one())
