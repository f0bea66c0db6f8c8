"""Group commit: on SQLite, ballots that wait for the disk at the same time share one transaction and its one flush.

SQLite lets one transaction write at a time, and its flush to the disk takes longer than all else a ballot does. So
whoever gets the lock also stores what the others wait for, each behind a savepoint of its own: what one is refused
undoes nothing of its neighbours. Nobody is answered before the commit. PostgreSQL does this by itself.
"""

import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextvars import Context, copy_context
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary

from sqlalchemy import Engine

from govern.database.compiled import Work
from govern.database.sqlite import queues
from govern.database.transactions import short_write
from govern.extensions import db


class _Act(NamedTuple):
    """What somebody wants written; ``context``: theirs, because another thread may act for them."""

    write: Callable[[Work], Any]
    context: Context
    outcome: Future[Any]

    def run(self, driver: Any) -> tuple[Any, Exception | None]:
        """What it returned, or raised; then it is undone alone."""
        driver.execute("SAVEPOINT act")
        try:
            return self.context.run(self.write, driver), None
        except Exception as error:
            driver.execute("ROLLBACK TO act")
            return None, error
        finally:
            driver.execute("RELEASE act")


class _Group:
    """Those who wait to write into one database."""

    def __init__(self) -> None:
        self._writing = threading.Lock()
        self._waiting: list[_Act] = []

    def write(self, act: _Act) -> Any:
        """What ``act`` returned, once it is stored; raises what it raised."""
        self._waiting.append(act)
        with self._writing:
            if not act.outcome.done():
                self._store()
        return act.outcome.result()

    def _store(self) -> None:
        acts: list[_Act] = []
        try:
            with short_write() as connection:
                acts = self._take()
                driver = connection.connection.dbapi_connection
                found = [act.run(driver) for act in acts]
        except BaseException as error:  # of the queue, of BEGIN or COMMIT: it befell all of them
            for act in acts or self._take():
                act.outcome.set_exception(error)
            return
        for act, (result, refused) in zip(acts, found, strict=True):
            if refused is None:
                act.outcome.set_result(result)
            else:
                act.outcome.set_exception(refused)

    def _take(self) -> list[_Act]:
        taken = self._waiting[:]
        del self._waiting[: len(taken)]  # others may have come since
        return taken


_groups = WeakKeyDictionary[Engine, _Group]()


def write_in_group[T](write: Callable[[Work], T]) -> T:
    """Run ``write`` with a driver's connection in a writing transaction; returns its result once that is stored."""
    queue = queues.get(db.engine)
    if queue is None:
        with short_write() as connection:
            return write(connection.connection)
    queue.check_free()
    group = _groups.setdefault(db.engine, _Group())
    return group.write(_Act(write, copy_context(), Future()))  # type: ignore[no-any-return]  # what ``write`` returned
