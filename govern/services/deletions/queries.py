"""Find what rests on a row. Tables are found by name, because their packages stand above this one."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from sqlalchemy import Column, ColumnElement, Table, exists, func, select

from govern.database import columns_referring_to
from govern.extensions import Model, db
from govern.services.deletions.models import DeletedKey
from govern.services.deletions.rules import DOCUMENTS, UNNAMED, USES, VOTES, uses_to_tell

Use = tuple[str, ColumnElement[bool]]
"""The name of a use, and the condition under which there is one."""
Rows = tuple[Table, ColumnElement[bool]]
"""A table, and the condition that picks some of its rows."""


@dataclass(frozen=True, slots=True)
class Deletion:
    """A row to be deleted. ``parts``: the tables whose rows go with it. ``uses``: those that no foreign key shows.

    ``with_documents``: attached files are no use, because the action takes them away.
    """

    row: Model
    name: str
    parts: Collection[str] = ()
    uses: Sequence[Use] = ()
    with_documents: bool = False


def table_named(name: str) -> Table:
    return Model.metadata.tables[name]


def list_rows(deletion: Deletion) -> list[Rows]:
    """Return all that is to be deleted, each part before the row that it refers to."""
    table = table_named(deletion.row.__tablename__)
    (key,) = table.primary_key
    return list(_with_parts(table, key == getattr(deletion.row, key.name), deletion.parts))


def _with_parts(table: Table, picked: ColumnElement[bool], parts: Collection[str]) -> Iterator[Rows]:
    for column in columns_referring_to(table.name):
        if _is_part(column, table, parts):
            yield from _with_parts(column.table, _refers(column, picked), parts)
    yield table, picked


def _is_part(column: Column[Any], whole: Table, parts: Collection[str]) -> bool:
    # A row that refers to its own table, such as a vote that follows another, is a thing of its own.
    return column.table.name in parts and column.table is not whole


def _refers(column: Column[Any], picked: ColumnElement[bool]) -> ColumnElement[bool]:
    (foreign_key,) = column.foreign_keys
    return column.in_(select(foreign_key.column).where(picked).correlate(None))


def list_uses(deletion: Deletion) -> list[str]:
    """Name what prevents the deletion, with one statement."""
    uses = list(deletion.uses)
    paper = table_named("paper").c
    for table, picked in list_rows(deletion):
        for column in columns_referring_to(table.name):
            if not _is_part(column, table, deletion.parts):
                uses += uses_in(column.table, _refers(column, picked))
        if "id" in table.c and not deletion.with_documents:
            is_attached = paper.on_id.in_(select(table.c.id).where(picked))
            uses.append(
                (DOCUMENTS, exists().where(paper.on_kind == table.name, is_attached, paper.file_id.is_not(None)))
            )
    return name_uses(uses)


def uses_in(table: Table, picked: ColumnElement[bool]) -> list[Use]:
    """Return the uses that these rows make. Votes are named only as far as they are not confidential."""
    uses: list[Use] = [(USES.get(table.name, UNNAMED), exists().where(picked))]
    vote = table_named("vote")
    if table is vote:
        uses.append((VOTES, exists().where(picked, ~vote.c.confidential)))
    elif table.name == "elector":
        uses.append((VOTES, exists().where(picked, table.c.vote_id == vote.c.id, ~vote.c.confidential)))
    return uses


def name_uses(uses: Sequence[Use]) -> list[str]:
    """Return the names of those uses whose condition holds."""
    answers = db.session.execute(select(*[condition for _name, condition in uses])).one()
    return uses_to_tell(name for (name, _condition), holds in zip(uses, answers, strict=True) if holds)


@cache  # composing it takes longer than the insert
def next_key(table: Table) -> ColumnElement[int]:
    """Select, on SQLite, an id that no row of the table has or had."""
    present = select(func.max(table.c.id)).correlate(None).scalar_subquery()
    deleted = select(DeletedKey.highest).where(DeletedKey.table_name == table.name).scalar_subquery()
    return func.max(func.coalesce(present, 0), func.coalesce(deleted, 0)) + 1
