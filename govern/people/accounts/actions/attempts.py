"""Counting attempts, in transactions of their own so that a refused request still counts."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import Connection, case, update

from govern import database
from govern.kernel import clock
from govern.kernel.errors import TooManyError
from govern.people.accounts import keys
from govern.people.accounts.models import RateWindow
from govern.people.accounts.rules.limits import Limit, wait_message

Counted = tuple[Limit, str]


def count_attempt(*counted: Counted) -> None:
    """Count one attempt under each (limit, key); TooManyError saying when to try again once one is used up."""
    if wait := count_and_get_wait(counted):
        raise too_many_error(wait)


def too_many_error(wait: timedelta, way_out: str = "") -> TooManyError:
    return TooManyError(f"{wait_message(wait)} {way_out}".strip(), seconds=int(wait.total_seconds()))


def count_and_get_wait(counted: Sequence[Counted]) -> timedelta:
    """Count one attempt under each limit. Return how long to wait, which is zero if this attempt is allowed."""
    now = clock.now()
    with database.short_write() as connection:
        return max(_hit(connection, limit, key, now) for limit, key in counted) - now


def _key(limit: Limit, key: str) -> str:
    # Hashed: what a stranger typed as an address is nobody's business, and has no length we chose.
    return f"{limit.name}:{keys.token_hash(key)[:32]}"


def _hit(connection: Connection, limit: Limit, key: str, now: datetime) -> datetime:
    """Count one; returns until when to wait (``now`` when the limit is not used up)."""
    over = RateWindow.started_at <= now - limit.window
    statement = (
        database.upsert_into(RateWindow)
        .values(key=_key(limit, key), started_at=now, hits=1)
        .on_conflict_do_update(
            index_elements=["key"],
            set_={
                "hits": case((over, 1), else_=RateWindow.hits + 1),
                "started_at": case((over, now), else_=RateWindow.started_at),
            },
        )
        .returning(RateWindow.hits, RateWindow.started_at)
    )
    hits, started_at = connection.execute(statement).one()
    return now if hits <= limit.hits else started_at + limit.window


def take_back_attempt(connection: Connection, counted: Sequence[Counted]) -> None:
    """Uncount an attempt that was right. Only this one goes: one good sign-in must not excuse earlier guesses."""
    mine = RateWindow.key.in_([_key(*one) for one in counted])
    connection.execute(update(RateWindow).where(mine, RateWindow.hits > 0).values(hits=RateWindow.hits - 1))
