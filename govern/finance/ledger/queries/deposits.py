"""The deposits that a later year's bill has taken off its amount."""

from typing import Any

from sqlalchemy import Select, select

from govern.extensions import db
from govern.finance.ledger.models import Deposit, Entry, Voucher
from govern.finance.ledger.queries.corrections import is_standing


def select_deducted() -> Select[*tuple[Any, ...]]:
    """Select the entries that are deposits of a bill which stands, and still leaves them out."""
    statement = select(Deposit.entry_id).join(Entry, Entry.id == Deposit.bill_id)
    statement = statement.join(Voucher, Voucher.entry_id == Entry.id)
    return statement.where(is_standing(), Voucher.deposit_minor.is_not(None)).correlate(None)


def find_deducting_bill(entry_id: int) -> int | None:
    statement = select_deducted().with_only_columns(Deposit.bill_id, maintain_column_froms=True)
    return db.session.scalar(statement.where(Deposit.entry_id == entry_id))
