"""How the database of each engine is copied and replaced."""

import os
import shutil
import sqlite3
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, closing, contextmanager
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from sqlalchemy import URL, make_url
lazy import psycopg

from govern.config import database_url
from govern.database.client_programs import SERVER_VERSION, Misfit, find_misfit, find_tool
from govern.kernel import clock
from govern.kernel.errors import InputError, RuleBrokenError
lazy from govern.extensions import db

LOCK_HOLDER = "govern: keeps servers out"
"""The name of the connection to PostgreSQL that only holds a lock."""


class View(NamedTuple):
    """How to read exactly what a copy holds: at ``url``, each transaction beginning with ``begin`` if there is one."""

    url: str
    begin: str = ""


class Database(Protocol):
    """The database of an installation, without the application."""

    engine: str
    copy_name: str
    set_aside: str

    def copied(self, target: Path) -> AbstractContextManager[View]:
        """Context: write a consistent copy, whatever is written meanwhile, and yield how to read it."""

    def find_misfit(self) -> Misfit | None:
        """Say why a copy made here might not come back."""

    def contents(self) -> Sequence[str]:
        """Words for what it holds already; empty when nothing would be overwritten."""

    def paths(self) -> set[Path]:
        """Files of the database, which are not copied as files."""

    def replaced(self, copy: Path, aside: Path) -> AbstractContextManager[str]:
        """Context: put ``copy`` in place, yield its URL for proving; an error inside leaves everything as it was."""


class SQLiteDatabase:
    """A file with its companions."""

    engine = "sqlite"
    copy_name = "database.sqlite"

    def __init__(self, url: URL) -> None:
        """``url``: sqlite:///path."""
        self.path = Path(str(url.database)).absolute()
        self.set_aside = ""

    @contextmanager
    def copied(self, target: Path) -> Iterator[View]:
        """SQLite's own online copy: one reading transaction, so writers go on."""
        try:
            with closing(sqlite3.connect(self.path)) as source, closing(sqlite3.connect(target)) as out:
                source.execute("PRAGMA busy_timeout=30000")
                source.backup(out)
        except sqlite3.Error as error:
            raise RuleBrokenError(f"{self.path} could not be copied: {error}.") from error
        yield View(f"sqlite:///{target}")

    def find_misfit(self) -> Misfit | None:
        """SQLite needs no other program."""
        return None

    def contents(self) -> Sequence[str]:
        """The path, when there is anything in the file."""
        return [str(self.path)] if self.path.exists() and self.path.stat().st_size else []

    def paths(self) -> set[Path]:
        """The file, its write-ahead log and index, and the queue of writers."""
        return {self.path.with_name(self.path.name + end) for end in ("", "-wal", "-shm", "-journal", ".writelock")}

    @contextmanager
    def replaced(self, copy: Path, aside: Path) -> Iterator[str]:
        """Prove the copy where it lies, then change the files; the old write-ahead log must go before the new file."""
        yield f"sqlite:///{copy}"
        for path in self.paths():
            if path.exists():
                aside.mkdir(exist_ok=True, mode=0o700)
                shutil.move(path, aside / path.name)
        self.path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        shutil.move(copy, self.path)
        self.path.chmod(0o600)


