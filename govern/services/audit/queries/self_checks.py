"""What govern check verifies here: the log, its triggers, the references between tables, the database file."""

from collections.abc import Mapping, Sequence
from contextlib import suppress

from sqlalchemy import column, exists, func, inspect, select, table, text
from sqlalchemy.engine.interfaces import ReflectedForeignKeyConstraint
from sqlalchemy.exc import DatabaseError

from govern.extensions import db
from govern.kernel.findings import Finding, of_certified_rows
from govern.services.audit.queries.verification import LogReport, fault_texts, verify_log
from govern.services.audit.rules.heads import Head

_SQLITE = ("update", "delete", "replace")
_POSTGRESQL = ("update", "delete", "truncate")
TABLES = ("audit_entry", "audit_seal", "audit_head")
ROWS_NAMED = 5
LOG_CHECK = "audit log: entries, seals and signed heads"
_TRIGGERS_SQLITE = (
    "SELECT name, tbl_name, instr(sql, 'RAISE(ABORT') > 0 AS refuses FROM sqlite_master WHERE type = 'trigger'"
)
# tgenabled: O = origin, A = always; D (disabled) and R (replica only) do not guard.
_TRIGGERS_POSTGRESQL = """
    SELECT t.tgname AS name, c.relname AS tbl_name,
           t.tgenabled IN ('O', 'A') AND strpos(p.prosrc, 'RAISE EXCEPTION') > 0 AS refuses
    FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid JOIN pg_proc p ON p.oid = t.tgfoid
    WHERE NOT t.tgisinternal AND pg_table_is_visible(c.oid)
"""


def check_log(witness: Head | None = None) -> Finding:
    """Check every entry, seal and head, and a head that was kept elsewhere if there is one."""
    return finding_of(verify_log(witness))


def finding_of(report: LogReport) -> Finding:
    return Finding(LOG_CHECK, report.entries, tuple(fault_texts(report)))


def log_holds(findings: Sequence[Finding]) -> bool:
    """Tell whether the check of the log has run to its end, and found nothing."""
    return any(finding.name == LOG_CHECK and not finding.faults for finding in findings)


def check_triggers() -> Finding:
    """Check that the triggers which keep the log append-only exist, are enabled, and still refuse."""
    operations = _SQLITE if db.engine.dialect.name == "sqlite" else _POSTGRESQL
    expected = {}
    for table_name in TABLES:
        for operation in operations:
            expected[f"{table_name}_no_{operation}"] = table_name
    return Finding("audit log: triggers that refuse changes", len(expected), missing_triggers(expected))


def missing_triggers(expected: Mapping[str, str]) -> Sequence[str]:
    """Return a sentence for each trigger (name -> table) that is missing, switched off, or no longer refuses."""
    statement = _TRIGGERS_SQLITE if db.engine.dialect.name == "sqlite" else _TRIGGERS_POSTGRESQL
    working = {(row.name, row.tbl_name) for row in db.session.execute(text(statement)) if row.refuses}
    return tuple(
        f"The trigger {name} on {table_name} is missing or does not refuse anything. Run: govern upgrade"
        for name, table_name in expected.items()
        if (name, table_name) not in working
    )


def check_references() -> Finding:
    """Check that every foreign key leads to an existing row, even where the database was told not to enforce it."""
    reflected = inspect(db.session.connection()).get_multi_foreign_keys()
    keys_by_table = {table_name: keys for (_schema, table_name), keys in reflected.items()}
    key_count = 0
    faults = []
    for table_name in sorted(keys_by_table):
        for foreign_key in keys_by_table[table_name]:
            key_count += 1
            faults += _orphans(str(table_name), foreign_key)
    return Finding("references between tables", key_count, of_certified_rows(faults))


def _orphans(table_name: str, foreign_key: ReflectedForeignKeyConstraint) -> list[str]:
    """Name the first few values of a foreign key that point to no row, with the number of rows that have each."""
    child_names = foreign_key["constrained_columns"]
    parent_names = foreign_key["referred_columns"]
    parent_name = foreign_key["referred_table"]
    # With aliases this also works for a table that refers to itself.
    child = table(table_name, *map(column, child_names)).alias("child")
    parent = table(parent_name, *map(column, parent_names)).alias("parent")
    is_filled = [child.c[name].is_not(None) for name in child_names]
    matches = [child.c[ours] == parent.c[theirs] for ours, theirs in zip(child_names, parent_names, strict=True)]
    first_column = child.c[child_names[0]]
    statement = (
        select(first_column, func.count())
        .where(*is_filled, ~exists().where(*matches))
        .group_by(first_column)
        .limit(ROWS_NAMED)
    )
    return [
        f"{count} in {table_name} point with {', '.join(child_names)} to {parent_name} {value}, which is not there."
        for value, count in db.session.execute(statement)
    ]


def check_file() -> Finding:
    """Check that the file of an SQLite database is undamaged, indexes included. For PostgreSQL do nothing."""
    answers: Sequence[str] = []
    if db.engine.dialect.name == "sqlite":
        _refresh_text_indexes()
        answers = db.session.scalars(text("PRAGMA integrity_check(1)")).all()
    faults = [f"The database file is damaged: {answer}" for answer in answers if answer != "ok"]
    return Finding("the file of the database", len(answers), faults)


def _refresh_text_indexes() -> None:
    """Make this connection notice what others have written to the full-text indexes, by reading from each.

    A newer SQLite checks them too, but against what the connection remembers, and would call a sound index damaged.
    """
    names = db.session.scalars(text("SELECT name FROM sqlite_master WHERE sql LIKE 'CREATE VIRTUAL TABLE %'")).all()
    for name in names:
        with suppress(DatabaseError):  # real damage is for the check to name
            db.session.execute(select(column("rowid")).select_from(table(name)).limit(1)).all()


CHECKS = (check_log, check_triggers, check_references, check_file)
