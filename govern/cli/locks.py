"""Servers and workers show that they run, so that nobody changes the database or the keys under them.

Both kinds of lock end with their process: one on a file, and on PostgreSQL one that other machines see.
"""

import fcntl
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import IO, Any

from flask import Flask
from sqlalchemy import event

from govern import config
from govern.cli import databases
from govern.cli.application import opened
from govern.cli.migrating import require_database
from govern.kernel.errors import RuleBrokenError
lazy from govern.extensions import db

RUNNING = "running.lock"
WORKING = "worker.round"
# Any number will do; it only has to be the same in every process.
_RUNNING_KEY = 622_006_965  # no other lock may have this number: a server holds it as long as it runs
INSTALLED_SERVICE = Path("/etc/systemd/system/govern.service")


@contextmanager
def running(app: Flask) -> Iterator[None]:
    """Inside, a server or a worker runs; it waits for a restore to end. GovernError as ``require_database``."""
    with mark_running(app):
        try:
            yield
        finally:
            with app.app_context():
                db.engine.dispose()


def mark_running(app: Flask) -> IO[bytes]:
    """Take the locks, then ``require_database``; they end with the file returned and the application's connections."""
    with ExitStack() as undo:
        with opened(app):
            engine = db.engine
            database = databases.of_application()
            file = undo.enter_context(_lock_file(database, app.config["GOVERN"].instance))
            fcntl.flock(file, fcntl.LOCK_SH)
            is_postgres = isinstance(database, databases.PostgresDatabase)
            if is_postgres:
                event.listen(engine, "connect", _share)  # each connection: those after a restart of PostgreSQL too
            require_database()
        if is_postgres:
            engine.connect().close()  # it stays in the pool, which a forked child must not use
            os.register_at_fork(after_in_child=lambda: engine.dispose(close=False))
        undo.pop_all()  # all went well, so the file stays open and locked
    return file


def _share(driver: Any, _record: object) -> None:
    driver.execute("SELECT pg_advisory_lock_shared(%s)", [_RUNNING_KEY])
    driver.commit()


@contextmanager
def nothing_running(database: databases.Database, folder: Path) -> Iterator[None]:
    """Inside, no server and no worker starts; RuleBrokenError when one runs."""
    with ExitStack() as held:
        try:
            fcntl.flock(held.enter_context(_lock_file(database, folder)), fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise RuleBrokenError(_ask_to_stop()) from None
        if isinstance(database, databases.PostgresDatabase):
            connection = held.enter_context(database.connect())
            if connection.execute("SELECT pg_try_advisory_lock(%s)", [_RUNNING_KEY]).fetchone() != (True,):
                raise RuleBrokenError(_ask_to_stop())
            connection.execute("SELECT set_config('application_name', %s, false)", [databases.LOCK_HOLDER])
            connection.commit()
        yield


def _ask_to_stop() -> str:
    if config.is_in_container():
        how = "docker compose stop govern\nThen give your command as: docker compose run --rm govern COMMAND"
    elif INSTALLED_SERVICE.exists():
        how = "systemctl stop govern govern-worker"
    else:
        how = "end govern run (or serve and work) with Ctrl+C, or through the supervisor that started it."
    return (
        "A server or a background service of this installation is running, so nothing was changed. "
        f"Stop them first, on every machine: {how}"
    )


def _lock_file(database: databases.Database, folder: Path) -> IO[bytes]:
    """Open the lock's file. It lies beside an SQLite database, because another instance folder may name that too."""
    place = database.path.parent if isinstance(database, databases.SQLiteDatabase) else folder
    place.mkdir(parents=True, exist_ok=True, mode=0o700)
    return (place / RUNNING).open("ab")


@contextmanager
def locked_folder(folder: Path, *, wait: bool = True) -> Iterator[None]:
    """Hold a folder for as long as the block or the process lasts. Without ``wait``: BlockingIOError if it is held."""
    handle = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        fcntl.flock(handle, fcntl.LOCK_EX if wait else fcntl.LOCK_EX | fcntl.LOCK_NB)
        yield
    finally:
        os.close(handle)