class PostgresDatabase:
    """A database of a server, copied with PostgreSQL's own tools."""

    engine = "postgresql"
    copy_name = "database.pgdump"

    def __init__(self, url: URL) -> None:
        """``url``: postgresql+psycopg://..."""
        self.url = url
        self.set_aside = ""

    @contextmanager
    def copied(self, target: Path) -> Iterator[View]:
        """One snapshot of all tables, kept open for reading; schemas that restoring set aside are left out."""
        with self.connect() as connection:
            connection.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
            ((snapshot,),) = connection.execute("SELECT pg_export_snapshot()")
            how = ("--format=custom", "--exclude-schema=before_restore_*", f"--snapshot={snapshot}")
            self._run("pg_dump", *how, f"--file={target}", self._dbname)
            self._run("pg_restore", f"--file={os.devnull}", str(target))  # reads all of it
            yield View(
                self.url.render_as_string(hide_password=False),
                f"SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SET TRANSACTION SNAPSHOT '{snapshot}'",
            )

    def find_misfit(self, tool: str = "pg_dump") -> Misfit | None:
        return find_misfit(int(self._ask(SERVER_VERSION)), tool)

    def contents(self) -> Sequence[str]:
        count = self._ask("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'")
        return [f"{count} tables in the database {self.url.database}"] if int(count) else []

    def paths(self) -> set[Path]:
        """The server keeps its own files."""
        return set()

    @contextmanager
    def replaced(self, copy: Path, aside: Path) -> Iterator[str]:  # noqa: ARG002 - the protocol's argument
        """Set the present schema aside, fill a new one, and change back when anything fails."""
        schema = f"before_restore_{clock.now():%Y%m%d%H%M%S}"
        occupied = bool(self.contents())
        self._ask(f'ALTER SCHEMA public RENAME TO "{schema}"; CREATE SCHEMA public')
        try:
            self._run("pg_restore", "--exit-on-error", "--single-transaction", "--no-owner", self._dbname, str(copy))
            yield self.url.render_as_string(hide_password=False)
        except BaseException:
            self._ask(f'DROP SCHEMA public CASCADE; ALTER SCHEMA "{schema}" RENAME TO public')
            raise
        if occupied:
            self.set_aside = f"the schema {schema} of the database"
        else:
            self._ask(f'DROP SCHEMA "{schema}"')

    def connect(self) -> psycopg.Connection[Any]:
        """Open a connection of its own; RuleBrokenError when the server does not answer."""
        try:
            return psycopg.connect(self.url.set(drivername="postgresql").render_as_string(hide_password=False))
        except psycopg.OperationalError as error:
            raise RuleBrokenError(f"The database is not responding: {str(error).splitlines()[0]}") from error

    @property
    def _dbname(self) -> str:
        return f"--dbname={without_password(self.url.set(drivername='postgresql'))}"

    def _ask(self, statement: str) -> str:
        with self.connect() as connection:
            cursor = connection.execute(statement.encode())
            found = cursor.fetchone() if cursor.description else None
            return str(found[0]) if found else ""

    def _run(self, tool: str, *arguments: str) -> None:
        """Run one of PostgreSQL's tools; the password travels in the environment, not where everybody sees it."""
        command = [str(find_tool(tool)), "--no-password", *arguments]
        env = dict(os.environ)
        if password := self.url.query.get("password") or self.url.password:
            env["PGPASSWORD"] = str(password)
        done = subprocess.run(command, env=env, capture_output=True, text=True, check=False)  # noqa: S603 - our own words
        if done.returncode:
            raise RuleBrokenError(self._explain_failure(tool, done.stderr.strip()))

    def _explain_failure(self, tool: str, answer: str) -> str:
        failure = f"{tool} failed: {answer}"
        if "unsupported version" in answer:
            advice = "Newer client programs made this backup. Restore it with those, into a server of their version."
            return f"{advice} {failure}"
        if misfit := self.find_misfit(tool):
            return f"{misfit.text} {failure}"
        return failure


def without_password(url: URL | str) -> str:
    """The address of a database as anybody may read it."""
    return make_url(url)._replace(password=None).difference_update_query(["password"]).render_as_string()


def of_url(url: str) -> Database:
    parsed = make_url(url)
    if parsed.get_backend_name() == "sqlite":
        if not parsed.database or parsed.database == ":memory:":
            raise InputError("A database in memory cannot be copied.")
        return SQLiteDatabase(parsed)
    return PostgresDatabase(parsed)


def of_application() -> Database:
    return of_url(db.engine.url.render_as_string(hide_password=False))


def of_settings(env: Mapping[str, str], folder: Path) -> Database:
    """The database that the environment names, or the default file in ``folder``."""
    return of_url(database_url(env.get("GOVERN_DATABASE_URL", ""), folder))
