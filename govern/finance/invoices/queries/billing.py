"""Who bills: what stood on documents about the cluster on a day."""

from collections.abc import Sequence
from dataclasses import fields
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices.models import Billing
from govern.finance.invoices.rules import Sender
from govern.services.cluster.queries import get_cluster


def list_billings() -> Sequence[Billing]:
    """Every version, the newest first."""
    return db.session.scalars(select(Billing).order_by(Billing.valid_from.desc())).all()


def sender_on(on: date) -> Sender:
    """The sender of a document of ``on``; only the cluster's name while nobody has filled in the rest."""
    return sender_of(list_billings(), on)


def sender_of(rows: Sequence[Billing], on: date) -> Sender:
    """The same from ``list_billings``: the newest row from before, else the first one that was written."""
    row = next((row for row in rows if row.valid_from <= on), rows[-1] if rows else None)
    if row is None:
        return Sender(get_cluster().name, "", "", "")
    return Sender(**{field.name: getattr(row, field.name) for field in fields(Sender)})
