"""Who else uses the database? The first releases take no lock, so the database and the machine are asked."""

import os
import sqlite3
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path

from govern.cli import databases
from govern.kernel.errors import RuleBrokenError

PATIENCE_SECONDS = 2
"""A connection that was closed a moment ago may still be listed."""
# PostgreSQL's own helpers, such as autovacuum, have no user.
_SESSIONS = """
    SELECT DISTINCT usename, coalesce(host(client_addr), 'its own machine') FROM pg_stat_activity
    WHERE datname = current_database() AND pid <> pg_backend_pid() AND usesysid IS NOT NULL
        AND application_name <> %s
"""


def check_unused(database: databases.Database, folder: Path) -> None:
    """Refuse while a connection to the database is open, or a server runs for the instance ``folder``."""
    users = [f"process {pid}" for pid in _list_servers(folder)]
    if isinstance(database, databases.SQLiteDatabase) and not users and _is_open(database.path):
        users = ["one that has the file open"]
    if isinstance(database, databases.PostgresDatabase):
        users += _list_sessions(database)
    if users:
        raise RuleBrokenError(
            f"Another program uses the database ({', '.join(users)}), so nothing was changed. "
            "Stop the server and the background service first, on every machine, and close any other program that "
            "reads it."
        )


def _is_open(file: Path) -> bool:
    """Each connection to a database with a write-ahead log holds a shared lock for as long as it is open."""
    if not file.exists():
        return False
    with closing(sqlite3.connect(file, timeout=PATIENCE_SECONDS, isolation_level=None)) as connection:
        try:
            connection.execute("PRAGMA locking_mode=EXCLUSIVE")
            connection.execute("BEGIN EXCLUSIVE")
        except sqlite3.OperationalError as error:
            if error.sqlite_errorname.startswith("SQLITE_BUSY"):
                return True
            raise RuleBrokenError(f"{file} cannot be used: {error}.") from error
    return False


def _list_sessions(database: databases.PostgresDatabase) -> list[str]:
    give_up_at = time.monotonic() + PATIENCE_SECONDS
    with database.connect() as connection:
        connection.autocommit = True  # within a transaction the list of sessions stands still
        while True:
            sessions = connection.execute(_SESSIONS, [databases.LOCK_HOLDER]).fetchall()
            if not sessions or time.monotonic() > give_up_at:
                return [f"{user} from {place}" for user, place in sessions]
            time.sleep(0.05)


def _list_servers(folder: Path) -> Iterator[int]:
    """Yield the servers of this installation that Linux shows. One that nobody has visited has no connection yet."""
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # it has ended, or is somebody else's
            if int(process.name) != os.getpid() and _is_server(process) and _instance_of(process).samefile(folder):
                yield int(process.name)


def _is_server(process: Path) -> bool:
    if not (process / "exe").readlink().name.startswith("python"):
        return False
    words = [Path(os.fsdecode(word)).name for word in (process / "cmdline").read_bytes().split(b"\0")]
    if "govern" in words and "serve" in words:
        return True
    return "wsgi:app" in words or "govern.wsgi:app" in words


def _instance_of(process: Path) -> Path:
    named = b"instance"
    for variable in (process / "environ").read_bytes().split(b"\0"):
        name, _equals, value = variable.partition(b"=")
        if name == b"GOVERN_INSTANCE":
            named = value
    return process / "cwd" / os.fsdecode(named)
