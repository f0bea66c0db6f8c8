"""Keep SQLite from giving the id of a deleted row to a new one, as PostgreSQL's sequences do by themselves."""

from typing import Any

from sqlalchemy import Connection, event

from govern.extensions import Model
from govern.services.deletions.queries import next_key
from govern.services.deletions.rules import LASTING_KEYS


def watch_keys() -> None:
    if not event.contains(Model, "before_insert", _give_key):
        event.listen(Model, "before_insert", _give_key, propagate=True)


def _give_key(_mapper: object, connection: Connection, row: Any) -> None:
    if connection.dialect.name == "sqlite" and row.__tablename__ in LASTING_KEYS and row.id is None:
        # The INSERT itself works the id out, so this costs no statement.
        row.id = next_key(row.__table__)
