"""Prepare an engine of either kind, and keep stored values out of its errors."""

import sqlite3
from typing import Any

from sqlalchemy import Connection, Engine, event
from sqlalchemy.engine import ExceptionContext

from govern.database import pinging
from govern.database.sqlite import check_sqlite, prepare_sqlite
from govern.database.transactions import is_reading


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


def prepare(engine: Engine) -> None:
    """Install the listeners on ``engine``; called once when the application is made."""
    event.listen(engine, "handle_error", _hide_text)
    if engine.dialect.name == "sqlite":
        check_sqlite(sqlite3.sqlite_version_info)
        prepare_sqlite(engine)
        event.listen(engine, "handle_error", _keep_interrupted_connection)
    else:
        event.listen(engine, "connect", _connect_postgres)
        event.listen(engine, "begin", _begin_postgres)
        pinging.prepare(engine)


def _keep_interrupted_connection(context: ExceptionContext) -> None:
    """Let Ctrl+C in a statement end with an ordinary rollback.

    SQLAlchemy would close the connection, as a server's answer may be half read, and then log that it cannot close
    the cursor. SQLite has no server.
    """
    if isinstance(context.original_exception, KeyboardInterrupt):
        context.is_disconnect = False


def _connect_postgres(driver: Any, _record: object) -> None:
    """Have no statement compiled to machine code: ours are long and read little, and compiling one takes seconds."""
    driver.execute("SET jit = off")
    driver.commit()


def _begin_postgres(connection: Connection) -> None:
    if is_reading():
        connection.exec_driver_sql("SET TRANSACTION READ ONLY")
