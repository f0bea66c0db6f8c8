"""Fetch a row, find what refers to it, and insert one that may be there already."""

from collections.abc import Collection
from functools import cache
from typing import Any

from sqlalchemy import Column, Table, select
from sqlalchemy.schema import sort_tables
lazy from sqlalchemy.dialects.postgresql import insert as postgresql_insert
lazy from sqlalchemy.dialects.sqlite import insert as sqlite_insert

from govern.extensions import Model, db
from govern.kernel.errors import NotFoundError


def columns_referring_to(table_name: str) -> list[Column[Any]]:
    """Return the foreign keys of all packages that point at this table, in a fixed order."""
    return list(_find_foreign_keys(table_name, tuple(Model.metadata.tables.values())))


@cache  # sorting all tables takes a millisecond, and the page that deletes a member asks forty times
def _find_foreign_keys(table_name: str, tables: tuple[Table, ...]) -> list[Column[Any]]:
    columns = []
    by_name = sorted(tables, key=lambda table: table.key)
    for table in sort_tables(by_name):
        for foreign_key in sorted(table.foreign_keys, key=lambda key: key.parent.name):
            if foreign_key.column.table.name == table_name:
                columns.append(foreign_key.parent)
    return columns


def find_referred(model: type[Model], ids: Collection[int], *, besides: Collection[str] = ()) -> set[int]:
    """Return those of these rows that another row points at, not counting the tables named in ``besides``."""
    referred: set[int] = set()
    for column in columns_referring_to(model.__tablename__):
        if ids and column.table.name not in besides:
            referred.update(db.session.scalars(select(column).where(column.in_(ids)).distinct()))
    return referred


def fetch[Row: Model](table: type[Row], key: object) -> Row:
    """The row with this key, or NotFoundError."""
    found = db.session.get(table, key)
    if found is None:
        raise NotFoundError
    return found


def upsert_into(table: Any) -> Any:
    """An INSERT that knows ON CONFLICT, of the engine in use; the other engine's dialect is several MB nobody needs."""
    if db.engine.dialect.name == "sqlite":
        return sqlite_insert(table)
    return postgresql_insert(table)
