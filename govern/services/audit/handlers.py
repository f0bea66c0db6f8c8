"""Log the certified facts that a transaction changes, without any action having to think of it.

The session tells which rows it is about to write. They are read before, and again at the commit; what differs is
logged in the same transaction. So whatever a savepoint took back is no change.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from secrets import token_hex
from typing import Any

from sqlalchemy import Insert, Result, Table, event, inspect, tuple_
from sqlalchemy.orm import ORMExecuteState, Session, SessionTransaction

from govern.extensions import Model, db
from govern.kernel.actor import SYSTEM
from govern.services.audit.actions import SALT_BYTES, record
from govern.services.audit.models import certified_tables, facts_of
from govern.services.audit.queries import in_chunks, read_afterwards
from govern.services.audit.queries.facts import (
    OBJECT_KIND,
    UNREADABLE,
    Facts,
    Key,
    hash_fact,
    key_text,
    select_facts,
    split,
)
from govern.services.audit.rules.names import FACTS_CHANGED, FACTS_DECLARED, FACTS_FOUND

WRITTEN = "certified rows"
"""In ``Session.info``: table -> key of a row that the transaction writes -> its facts before.

None for a new row, empty where they are not known."""


def enter_as_found(*only: Table) -> None:
    """Log, as they stand today, the facts that the log has never known: those of new tables and new columns.

    For founding and for the end of every upgrade. It happens once for a name, so a later upgrade vouches for nothing
    that was altered. ``only``: these tables instead of all.
    """
    known: dict[str, list[str]] = {}
    for _key, after in read_afterwards((FACTS_DECLARED,)):
        known |= {name: [*known.get(name, ()), *facts] for name, facts in after.items()}
    declared = {}
    for table in only or certified_tables():
        names = [column.name for column in facts_of(table) if column.name not in known.get(table.name, ())]
        if (names or table.name not in known) and _enter_rows(table, names):
            declared[table.name] = names
    if declared:
        record(SYSTEM, FACTS_DECLARED, OBJECT_KIND, "all", after=declared)


def _enter_rows(table: Table, names: Sequence[str]) -> bool:
    """Return False, and enter nothing, where a value cannot be read: the check names that, and the upgrade goes on."""
    try:
        rows = (split(table, row) for row in db.session.execute(select_facts(table)).all())
        found = ((key, {name: facts[name] for name in names}) for key, facts in rows)
        entries = [_hashed(chunk) for chunk in in_chunks(found)]
    except UNREADABLE:
        return False
    for after in entries:
        record(SYSTEM, FACTS_FOUND, OBJECT_KIND, table.name, after=after)
    return True


def watch_session() -> None:
    """Have every session log the certified facts that it changes."""
    for name, listener in (
        ("before_flush", _note_changed),
        ("after_flush", _note_added),
        ("do_orm_execute", _note_statement),
        ("before_commit", _log_changes),
        ("after_transaction_end", _forget),
    ):
        if not event.contains(db.session.session_factory, name, listener):
            event.listen(db.session.session_factory, name, listener)


def _written(session: Session, table: Table) -> dict[Key, Facts | None]:
    rows: dict[Key, Facts | None] = session.info.setdefault(WRITTEN, {}).setdefault(table, {})
    return rows


def _note_changed(session: Session, *_rest: object) -> None:
    keys = defaultdict(list)
    for table, row in _certified([*filter(session.is_modified, session.dirty), *session.deleted]):
        if (key := inspect(row).identity) not in _written(session, table):
            keys[table].append(key)
    for table, wanted in keys.items():
        _written(session, table).update(_read(session, table, wanted))


def _note_added(session: Session, *_rest: object) -> None:
    for table, row in _certified([*session.new, *filter(session.is_modified, session.dirty)]):  # a key may change
        _written(session, table).setdefault(tuple(inspect(row).mapper.primary_key_from_instance(row)), None)


def _certified(rows: Iterable[Any]) -> Iterator[tuple[Table, Any]]:
    return ((row.__table__, row) for row in rows if "facts" in row.__table__.info)


def _note_statement(state: ORMExecuteState) -> Result[*tuple[Any, ...]] | None:
    """Run an INSERT, UPDATE or DELETE of a certified table so that it also returns the keys of its rows."""
    if not (state.is_insert or state.is_update or state.is_delete):
        return None
    statement: Any = state.statement
    table = Model.metadata.tables.get(statement.table.name)
    if table is None or "facts" not in table.info:
        return None
    session, written = state.session, _written(state.session, table)
    if not state.is_insert:
        before = select_facts(table).with_for_update(key_share=True, of=table)
        before = before if statement.whereclause is None else before.where(statement.whereclause)
        for row in session.execute(before, state.parameters):
            written.setdefault(*split(table, row))
    keys = [column.label(f"certified_{column.name}") for column in table.primary_key]
    result = state.invoke_statement(statement.returning(*keys)).freeze()
    for row in result():  # the INSERT of a dialect may have met a row that was there
        written.setdefault(row[-len(keys) :], None if type(statement) is Insert else {})
    asked = len(result().keys()) - len(keys)
    return result().columns(*range(asked)) if asked else result()


def _read(session: Session, table: Table, keys: Iterable[Key]) -> dict[Key, Facts]:
    """Read rows under the lock that writing them takes anyway: nobody else changes them before the commit."""
    statement = select_facts(table).with_for_update(key_share=True)
    return dict(
        split(table, row)
        for chunk in in_chunks(keys)
        for row in session.connection().execute(statement.where(tuple_(*table.primary_key).in_(chunk)))
    )


def _log_changes(session: Session) -> None:
    if session.in_nested_transaction():
        return
    session.flush()
    for table, before in session.info.pop(WRITTEN, {}).items():
        for chunk in in_chunks(_changes(before, _read(session, table, before))):
            added = [key_text(key) for key, _facts in chunk if before[key] is None]
            record(SYSTEM, FACTS_CHANGED, OBJECT_KIND, table.name, after=_hashed(chunk) | {"added": added})


def _changes(before: Mapping[Key, Facts | None], after: Mapping[Key, Facts]) -> Iterator[tuple[Key, Facts | None]]:
    for key, old in before.items():
        new = after.get(key)
        if old and new and old != new:
            yield key, {name: value for name, value in new.items() if value != old[name]}
        elif old != new:
            yield key, new


def _hashed(changes: Sequence[tuple[Key, Facts | None]]) -> dict[str, object]:
    salt, rows = token_hex(SALT_BYTES), {}
    for key, facts in changes:
        text = key_text(key)
        rows[text] = facts and {name: hash_fact(salt, text, name, value) for name, value in facts.items()}
    return {"salt": salt, "rows": rows}


def _forget(session: Session, transaction: SessionTransaction) -> None:
    if transaction.parent is None:
        session.info.pop(WRITTEN, None)
