"""How SQLite and PostgreSQL are driven. Models, queries, actions and migrations import these names from here."""

from govern.database.columns import Folded, Instant, at_this_instant, choice_type, holds_text, in_year
from govern.database.days import start_of_day_here
from govern.database.engines import prepare
from govern.database.rows import columns_referring_to, fetch, find_referred, upsert_into
from govern.database.sqlite import PoolByMode
from govern.database.transactions import (
    READ,
    READ_FIRST,
    WRITE,
    end_reading,
    in_mode,
    is_reading,
    set_mode,
    short_read,
    short_write,
    start_writing,
)

__all__ = [
    "READ",
    "READ_FIRST",
    "WRITE",
    "Folded",
    "Instant",
    "PoolByMode",
    "at_this_instant",
    "choice_type",
    "columns_referring_to",
    "end_reading",
    "fetch",
    "find_referred",
    "holds_text",
    "in_mode",
    "in_year",
    "is_reading",
    "prepare",
    "set_mode",
    "short_read",
    "short_write",
    "start_of_day_here",
    "start_writing",
    "upsert_into",
]
