"""Mistakes in the books, the entries that cancel them, and those that replace them."""

from typing import Any

from sqlalchemy import ColumnElement, CompoundSelect, and_, exists, select, union
from sqlalchemy.orm import aliased

from govern.finance.ledger.models import Entry, EntryCorrection


def select_cancellations() -> CompoundSelect[*tuple[Any, ...]]:
    """Select (entry_id, reversal_id) of every pair of entries that cancel each other. No money moved for either."""
    opposites = select(Entry.reverses_id.label("entry_id"), Entry.id.label("reversal_id"))
    return union(
        opposites.where(Entry.reverses_id.is_not(None)).correlate(None),
        select(EntryCorrection.entry_id, EntryCorrection.reversal_id),
    )


def is_standing() -> ColumnElement[bool]:
    """Return the condition that an Entry is neither a mistake that was reversed, nor the reversal of one."""
    reversal = aliased(Entry)
    return and_(
        Entry.reverses_id.is_(None),
        ~exists().where(reversal.reverses_id == Entry.id),
        ~exists().where(EntryCorrection.entry_id == Entry.id),
        ~exists().where(EntryCorrection.reversal_id == Entry.id),
    )
