"""How the two engines are driven: transaction modes, SQLite's fair write queue, the types every table uses.

A request is either reading (the database itself refuses writes) or writing (one transaction that holds the write lock
from its first statement, so that what was read is still true when it is written). What reads a file does the one
after the other: see ``READ_FIRST``.
"""

import fcntl
import os
import sqlite3
import threading
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import UTC, date, datetime, timedelta
from enum import StrEnum
from functools import cached_property
from typing import Any, TypeVar
from weakref import WeakKeyDictionary

from sqlalchemy import (
    BindParameter,
    Column,
    ColumnElement,
    Connection,
    DateTime,
    Dialect,
    Engine,
    Enum,
    PoolProxiedConnection,
    QueuePool,
    and_,
    bindparam,
    event,
    or_,
    select,
)
from sqlalchemy.engine import ExceptionContext
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement
from sqlalchemy.types import String, TypeDecorator

from govern import pinging
from govern.config import SettingsError
from govern.extensions import Model, db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold

Row = TypeVar("Row", bound=Model)
READ = "read"
WRITE = "write"
READ_FIRST = "read first"
"""Reading until ``start_writing``: nobody waits for the write lock while a file is read."""
LOCK_WAIT_SECONDS = 30
OLDEST_SQLITE = (3, 35)
_mode: ContextVar[str] = ContextVar("transaction_mode", default=WRITE)


class Instant(TypeDecorator[datetime]):
    """An aware UTC datetime; a naive one is refused (ValueError) because nobody could say which zone it meant."""

    impl = DateTime(timezone=True)
    cache_ok = True

    def process_bind_param(self, value: datetime | None, dialect: Dialect) -> datetime | None:
        """To the database: UTC, without zone on SQLite (which has none)."""
        if value is None:
            return None
        if value.tzinfo is None:
            raise ValueError("an instant must be aware")
        value = value.astimezone(UTC)
        return value.replace(tzinfo=None) if dialect.name == "sqlite" else value

    def bind_processor(self, dialect: Dialect) -> Any:
        """SQLite: SQLAlchemy's own text for an instant, made several times faster."""
        if dialect.name != "sqlite":
            return super().bind_processor(dialect)

        def process(value: datetime | None) -> str | None:
            bare = self.process_bind_param(value, dialect)
            return None if bare is None else bare.isoformat(" ", "microseconds")

        return process

    def process_result_value(self, value: datetime | None, dialect: Dialect) -> datetime | None:  # noqa: ARG002 - SQLAlchemy's signature
        """From the database: always aware, always UTC."""
        if value is None:
            return None
        return value.replace(tzinfo=UTC) if value.tzinfo is None else value.astimezone(UTC)


def choice_type(kind: type[StrEnum]) -> Enum:
    """Column type for a StrEnum: its values as text, unknown ones refused."""
    return Enum(kind, native_enum=False, length=32, values_callable=lambda k: [member.value for member in k])


def columns_referring_to(table_name: str) -> list[Column[Any]]:
    """Return the foreign keys of all packages that point at this table, in a fixed order."""
    columns = []
    for table in Model.metadata.sorted_tables:
        for foreign_key in sorted(table.foreign_keys, key=lambda key: key.parent.name):
            if foreign_key.column.table.name == table_name:
                columns.append(foreign_key.parent)
    return columns


def find_referred(model: type[Model], ids: Collection[int], *, besides: Collection[str] = ()) -> set[int]:
    """Return those of these rows that another row points at, not counting the tables named in ``besides``."""
    referred: set[int] = set()
    for column in columns_referring_to(model.__tablename__):
        if ids and column.table.name not in besides:
            referred.update(db.session.scalars(select(column).where(column.in_(ids)).distinct()))
    return referred


def fetch(table: type[Row], key: object) -> Row:
    """The row with this key, or NotFoundError."""
    found = db.session.get(table, key)
    if found is None:
        raise NotFoundError
    return found


def at_this_instant(ahead: timedelta = timedelta()) -> BindParameter[datetime]:
    """Return the present instant, or one ``ahead`` of it, as a value that is read each time the statement runs.

    A statement that is built once and reused would otherwise stay at the instant at which it was built.
    """
    return bindparam(None, type_=Instant(), unique=True, callable_=lambda: clock.now() + ahead)


def in_year(column: Any, year: int, zone: str) -> ColumnElement[bool]:
    """Condition: the day, or the instant as clocks in ``zone`` show it, lies in ``year``."""
    first = date(year, 1, 1)
    after = date(year + 1, 1, 1)
    if isinstance(column.type, Instant):
        return and_(column >= clock.start_of_day(first, zone), column < clock.start_of_day(after, zone))
    return and_(column >= first, column < after)


