"""Which invoices went neither by email nor by post."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, Row, func, select

from govern.extensions import db
from govern.finance.dues.queries.invoices import is_to_send
from govern.finance.invoices.models import Invoice, InvoiceSending
from govern.finance.invoices.queries.invoices import SENDING_COUNTS, never_cancelled
from govern.finance.invoices.rules.claims import NOTES, OPENING
from govern.people.members.models import Member

_delivered = select(InvoiceSending.invoice_id).where(SENDING_COUNTS)
IS_UNDELIVERED = Invoice.kind.not_in([OPENING, *NOTES]) & Invoice.id.not_in(_delivered) & never_cancelled()


def list_undelivered(on: date, *only: ColumnElement[bool]) -> Sequence[Row[Invoice, str]]:
    """Return the invoices that have yet to reach their members, each with its member's name."""
    statement = select(Invoice, Member.name).join(Member, Member.id == Invoice.member_id)
    return db.session.execute(statement.where(IS_UNDELIVERED, is_to_send(on), *only).order_by(Invoice.id)).all()


def list_unreached(year: int, on: date) -> Sequence[Row[Invoice, str]]:
    """Return those of a fiscal year that were to be emailed, and had no address that works."""
    was_tried = Invoice.id.in_(select(InvoiceSending.invoice_id))
    return list_undelivered(on, Invoice.fiscal_year == year, was_tried)


def count_undelivered(on: date) -> int:
    return db.session.scalars(select(func.count(Invoice.id)).where(IS_UNDELIVERED, is_to_send(on))).one()


def count_mailed(invoices: Sequence[Invoice]) -> int:
    """Return how many of these invoices had an address when they were last sent."""
    of_these = InvoiceSending.invoice_id.in_([invoice.id for invoice in invoices])
    last = select(func.max(InvoiceSending.id)).where(of_these).group_by(InvoiceSending.invoice_id)
    mailed = select(func.count()).where(InvoiceSending.id.in_(last), InvoiceSending.sent_to != "")
    return db.session.scalars(mailed).one()
