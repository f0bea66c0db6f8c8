"""Who may still pay into an account that the billing details no longer name."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import exists, func, select

from govern.extensions import db
from govern.finance.dues.queries.invoices import has_open
from govern.finance.invoices.models import Billing, Invoice, InvoiceSending


def list_untold(today: date) -> Sequence[Invoice]:
    """Return the unpaid bills that have not been sent since the billing details were last saved."""
    saved_at = select(func.max(Billing.recorded_at)).scalar_subquery()
    sent_since = exists().where(InvoiceSending.invoice_id == Invoice.id, InvoiceSending.sent_at >= saved_at)
    return db.session.scalars(select(Invoice).where(has_open(today), ~sent_since).order_by(Invoice.id)).all()
