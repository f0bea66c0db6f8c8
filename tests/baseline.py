"""Write the schema from which a new SQLite database starts: ``python -m tests.baseline``."""

import sqlite3
import tempfile
from contextlib import closing
from pathlib import Path

from flask_migrate import upgrade

from govern import config
from govern.cli.baseline import BASELINE
from tests.conftest import running_app

HEAD = """\
-- What the migrations up to {version} make of an empty SQLite database. Later ones run on top of it.
-- Written by `python -m tests.baseline`; tests/arch/test_migrations.py compares the two ways."""
# In the order of their creation, because that decides which of two triggers fires first.
# The search index makes its shadow tables itself.
SCHEMA = """
    SELECT type, name, sql FROM sqlite_master
    WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite_%'
    AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')
    ORDER BY rowid
"""


def dump(connection):
    (version,) = connection.execute("SELECT version_num FROM alembic_version").fetchone()
    parts = [HEAD.format(version=version)]
    inserts = []
    for kind, name, sql in connection.execute(SCHEMA).fetchall():
        if kind == "table":
            inserts.append(f'INSERT INTO "{name}" ')
            parts.append(sql.replace(" \n", "\n") + ";")
        else:
            # A trigger must stay as it is to the letter, or an upgrade would report it as changed.
            parts.append(f"{sql};")
    parts += [statement for statement in connection.iterdump() if statement.startswith(tuple(inserts))]
    return "\n\n".join(parts) + "\n"


def main():
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "govern.db")
        with running_app(folder, f"sqlite:///{file}"):
            upgrade(directory=str(config.MIGRATIONS))
        with closing(sqlite3.connect(file)) as connection:
            BASELINE.write_text(dump(connection), encoding="utf-8")


if __name__ == "__main__":
    main()
