"""Notice that a connection to PostgreSQL has ended before a request uses it.

SQLAlchemy's ``pool_pre_ping`` asks the server at every checkout, which is twice for each ballot. This asks only where
there is a reason to doubt.
"""

import select
import time
from typing import Any

from sqlalchemy import Engine, event
from sqlalchemy.exc import DisconnectionError
from sqlalchemy.pool import ConnectionPoolEntry

TRUSTED_SECONDS = 1.0
"""A firewall drops an idle connection without a word, but not one that was used a moment ago."""


def prepare(engine: Engine) -> None:
    """Have the pool replace connections that no longer answer."""

    def note_return(_driver: Any, entry: ConnectionPoolEntry) -> None:
        entry.info["returned_at"] = time.monotonic()

    def check(driver: Any, entry: ConnectionPoolEntry, _proxy: object) -> None:
        idle_seconds = time.monotonic() - entry.info.get("returned_at", 0)
        try:
            if idle_seconds > TRUSTED_SECONDS or _has_unread_data(driver.fileno()):
                engine.dialect.do_ping(driver)
        except engine.dialect.loaded_dbapi.Error as error:
            raise DisconnectionError from error

    event.listen(engine, "checkin", note_return)
    event.listen(engine, "checkout", check)


def _has_unread_data(descriptor: int) -> bool:
    """A server that stops says so and closes the socket. Otherwise an idle connection has nothing to read."""
    poll = select.poll()
    poll.register(descriptor, select.POLLIN)
    return bool(poll.poll(0))
