"""SQLite's settings, its pools and its fair write queue."""

import fcntl
import os
import sqlite3
import threading
from functools import cached_property
from typing import Any
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, Dialect, Engine, PoolProxiedConnection, QueuePool, event

from govern.config import SettingsError
from govern.database.days import start_of_day_on_sqlite
from govern.database.transactions import is_reading
from govern.kernel.texts import fold

LOCK_WAIT_SECONDS = 30
OLDEST_SQLITE = (3, 35)


def check_sqlite(version: tuple[int, ...]) -> None:
    """SettingsError for an SQLite without RETURNING, which signing in needs."""
    if version < OLDEST_SQLITE:
        raise SettingsError(
            f"This machine has SQLite {'.'.join(map(str, version))}, and Govern needs 3.35 or newer: update SQLite, or "
            "let GOVERN_DATABASE_URL name a PostgreSQL."
        )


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
    dbapi.create_function("start_of_day", 2, start_of_day_on_sqlite, deterministic=True)
    cursor = dbapi.cursor()
    for pragma in PRAGMAS:
        cursor.execute(f"PRAGMA {pragma}")
    cursor.close()


def prepare_sqlite(engine: Engine) -> None:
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
