"""Keep the index of SQLite beside its texts. PostgreSQL's triggers do it by themselves.

A trigger may not write into FTS5 while the schema is not trusted (PRAGMA trusted_schema=OFF), so triggers only note
what changed, and the flush that made them fire indexes it, in the same transaction.
"""

from typing import Any

from sqlalchemy import Connection, event, text
from sqlalchemy.orm import Session

from govern.extensions import db

SOURCES = frozenset({"vote", "motion", "contest_option", "agenda_item", "paper"})
"""Tables whose triggers write searchable texts."""
_FORGET = text("DELETE FROM search_index WHERE rowid IN (SELECT document_id FROM search_index_pending)")
_INDEX = text(
    "INSERT INTO search_index (rowid, title, body) SELECT id, folded(title), folded(body) FROM search_document "
    "WHERE id IN (SELECT document_id FROM search_index_pending)"
)
_DONE = text("DELETE FROM search_index_pending")


def index_pending() -> None:
    """Index what changed otherwise than by a flush of the session; for the worker."""
    connection = db.session.connection()
    if connection.dialect.name == "sqlite":
        waiting = connection.execute(text("SELECT 1 FROM search_index_pending LIMIT 1")).first()
        if waiting is not None:
            _index(connection)


def _index(connection: Connection) -> None:
    for statement in (_FORGET, _INDEX, _DONE):
        connection.execute(statement)


@event.listens_for(db.session, "after_flush")
def _after_flush(session: Session, _context: Any) -> None:
    touched = (*session.new, *session.dirty, *session.deleted)
    if not any(row.__tablename__ in SOURCES for row in touched):
        return
    connection = session.connection()
    if connection.dialect.name == "sqlite":
        _index(connection)
