"""Restore the triggers of the database. Only the migrations define them, so those are run on an empty database."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

from sqlalchemy import Connection, create_engine, event
lazy from alembic.migration import MigrationContext
lazy from alembic.operations import Operations
lazy from alembic.script import ScriptDirectory

from govern import config
from govern.cli.baseline import read_baseline_revision, run_baseline
from govern.database import sqlite
from govern.extensions import db
lazy from govern.finance.ledger.queries.invariants import check_triggers as check_books
lazy from govern.services.audit.queries.self_checks import check_triggers as check_log
lazy from govern.voting.votes.queries.checks import check_frozen_triggers as check_votes

_SCRATCH = "govern_scratch"
_OWN_FUNCTIONS = """
    CREATE VIEW pg_proc AS SELECT proname, prosrc FROM pg_catalog.pg_proc
    WHERE pronamespace = current_schema()::regnamespace
"""
_OF_SQLITE = "SELECT name, tbl_name, sql, '', 1 FROM sqlite_master WHERE type = 'trigger'"
_OF_POSTGRESQL = """
    SELECT t.tgname, c.relname, pg_get_triggerdef(t.oid), pg_get_functiondef(t.tgfoid), t.tgenabled IN ('O', 'A')
    FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid
    WHERE NOT t.tgisinternal AND pg_table_is_visible(c.oid)
"""


class Trigger(NamedTuple):
    """``definition`` creates it; ``function`` creates what it calls, on PostgreSQL."""

    name: str
    table: str
    definition: str
    function: str
    enabled: bool


def lacks_triggers() -> bool:
    """Tell whether ``govern check`` would miss a trigger. Unlike ``restore_triggers``, this is quick."""
    return any(check().faults for check in (check_log, check_books, check_votes))


def restore_triggers(revision: str) -> list[str]:
    """Create each trigger of this version that is missing, changed or off, and return their names. No commit."""
    connection = db.session.connection()
    with _empty_database(connection) as empty:
        _migrate(empty, revision)
        wanted = _read_triggers(empty)
    wrong = sorted(wanted - _read_triggers(connection))
    for trigger in wrong:
        if trigger.function:
            _execute(connection, trigger.function)
            _execute(connection, f'DROP TRIGGER IF EXISTS "{trigger.name}" ON "{trigger.table}"')
        else:
            _execute(connection, f'DROP TRIGGER IF EXISTS "{trigger.name}"')
        _execute(connection, trigger.definition)
    return [trigger.name for trigger in wrong]


@contextmanager
def _empty_database(connection: Connection) -> Iterator[Connection]:
    """Yield a database in memory or, on PostgreSQL, a schema that is rolled back."""
    if connection.dialect.name == "sqlite":
        engine = create_engine("sqlite://")
        event.listen(engine, "connect", sqlite.set_up_sqlite)
        try:
            with engine.connect() as empty:
                empty.exec_driver_sql("PRAGMA foreign_keys=OFF")
                yield empty
        finally:
            engine.dispose()
        return
    savepoint = connection.begin_nested()
    try:
        _execute(connection, f"CREATE SCHEMA {_SCRATCH}")
        _execute(connection, f"SET LOCAL search_path TO {_SCRATCH}, pg_catalog")
        # A migration looks a function up by its name alone, and must not find that of the real schema too.
        _execute(connection, _OWN_FUNCTIONS)
        yield connection
    finally:
        savepoint.rollback()


def _migrate(connection: Connection, revision: str) -> None:
    reached = "base"
    baseline = read_baseline_revision()
    if connection.dialect.name == "sqlite" and revision >= baseline:
        run_baseline(connection)
        reached = baseline
    newest_first = list(ScriptDirectory(str(config.MIGRATIONS)).iterate_revisions(revision, reached))
    context = MigrationContext.configure(connection, opts={"target_metadata": db.metadata})
    with Operations.context(context):
        for migration in reversed(newest_first):
            migration.module.upgrade()


def _read_triggers(connection: Connection) -> set[Trigger]:
    if connection.dialect.name == "sqlite":
        return {Trigger(*row) for row in connection.exec_driver_sql(_OF_SQLITE)}
    schema = connection.exec_driver_sql("SELECT quote_ident(current_schema())").scalar_one()
    triggers = set()
    for name, table, definition, function, enabled in connection.exec_driver_sql(_OF_POSTGRESQL):
        # PostgreSQL writes the schema before each name.
        plain_definition = definition.replace(f" {schema}.", " ")
        plain_function = function.replace(f"FUNCTION {schema}.", "FUNCTION ")
        triggers.add(Trigger(name, table, plain_definition, plain_function, enabled))
    return triggers


def _execute(connection: Connection, statement: str) -> None:
    """Run a statement as it is: a percent sign in it is no placeholder."""
    connection.exec_driver_sql(statement, execution_options={"no_parameters": True})