class Folded(FunctionElement[str]):
    """A text as ``kernel.texts.fold`` gives it, in one order on both engines.

    SQLite calls that very function; PostgreSQL has its own, which a migration made.
    """

    type = String()
    inherit_cache = True


@compiles(Folded)
def _compile_folded(element: Folded, compiler: SQLCompiler, **options: Any) -> str:
    call = f"folded({compiler.process(element.clauses, **options)})"
    return call if compiler.dialect.name == "sqlite" else f'({call} COLLATE "C")'


def holds_text(text: str, *columns: Any) -> ColumnElement[bool]:
    """Condition: one of the columns holds ``text``, whatever the capitals and accents."""
    return or_(*(Folded(column).contains(fold(text), autoescape=True) for column in columns))


def set_mode(mode: str) -> None:
    """READ, READ_FIRST or WRITE for the transactions this context begins from now on."""
    _mode.set(mode)


def is_reading() -> bool:
    return _mode.get() != WRITE


def start_writing() -> None:
    """The file is read: under READ_FIRST the writing transaction begins here; in other modes nothing happens.

    Others may have written meanwhile, so what depends on the database is checked after this.
    """
    if _mode.get() == READ_FIRST:
        db.session.rollback()
        _mode.set(WRITE)


def end_reading() -> None:
    """End the session's read-only transaction on PostgreSQL by a commit, which stores nothing.

    After a rollback its driver forgets the prepared statements, and planning ours costs more than running them.
    """
    if is_reading() and db.engine.dialect.name != "sqlite":
        db.session.connection().connection.commit()


@contextmanager
def in_mode(mode: str) -> Iterator[None]:
    """``set_mode`` until the end of the block."""
    token = _mode.set(mode)
    try:
        yield
    finally:
        _mode.reset(token)


@contextmanager
def short_write() -> Iterator[Connection]:
    """A transaction of its own, committed at the end of the block whatever becomes of the request.

    For counters that must survive a refusal (failed sign-ins, rate limits, used one-time codes). Must run before the
    request's own writing transaction begins: RuntimeError otherwise, because the two would wait for each other.
    """
    with in_mode(WRITE), db.engine.begin() as connection:
        yield connection


@contextmanager
def short_read() -> Iterator[Connection]:
    """A read-only transaction of its own; holds no write lock while slow work (password hashing) follows."""
    with in_mode(READ), db.engine.begin() as connection:
        yield connection


def upsert_into(table: Any) -> Any:
    """An INSERT that knows ON CONFLICT, of the engine in use; the other engine's dialect is several MB nobody needs."""
    if db.engine.dialect.name == "sqlite":
        from sqlalchemy.dialects.sqlite import insert  # noqa: PLC0415

        return insert(table)
    from sqlalchemy.dialects.postgresql import insert as postgresql_insert  # noqa: PLC0415

    return postgresql_insert(table)


def hide_text(error: BaseException) -> None:
    """Leave an error of the driver its class and code alone: SQLSTATE, or SQLite's name for it.

    The databases repeat the refused row in their messages, and a row may be a ballot or a token. Errors end in logs,
    in tracebacks of any server, in tables and on terminals, so the text goes here, before anything can print it.
    """
    error.args = (getattr(error, "sqlstate", None) or getattr(error, "sqlite_errorname", None) or "no code",)


def _hide_text(context: ExceptionContext) -> None:
    if context.connection is None:  # nothing was sent yet: why the server cannot be reached may be told
        return
    error = context.original_exception
    told = context.sqlalchemy_exception
    if told is not None:
        hide_text(error)
        told.args = (f"({type(error).__module__}.{type(error).__name__}) {error}",)
        told.statement = told.params = told.code = None


def check_sqlite(version: tuple[int, ...]) -> None:
    """SettingsError for an SQLite without RETURNING, which signing in needs."""
    if version < OLDEST_SQLITE:
        raise SettingsError(
            f"This machine has SQLite {'.'.join(map(str, version))}, and Govern needs 3.35 or newer: update SQLite, or "
            "let GOVERN_DATABASE_URL name a PostgreSQL."
        )


def prepare(engine: Engine) -> None:
    """Install the listeners on ``engine``; called once when the application is made."""
    event.listen(engine, "handle_error", _hide_text)
    if engine.dialect.name == "sqlite":
        check_sqlite(sqlite3.sqlite_version_info)
        _prepare_sqlite(engine)
    else:
        event.listen(engine, "connect", _connect_postgres)
        event.listen(engine, "begin", _begin_postgres)
        pinging.prepare(engine)


def _connect_postgres(driver: Any, _record: object) -> None:
    """Have no statement compiled to machine code: ours are long and read little, and compiling one takes seconds."""
    driver.execute("SET jit = off")
    driver.commit()


