"""Mistakes in the books, the entries that cancel them, and those that replace them."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import ColumnElement, CompoundSelect, Select, and_, exists, func, select, union
from sqlalchemy.orm import aliased

from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.ledger.models import Entry, EntryCorrection


@build_once
def _select_reinstatements() -> Select[Any]:
    """Select the entries that reverse a reversal, and so book the first entry's money again."""
    first = aliased(Entry)
    reversal = aliased(Entry)
    again = aliased(Entry)
    step = select(again.id).join_from(reversal, again, again.reverses_id == reversal.id)
    start = step.join(first, first.id == reversal.reverses_id).where(first.reverses_id.is_(None))
    found = start.cte(recursive=True)
    found = found.union_all(step.join(found, found.c.id == reversal.reverses_id))
    return select(found.c.id)


@build_once
def select_origins() -> Select[*tuple[Any, ...]]:
    """Select (entry_id, first_id, first_on) of each replacement that kept its day: where its money was first booked.

    In a closed period the day cannot be kept, and the replacement shares the first open one with the reversal.
    """
    mistake = aliased(Entry)
    reversal = aliased(Entry)
    replacement = aliased(Entry)
    step = (
        select(replacement.id.label("entry_id"))
        .join_from(EntryCorrection, replacement, replacement.id == EntryCorrection.replacement_id)
        .join(reversal, reversal.id == EntryCorrection.reversal_id)
        .join(mistake, mistake.id == EntryCorrection.entry_id)
        .where(replacement.booked_on == reversal.booked_on)
    )
    found = step.add_columns(mistake.id, mistake.booked_on).cte(recursive=True)
    found = found.union(step.add_columns(found.c.id, found.c.booked_on).join(found, found.c.entry_id == mistake.id))
    firsts = (func.min(found.c.id).label("first_id"), func.min(found.c.booked_on).label("first_on"))
    return select(found.c.entry_id, *firsts).group_by(found.c.entry_id)


@build_once
def select_cancellations() -> CompoundSelect[*tuple[Any, ...]]:
    """Select (entry_id, reversal_id) of every pair of entries that cancel each other. No money moved for either."""
    opposites = select(Entry.reverses_id.label("entry_id"), Entry.id.label("reversal_id"))
    return union(
        opposites.where(Entry.reverses_id.is_not(None), Entry.id.not_in(_select_reinstatements())).correlate(None),
        select(EntryCorrection.entry_id, EntryCorrection.reversal_id),
    )


def is_standing() -> ColumnElement[bool]:
    """Return the condition that an Entry is neither a mistake that was reversed, nor the reversal of one."""
    reversal = aliased(Entry)
    return and_(
        Entry.reverses_id.is_(None) | Entry.id.in_(_select_reinstatements()),
        ~exists().where(reversal.reverses_id == Entry.id),
        ~exists().where(EntryCorrection.entry_id == Entry.id),
        ~exists().where(EntryCorrection.reversal_id == Entry.id),
    )


def stands(entry_id: int) -> bool:
    return db.session.scalar(select(Entry.id).where(Entry.id == entry_id, is_standing())) is not None


def last_entry_id() -> int:
    return db.session.scalar(select(func.max(Entry.id))) or 0


def list_replacements(entry_id: int) -> Sequence[EntryCorrection]:
    """Return the corrections in which an entry was replaced, or replaces another."""
    is_involved = (EntryCorrection.entry_id == entry_id) | (EntryCorrection.replacement_id == entry_id)
    statement = select(EntryCorrection).where(is_involved, EntryCorrection.replacement_id.is_not(None))
    return db.session.scalars(statement.order_by(EntryCorrection.entry_id)).all()


def find_late_reversal(entry_id: int) -> Entry | None:
    """Return the last reversal of a mistake that an entry replaces, if it came later than that mistake.

    That happens in a closed period. The mistake then counts until its reversal, even if the period is reopened.
    """
    step = select(EntryCorrection.entry_id, EntryCorrection.reversal_id)
    found = step.where(EntryCorrection.replacement_id == entry_id).cte(recursive=True)
    found = found.union(step.join(found, found.c.entry_id == EntryCorrection.replacement_id))
    mistake = aliased(Entry)
    statement = (
        select(Entry)
        .join(found, found.c.reversal_id == Entry.id)
        .join(mistake, mistake.id == found.c.entry_id)
        .where(Entry.booked_on > mistake.booked_on)
    )
    return db.session.scalar(statement.order_by(Entry.booked_on.desc()).limit(1))
