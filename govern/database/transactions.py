"""Transaction modes.

A request is either reading (the database itself refuses writes) or writing (one transaction that holds the write lock
from its first statement, so that what was read is still true when it is written). What reads a file does the one
after the other: see ``READ_FIRST``.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from sqlalchemy import Connection

from govern.extensions import db

READ = "read"
WRITE = "write"
READ_FIRST = "read first"
"""Reading until ``start_writing``: nobody waits for the write lock while a file is read."""
_mode: ContextVar[str] = ContextVar("transaction_mode", default=WRITE)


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