def _begin_postgres(connection: Connection) -> None:
    if is_reading():
        connection.exec_driver_sql("SET TRANSACTION READ ONLY")


class WriteQueue:
    """One writer at a time, first come first served: within this process (lock), between processes (flock).

    SQLite's own busy handler sleeps and polls, which starves writers; with a queue the worst wait fell tenfold.
    """

    def __init__(self, path: str) -> None:
        """``path``: the file whose lock stands between processes."""
        self.path = path
        self.lock = threading.Lock()
        self.holder: tuple[int, int] | None = None
        self.handle: tuple[int, int] | None = None

    def take(self, connection_key: int) -> None:
        """Wait for the turn; TimeoutError after LOCK_WAIT_SECONDS, RuntimeError where this thread already has it."""
        self.check_free()
        me = threading.get_ident()
        if not self.lock.acquire(timeout=LOCK_WAIT_SECONDS):
            raise TimeoutError("the database was busy for 30 seconds")
        try:
            fcntl.flock(self._file(), fcntl.LOCK_EX)
        except BaseException:  # no file to lock, no descriptor left: the next writer must not wait for this one
            self.lock.release()
            raise
        self.holder = (connection_key, me)

    def check_free(self) -> None:
        """RuntimeError where this thread already has the turn: it would wait for itself."""
        holder = self.holder
        if holder is not None and holder[1] == threading.get_ident():
            raise RuntimeError("this thread already has a writing transaction open")

    def drop(self, connection_key: int) -> None:
        """Let the next one in, if it was this connection's turn."""
        if self.holder is not None and self.holder[0] == connection_key:
            self.holder = None
            fcntl.flock(self._file(), fcntl.LOCK_UN)
            self.lock.release()

    def _file(self) -> int:
        pid = os.getpid()
        if self.handle is None or self.handle[0] != pid:  # a forked child must not share its parent's lock
            self.handle = (pid, os.open(self.path, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600))
        return self.handle[1]


class PoolByMode(QueuePool):
    """Keep SQLite's connections that write apart from those that read.

    A connection that changes its mode forgets its prepared statements, and preparing one costs more than running it.
    """

    @cached_property
    def _writers(self) -> QueuePool:
        return self.recreate()

    def connect(self) -> PoolProxiedConnection:
        return QueuePool.connect(self if is_reading() else self._writers)

    def dispose(self) -> None:
        """Close those of both kinds."""
        super().dispose()
        QueuePool.dispose(self._writers)


queues = WeakKeyDictionary[Engine, WriteQueue]()
"""The write queue of each SQLite engine."""

PRAGMAS = (
    "busy_timeout=30000",  # first: even the switch to WAL can meet a lock
    "journal_mode=WAL",
    "synchronous=FULL",
    "foreign_keys=ON",
    "recursive_triggers=ON",  # otherwise INSERT OR REPLACE walks past DELETE triggers
    "trusted_schema=OFF",
)


def set_up_sqlite(dbapi: Any, _record: Any) -> None:
    dbapi.isolation_level = None  # the driver never begins by itself; the begin listener does
    dbapi.create_function("folded", 1, lambda text: text and fold(text), deterministic=True)
    cursor = dbapi.cursor()
    for pragma in PRAGMAS:
        cursor.execute(f"PRAGMA {pragma}")
    cursor.close()


def _prepare_sqlite(engine: Engine) -> None:
    queue = WriteQueue(f"{engine.url.database}.writelock")

    def begin(connection: Connection) -> None:
        fairy = connection.connection
        driver: Any = fairy.dbapi_connection
        reading = is_reading()
        # Straight to the driver: every request pays for these.
        if fairy.info.get("reading") is not reading:
            driver.execute(f"PRAGMA query_only={'ON' if reading else 'OFF'}")
            fairy.info["reading"] = reading
        if reading:
            driver.execute("BEGIN DEFERRED")
            return
        queue.take(id(driver))
        try:
            driver.execute("BEGIN IMMEDIATE")
        except BaseException:
            queue.drop(id(driver))
            raise

    class QueuedConnection(sqlite3.Connection):
        """Lets the next writer in when a transaction has ended; the engine's events come before that."""

        def commit(self) -> None:
            try:
                super().commit()
            finally:
                queue.drop(id(self))

        def rollback(self) -> None:
            try:
                super().rollback()
            finally:
                queue.drop(id(self))

    def connect(_dialect: Dialect, _record: object, _arguments: object, options: dict[str, object]) -> None:
        options["factory"] = QueuedConnection

    queues[engine] = queue
    event.listen(engine, "do_connect", connect)
    event.listen(engine, "connect", set_up_sqlite)
    event.listen(engine, "begin", begin)
