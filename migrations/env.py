"""Runs the one migration history on SQLite (batch mode) and on PostgreSQL, each in one transaction."""

from collections import Counter
from typing import Any

from alembic import context
from flask import current_app

extension = current_app.extensions["migrate"]
db = extension.db


def orphans(connection: Any) -> Counter[tuple[str, str]]:
    """SQLite: how many rows of each table point to a row of another that is not there."""
    rows = connection.connection.dbapi_connection.execute("PRAGMA foreign_key_check")
    return Counter((table, parent) for table, _row, parent, _key in rows)


def run() -> None:
    """Upgrade or downgrade the application's database."""
    with db.engine.connect() as connection:
        lite = db.engine.dialect.name == "sqlite"
        if lite:  # on the raw connection: inside a transaction this PRAGMA would silently do nothing
            connection.connection.dbapi_connection.execute("PRAGMA foreign_keys=OFF")
        arguments: dict[str, Any] = dict(extension.configure_args)
        arguments.update(render_as_batch=True, compare_type=True, compare_server_default=False)
        context.configure(
            connection=connection,
            target_metadata=db.metadata,
            transactional_ddl=True,
            transaction_per_migration=False,
            **arguments,
        )
        with context.begin_transaction():
            before = orphans(connection) if lite else Counter()  # a flaw that was there already stops no upgrade
            context.run_migrations()
            if lite and (broken := orphans(connection) - before):
                raise RuntimeError(f"the migration breaks foreign keys: {dict(broken)}")
        if connection.in_transaction():
            connection.commit()
        if lite:
            connection.connection.dbapi_connection.execute("PRAGMA foreign_keys=ON")


if context.is_offline_mode():
    raise SystemExit("The migrations need a database; printing SQL only is not supported.")
run()
