"""What has come in during one month for invoices in instalments, whose payments all look alike."""

from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.dues.models import NamedInvoice, Payment
from govern.finance.dues.queries.asking import Expected
from govern.finance.invoices.models import Instalment, Invoice
from govern.tariffs.years import add_months


class MonthPaid(NamedTuple):
    """``is_complete``: there is a payment for each instalment of the month, so a further one may be the same money."""

    last_on: date
    is_complete: bool


def has_paid_month(expected: Expected | None, paid: MonthPaid | None) -> bool:
    """Return whether no more money is to be expected in the month."""
    if expected is None:
        return False
    return expected.is_paid_ahead or (paid is not None and paid.is_complete)


def is_left_out(expected: Expected | None, paid: MonthPaid | None) -> bool:
    """Return whether *Select all* passes over an invoice. It takes only what is due, and has not come in."""
    if expected is None:
        return False
    return not expected.is_due or has_paid_month(expected, paid)


def list_month_paid(invoice_ids: Collection[int], day: date) -> dict[int, MonthPaid]:
    """Return by invoice what was paid in the month of ``day``. Only invoices in instalments are included."""
    first_day = day.replace(day=1)
    next_month = add_months(first_day, 1)
    # Months that were billed late fall due together, and one transfer pays them.
    due_days = select(func.count(Instalment.due_on.distinct()))
    parts = due_days.where(Instalment.invoice_id == Invoice.id, Instalment.replaced_on.is_(None))
    due = parts.where(Instalment.due_on >= first_day, Instalment.due_on < next_month)
    named = aliased(Invoice)
    # A payment may name the bill that this one has replaced.
    is_for_it = named.id.is_(None) | ((named.kind == Invoice.kind) & (named.fiscal_year == Invoice.fiscal_year))
    statement = (
        select(Invoice.id, func.max(Payment.received_on), func.count(Payment.id), due.scalar_subquery())
        .join_from(Invoice, Payment, Payment.member_id == Invoice.member_id)
        .outerjoin(NamedInvoice, NamedInvoice.entry_id == Payment.entry_id)
        .outerjoin(named, named.id == NamedInvoice.invoice_id)
        .where(Invoice.id.in_(invoice_ids), parts.scalar_subquery() > 1, is_for_it)
        .where(Payment.received_on >= first_day, Payment.received_on < next_month)
        .where(Payment.reversed_on.is_(None), ~Payment.discount.has())
        .group_by(Invoice.id)
    )
    found = {}
    for invoice_id, last_on, payments, instalments in db.session.execute(statement):
        found[invoice_id] = MonthPaid(last_on, is_complete=payments >= instalments)
    return found
