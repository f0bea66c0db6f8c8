"""Certified facts: what the tables hold, what the log says they hold, and the check that compares the two.

An entry about a table has a random ``salt`` and ``rows``: the key of a row -> the name of a fact -> its salted hash,
or null for a row that is gone. It names only the facts that changed, so that no later change of a row vouches for an
altered column beside it. ``added`` lists the new rows, so that none takes the place of a removed one unnoticed.
"""

from base64 import b64encode
from collections.abc import Iterator, Mapping
from hashlib import sha256
from json import loads
from typing import Any

from sqlalchemy import Connection, Row, Select, Table, select

from govern import database
from govern.kernel.canonical import canonical_text
from govern.kernel.findings import Finding
from govern.services.audit.models import AuditEntry, certified_tables, facts_of
from govern.services.audit.rules.names import FACTS_CHANGED, FACTS_FOUND

Key = tuple[Any, ...]
Facts = dict[str, Any]
Logged = dict[str, dict[str, tuple[str, str]]]
"""Key of a row -> name of a fact -> (salt, hash)."""

OBJECT_KIND = "table"
HASH_BYTES = 15
"""Nobody finds a second value for 120 bits, and a large import logs a hundred thousand of them."""
UNREADABLE = (LookupError, TypeError, ValueError)
"""What the types of columns raise for a value that Govern never writes."""
ROWS_NAMED = 20
AT_ONCE = 100


def select_facts(table: Table) -> Select[*tuple[Any, ...]]:
    """Select key and facts of the rows of a table, for ``split``."""
    return select(*table.primary_key, *facts_of(table))


def split(table: Table, row: Row[*tuple[Any, ...]]) -> tuple[Key, Facts]:
    """Return the key of a row of ``select_facts``, and its facts by name."""
    at = len(table.primary_key)
    return row[:at], dict(zip(row._fields[at:], row[at:], strict=True))


def key_text(key: Key) -> str:
    """Write a key as the log and the faults name it: ``12``, or ``"invoice",2026``."""
    return canonical_text(key)[1:-1]


def hash_fact(salt: str, key: str, name: str, value: object) -> str:
    """Hash one fact; the same on both engines."""
    said = value if isinstance(value, bytes) else canonical_text(value).encode()
    return b64encode(sha256(f"{salt}\n{key}\n{name}\n".encode() + said).digest()[:HASH_BYTES]).decode()


def _read_entries(connection: Connection, table: Table) -> Iterator[dict[str, Any]]:
    """Yield what the entries say of the rows of a table, oldest first."""
    actions = FACTS_CHANGED, FACTS_FOUND
    about = AuditEntry.object_kind == OBJECT_KIND, AuditEntry.object_id == table.name, AuditEntry.action.in_(actions)
    statement = select(AuditEntry.payload).where(*about).order_by(AuditEntry.id).execution_options(yield_per=AT_ONCE)
    with connection.scalars(statement) as payloads:
        for payload in payloads:
            yield loads(payload)["with"]["after"]


def check_facts() -> Finding:
    """Every certified table holds the rows that the log knows, no others, and each fact as it was last logged."""
    count, faults = 0, []
    with database.short_read() as connection:
        if connection.dialect.name == "postgresql":  # log and tables of the same instant, while others write
            connection.exec_driver_sql("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
        for table in certified_tables():
            try:
                logged, found = _replay(connection, table)
                count += len(logged)
                found += _compare(connection, table, logged)
            except UNREADABLE:
                found = ["it holds a value that Govern never writes, or its entries in the audit log do."]
            faults += [f"Table {table.name}: {fault}" for fault in found[:ROWS_NAMED]]
            if len(found) > ROWS_NAMED:
                faults.append(f"Table {table.name}: {len(found) - ROWS_NAMED} more rows are not as in the audit log.")
    return Finding("certified facts: every row as in the audit log", count, faults)


def _replay(connection: Connection, table: Table) -> tuple[Logged, list[str]]:
    """Return what the log says last of each row, and a fault for each key that was given anew."""
    logged: Logged = {}
    faults = []
    for entry in _read_entries(connection, table):
        again = [key for key in entry.get("added", ()) if key in logged]
        faults += [f"row {key} was removed past the audit log, and a later row has its number." for key in again]
        for key, hashes in entry["rows"].items():
            if hashes is None:
                logged.pop(key, None)
            else:
                logged.setdefault(key, {}).update((name, (entry["salt"], said)) for name, said in hashes.items())
    return logged, faults


def _compare(connection: Connection, table: Table, logged: Logged) -> Iterator[str]:
    statement = select_facts(table).order_by(*table.primary_key).execution_options(yield_per=AT_ONCE)
    with connection.execute(statement) as rows:
        for row in rows:
            key, facts = split(table, row)
            text = key_text(key)
            if text not in logged:
                yield f"row {text} is not in the audit log."
            elif wrong := _differing(text, facts, logged.pop(text)):
                yield f"row {text} is not as the audit log recorded it: {', '.join(wrong)}."
    yield from (f"row {text} is in the audit log and not in the table." for text in logged)


def _differing(key: str, facts: Facts, logged: Mapping[str, tuple[str, str]]) -> list[str]:
    return [
        name
        for name, value in facts.items()
        if name not in logged or hash_fact(logged[name][0], key, name, value) != logged[name][1]
    ]
