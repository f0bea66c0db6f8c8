"""Log the certified facts that a transaction changes, without any action having to think of it.

The session tells which rows it is about to write. They are read before, and again at the commit; what differs is
logged in the same transaction. So whatever a savepoint took back is no change.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from secrets import token_hex
from typing import Any

from sqlalchemy import Insert, Result, Select, Table, bindparam, event, inspect, tuple_
from sqlalchemy.orm import ORMExecuteState, Session, SessionTransaction

from govern.extensions import Model, db
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.kernel.findings import RowFault
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import SALT_BYTES, record
from govern.services.audit.models import certified_tables, facts_of
from govern.services.audit.queries.chunks import in_chunks
from govern.services.audit.queries.facts import (
    OBJECT_KIND,
    UNREADABLE,
    Facts,
    Key,
    hash_fact,
    key_text,
    select_facts,
    split_row,
    state_of,
)
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.audit.rules.names import FACTS_CHANGED, FACTS_DECLARED, FACTS_FOUND

WRITTEN = "certified rows"
"""The key in ``Session.info`` of: table -> key of a row that the transaction writes -> its facts before.

The facts are None for a new row, and empty where they are not known."""


def enter_as_found(*only: Table) -> None:
    """Log, as they are today, the facts that the log has never known: those of new tables and new columns.

    This is for founding and for the end of every upgrade. It happens once for each column, so that a later upgrade
    vouches for nothing that was altered. ``only``: these tables instead of all.
    """
    known_columns: dict[str, list[str]] = {}
    for _key, declaration in read_afterwards((FACTS_DECLARED,)):
        for table_name, names in declaration.items():
            known_columns.setdefault(table_name, []).extend(names)
    declared = {}
    for table in only or certified_tables():
        known = known_columns.get(table.name, ())
        new_names = [column.name for column in facts_of(table) if column.name not in known]
        # A table that has only its key has no columns to enter, but its rows are facts too.
        is_new_table = table.name not in known_columns
        if (new_names or is_new_table) and _enter_rows(table, new_names):
            declared[table.name] = new_names
    if declared:
        record(SYSTEM, FACTS_DECLARED, OBJECT_KIND, "all", after=declared)


def _enter_rows(table: Table, names: Sequence[str]) -> bool:
    """Log these columns of all rows of the table, and tell whether that was possible.

    Where a value cannot be read, nothing is logged: the upgrade goes on, and ``govern check`` names the table.
    """
    try:
        entries = [_hashed(chunk) for chunk in in_chunks(_read_columns(table, names))]
    except UNREADABLE:
        return False
    for after in entries:
        record(SYSTEM, FACTS_FOUND, OBJECT_KIND, table.name, after=after)
    return True


def _read_columns(table: Table, names: Sequence[str]) -> Iterator[tuple[Key, Facts]]:
    for row in db.session.execute(select_facts(table)).all():
        key, facts = split_row(table, row)
        yield key, {name: facts[name] for name in names}


def enter_accepted(faults: Iterable[RowFault]) -> None:
    """Log as they are the certified rows that these faults are about. From then on they are compared with that.

    Refuse if a row has changed since its fault was found.
    """
    states_by_table: dict[str, dict[str, str]] = defaultdict(dict)
    for fault in faults:
        if fault.row is not None:
            table_name, key = fault.row
            states_by_table[table_name][key] = fault.state
    for table_name, states in states_by_table.items():
        table = Model.metadata.tables[table_name]
        found: dict[str, Facts | None] = dict.fromkeys(states)
        for row in db.session.execute(select_facts(table).with_for_update(key_share=True)):
            row_key, facts = split_row(table, row)
            if key_text(row_key) in states:
                found[key_text(row_key)] = facts
        if any(state_of(found[key]) != state for key, state in states.items()):
            raise RuleBrokenError(
                _(
                    "The records have changed since the check was run. "
                    "Run the check again, then accept the new findings."
                )
            )
        record(SYSTEM, FACTS_FOUND, OBJECT_KIND, table_name, after=_hashed_by_text(found))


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
    """Before a flush, remember the stored facts of the certified rows that it will change or delete."""
    changed = [*filter(session.is_modified, session.dirty), *session.deleted]
    unread_keys = defaultdict(list)
    for table, row in _certified(changed):
        key = inspect(row).identity
        if key not in _written(session, table):  # otherwise an earlier flush has noted what it was at first
            unread_keys[table].append(key)
    for table, keys in unread_keys.items():
        _written(session, table).update(_read(session, table, keys))


def _note_added(session: Session, *_rest: object) -> None:
    """After a flush, when new rows have their keys, remember them as rows without earlier facts."""
    # A changed row counts too: if its primary key was changed, it is new under that key.
    flushed = [*session.new, *filter(session.is_modified, session.dirty)]
    for table, row in _certified(flushed):
        key = tuple(inspect(row).mapper.primary_key_from_instance(row))
        _written(session, table).setdefault(key, None)


def _certified(rows: Iterable[Any]) -> Iterator[tuple[Table, Any]]:
    return ((row.__table__, row) for row in rows if "facts" in row.__table__.info)


def _note_statement(state: ORMExecuteState) -> Result[*tuple[Any, ...]] | None:
    """Run an INSERT, UPDATE or DELETE of a certified table, and remember which rows it wrote.

    Such a statement bypasses the flush. For any other statement None is returned, which lets it run as it is.
    """
    if not (state.is_insert or state.is_update or state.is_delete):
        return None
    statement: Any = state.statement
    table = Model.metadata.tables.get(statement.table.name)
    if table is None or "facts" not in table.info:
        return None
    written = _written(state.session, table)
    if not state.is_insert:
        affected = select_facts(table).with_for_update(key_share=True, of=table)
        if statement.whereclause is not None:
            affected = affected.where(statement.whereclause)
        for row in state.session.execute(affected, state.parameters):
            key, facts = split_row(table, row)
            written.setdefault(key, facts)

    # The keys of the written rows are returned behind whatever the caller asked for.
    key_columns = [column.label(f"certified_{column.name}") for column in table.primary_key]
    frozen_result = state.invoke_statement(statement.returning(*key_columns)).freeze()
    # A plain INSERT only makes new rows. That of a dialect (ON CONFLICT) may have met one with unknown facts.
    facts_before: Facts | None = None if type(statement) is Insert else {}
    for row in frozen_result():
        written.setdefault(row[-len(key_columns) :], facts_before)
    columns_of_caller = len(frozen_result().keys()) - len(key_columns)
    if columns_of_caller:
        return frozen_result().columns(*range(columns_of_caller))
    return frozen_result()


@cache
def _select_locked(table: Table) -> Select[*tuple[Any, ...]]:
    has_key = tuple_(*table.primary_key).in_(bindparam("keys"))
    return select_facts(table).where(has_key).with_for_update(key_share=True)


def _read(session: Session, table: Table, keys: Iterable[Key]) -> dict[Key, Facts]:
    """Read rows under the lock that writing them takes anyway, so that nobody else changes them before the commit."""
    facts_by_key = {}
    for chunk in in_chunks(keys):
        for row in session.connection().execute(_select_locked(table), {"keys": chunk}):
            key, facts = split_row(table, row)
            facts_by_key[key] = facts
    return facts_by_key


def _log_changes(session: Session) -> None:
    """Before the commit, read the written rows again and log the hashes of the facts that differ."""
    if session.in_nested_transaction():  # only a savepoint ends, and the transaction may still take it back
        return
    session.flush()
    for table, before in session.info.pop(WRITTEN, {}).items():
        after = _read(session, table, before)
        for chunk in in_chunks(_changes(before, after)):
            added = [key_text(key) for key, _facts in chunk if before[key] is None]
            record(SYSTEM, FACTS_CHANGED, OBJECT_KIND, table.name, after=_hashed(chunk) | {"added": added})


def _changes(before: Mapping[Key, Facts | None], after: Mapping[Key, Facts]) -> Iterator[tuple[Key, Facts | None]]:
    """Yield the key of each row that differs, with the facts to log for it; None for a row that is gone."""
    for key, old in before.items():
        new = after.get(key)
        if old == new:
            continue
        if old and new:
            # Only what changed, so that this entry vouches for no other column that was altered past the log.
            yield key, {name: value for name, value in new.items() if value != old[name]}
        else:
            yield key, new


def _hashed(changes: Sequence[tuple[Key, Facts | None]]) -> dict[str, object]:
    """Return what an entry says of these rows: a fresh salt, and the salted hash of each fact."""
    return _hashed_by_text({key_text(key): facts for key, facts in changes})


def _hashed_by_text(changes: Mapping[str, Facts | None]) -> dict[str, object]:
    salt = token_hex(SALT_BYTES)
    rows: dict[str, dict[str, str] | None] = {}
    for text, facts in changes.items():
        if facts is None:
            rows[text] = None
        else:
            rows[text] = {name: hash_fact(salt, text, name, value) for name, value in facts.items()}
    return {"salt": salt, "rows": rows}


def _forget(session: Session, transaction: SessionTransaction) -> None:
    if transaction.parent is None:
        session.info.pop(WRITTEN, None)
