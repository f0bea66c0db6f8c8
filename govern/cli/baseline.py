"""Make a new SQLite database from the finished schema, which takes a fraction of the time of a hundred migrations."""

import sqlite3
from collections.abc import Iterator

from govern import config, database

BASELINE = config.MIGRATIONS / "sqlite_baseline.sql"


def load_baseline() -> None:
    """Create everything that the migrations up to the baseline's version would, all or nothing."""
    with database.short_write() as connection:
        for statement in _statements(BASELINE.read_text(encoding="utf-8")):
            connection.exec_driver_sql(statement)


def _statements(script: str) -> Iterator[str]:
    """Split a script. A trigger has semicolons inside it, so SQLite says where a statement ends."""
    statement = ""
    for line in script.splitlines(keepends=True):
        statement += line
        if sqlite3.complete_statement(statement):
            yield statement
            statement = ""
