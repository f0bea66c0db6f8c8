"""Compiled statements, for what every request does and for casting a ballot.

SQLAlchemy composes and looks up a statement each time it runs, which costs several times what these few do in the
database. Here each is compiled once for an engine and then runs on the driver's own cursor. Plain SQLAlchemy is right
for everything else: bench/RESULTS.md says what a ballot costs.
"""

from collections import namedtuple
from collections.abc import Mapping, Sequence
from typing import Any, Protocol

from sqlalchemy import Dialect, Executable
from sqlalchemy.exc import DBAPIError

from govern.database.engines import hide_text
from govern.extensions import db


class Work(Protocol):
    """A driver's connection, or SQLAlchemy's wrapping of one, inside a transaction."""

    def cursor(self) -> Any:
        """A new cursor."""


class Compiled:
    """A statement that is compiled once.

    The engine's listeners for ``before_cursor_execute`` hear of it, and errors are SQLAlchemy's, as of any other.
    """

    def __init__(self, statement: Executable, columns: Sequence[str] | None = None) -> None:
        """``columns``: those an INSERT gives values for. Compiling waits for the first use, which knows the dialect."""
        self._statement = statement
        self._columns = columns
        self._plans: dict[str, _Plan] = {}

    def all(self, values: Mapping[str, Any], work: Work | None = None) -> list[Any]:
        """The rows as named tuples, read inside ``work`` or else the session's transaction."""
        return self._run(work or db.session.connection().connection, values)[0]

    def run(self, values: Mapping[str, Any], work: Work | None = None) -> int:
        """Write inside ``work`` or else the session's transaction; how many rows were written."""
        return self._run(work or db.session.connection().connection, values)[1]

    def all_at_once(self, values: Mapping[str, Any]) -> list[Any]:
        """As ``all``, but without a transaction while the session has none: one statement is consistent by itself.

        On SQLite a writing request then waits for the write lock only when it comes to what it writes.
        """
        if db.session.registry.has() and db.session().in_transaction():
            return self.all(values)
        borrowed = db.engine.raw_connection()
        driver: Any = borrowed.dbapi_connection
        begins = db.engine.dialect.name != "sqlite"  # whose driver was told to leave that to us
        if begins:
            driver.autocommit = True
        try:
            found = self._run(borrowed, values)[0]
        except BaseException:
            borrowed.invalidate()  # it may have ended with its server; the pool opens another
            raise
        if begins:
            driver.autocommit = False
        borrowed.close()
        return found

    def _run(self, work: Work, values: Mapping[str, Any]) -> tuple[list[Any], int]:
        """The rows read, and how many were written."""
        engine = db.engine
        plan = self._plans.get(engine.dialect.name)
        if plan is None:
            plan = self._plans[engine.dialect.name] = _Plan(self._statement, self._columns, engine.dialect)
        parameters = plan.bind(values)
        cursor = _open_cursor(work, engine.dialect)
        try:
            for listener in engine.dispatch.before_cursor_execute:
                listener(work, cursor, plan.sql, parameters, None, False)  # noqa: FBT003 - the event's signature
            cursor.execute(plan.sql, parameters)
            return [plan.row(found) for found in cursor.fetchall()] if plan.reads else [], cursor.rowcount
        except engine.dialect.loaded_dbapi.Error as error:
            hide_text(error)
            raise DBAPIError.instance(None, None, error, type(error), dialect=engine.dialect) from error
        finally:
            cursor.close()


def _open_cursor(work: Any, dialect: Dialect) -> Any:
    if dialect.name == "sqlite":
        return work.cursor()
    # Psycopg's usual cursor parses a statement of more than 4 KB anew each time, to number its parameters.
    return dialect.loaded_dbapi.RawCursor(work.driver_connection)


class _Plan:
    """A statement for one dialect: its text, and what its types do to values on their way in and out."""

    def __init__(self, statement: Any, columns: Sequence[str] | None, dialect: Dialect) -> None:
        compiled = statement.compile(dialect=dialect, column_keys=columns)
        self.sql = str(compiled)
        if compiled.positional:
            self.order = list(compiled.positiontup)
        else:
            self.order = list(compiled.params)
            self.sql %= {name: f"${number}" for number, name in enumerate(self.order, 1)}
        self.fixed = dict(compiled.params)
        self.read_each_time = {name: bind.callable for bind, name in compiled.bind_names.items() if bind.callable}
        self.going_in = {}
        for bind, name in compiled.bind_names.items():
            process = bind.type.dialect_impl(dialect).bind_processor(dialect)
            if process is None:
                continue
            # A parameter that SQLAlchemy has named holds a constant of the statement.
            if bind.unique and not bind.callable:
                self.fixed[name] = process(bind.value)
            else:
                self.going_in[name] = process
        self.reads = columns is None
        found = list(statement.selected_columns) if self.reads else []
        self.coming_out = [
            (place, process)
            for place, column in enumerate(found)
            if (process := column.type.dialect_impl(dialect).result_processor(dialect, None)) is not None
        ]
        names = [column.name for column in found]
        shape: Any = namedtuple("Found", names)  # type: ignore[misc]  # the names are those of the statement
        self.make = shape._make

    def bind(self, values: Mapping[str, Any]) -> list[Any]:
        """``values`` as the driver wants them."""
        bound = {**self.fixed, **values}
        for name, read in self.read_each_time.items():
            bound[name] = read()
        for name, process in self.going_in.items():
            bound[name] = process(bound[name])
        return [bound[name] for name in self.order]

    def row(self, found: Sequence[Any]) -> Any:
        """What the driver gave, as a named tuple of Python values."""
        values = list(found)
        for place, process in self.coming_out:
            values[place] = process(values[place])
        return self.make(values)
