"""Make a new SQLite database from the finished schema, which takes a fraction of the time of a hundred migrations."""

import re
import sqlite3
from collections.abc import Iterator

from sqlalchemy import Connection

from govern import config, database

BASELINE = config.MIGRATIONS / "sqlite_baseline.sql"
_REVISION = re.compile(r"""INSERT INTO "alembic_version" VALUES\('(\d+)'\)""")


def load_baseline() -> None:
    """Create everything that the migrations up to the baseline's version would, all or nothing."""
    with database.short_write() as connection:
        run_baseline(connection)


def run_baseline(connection: Connection) -> None:
    """Run the baseline's statements on an empty database."""
    for statement in _statements(BASELINE.read_text(encoding="utf-8")):
        connection.exec_driver_sql(statement)


def read_baseline_revision() -> str:
    """Return the last migration that the baseline includes."""
    revisions: list[str] = _REVISION.findall(BASELINE.read_text(encoding="utf-8"))
    return revisions[0]


def _statements(script: str) -> Iterator[str]:
    """Split a script. A trigger has semicolons inside it, so SQLite says where a statement ends."""
    statement = ""
    for line in script.splitlines(keepends=True):
        statement += line
        if sqlite3.complete_statement(statement):
            yield statement
            statement = ""
