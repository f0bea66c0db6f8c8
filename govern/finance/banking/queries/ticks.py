"""What the payments that wait for their line were for, as the open items of their day show it."""

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Row, select

from govern.extensions import db
from govern.finance.banking.rules.periods import months_between, read_periods
from govern.finance.banking.rules.ticks import Tick, guess_months
from govern.finance.dues.models import NamedInvoice, OpenItem, Payment
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.finance.invoices.rules.claims import NOTES

type Rows = Sequence[Row[*tuple[Any, ...]]]


def list_ticks(entry_ids: Collection[int]) -> dict[int, Tick]:
    """Return by entry what these payments were for. Other entries are left out."""
    if not entry_ids:
        return {}
    statement = (
        select(Payment.entry_id, Payment.member_id, Payment.received_on, Payment.reference, NamedInvoice.invoice_id)
        .outerjoin(NamedInvoice, NamedInvoice.entry_id == Payment.entry_id)
        .where(Payment.entry_id.in_(entry_ids))
    )
    payments = db.session.execute(statement).all()
    if not payments:
        return {}
    instalments = _list_instalments(payments)
    ticks = {}
    for payment in payments:
        tick = _read_tick(payment.received_on, instalments[payment.member_id])
        if payment.invoice_id is None:
            # The money went to the oldest debt, whatever it was meant for.
            tick = replace(tick, numbers=frozenset(), years=frozenset())
        if typed := read_periods(payment.reference, payment.received_on.year).months:
            tick = replace(tick, months=typed)
        ticks[payment.entry_id] = tick
    return ticks


def _list_instalments(payments: Rows) -> dict[int, list[Row[*tuple[Any, ...]]]]:
    """Return by member its instalments, each once for every stretch of days in which so much of it was open."""
    members = {payment.member_id for payment in payments}
    first_day = min(payment.received_on for payment in payments)
    is_recent = OpenItem.member_id.in_(members) & (OpenItem.until_on >= first_day)
    recently_open = select(OpenItem.invoice_id).where(is_recent).correlate(None)
    is_later = Invoice.member_id.in_(members) & (Instalment.due_on > first_day)
    statement = (
        select(Instalment.__table__, OpenItem.first_on, OpenItem.until_on, OpenItem.open_minor)
        .add_columns(Invoice.member_id, Invoice.number, Invoice.kind, Invoice.fiscal_year, Invoice.issued_on)
        .add_columns(never_cancelled().label("stands"))
        .join_from(Instalment, Invoice, Invoice.id == Instalment.invoice_id)
        .outerjoin(OpenItem, (OpenItem.instalment_id == Instalment.id) & is_recent)
        .where(Invoice.id.in_(recently_open) | is_later, Invoice.kind.not_in(NOTES))
    )
    found = defaultdict(list)
    for row in db.session.execute(statement):
        found[row.member_id].append(row)
    return found


def _read_tick(day: date, rows: Rows) -> Tick:
    paid = _list_paid(day, rows)
    if not paid:
        return Tick(day)
    months = [_list_months(row, rows) for row in paid]
    paid_until = max(day, *(row.due_on for row in paid))
    kinds = {row.kind for row in paid}
    to_come = [row.due_on for row in rows if row.stands and row.replaced_on is None and row.kind in kinds]
    ends = [row.period_end for row in paid if row.period_end]
    return Tick(
        received_on=day,
        months=frozenset().union(*months) if all(months) else frozenset(),
        next_due_on=min((due_on for due_on in to_come if due_on > paid_until), default=None),
        numbers=frozenset(row.number for row in paid),
        years=frozenset(row.fiscal_year for row in paid),
        next_begins_on=max(ends) + timedelta(days=1) if ends else None,
    )


def _list_paid(day: date, rows: Rows) -> Rows:
    """Return the instalments of which less was open on a day than before it."""
    before = Counter[int]()
    after = Counter[int]()
    for row in rows:
        if row.issued_on == day:
            before[row.id] = row.amount_minor
        if row.first_on is None:
            continue
        if row.first_on < day <= row.until_on:
            before[row.id] = row.open_minor
        if row.first_on <= day < row.until_on:
            after[row.id] = row.open_minor
    by_id = {row.id: row for row in rows}
    return [by_id[key] for key in before - after]


def _list_months(instalment: Row[*tuple[Any, ...]], rows: Rows) -> set[int]:
    """Return the months that an instalment is for; none if it is the whole of a yearly invoice."""
    if instalment.period_start is not None:
        return months_between(instalment.period_start.month, instalment.period_end.month)
    due_days = {row.due_on for row in rows if (row.invoice_id, row.plan) == (instalment.invoice_id, instalment.plan)}
    if len(due_days) == 1:
        return set()
    return guess_months(instalment.due_on, due_days, instalment.fiscal_year, is_agreed=instalment.plan > 1)
