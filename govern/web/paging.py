"""Keyset paging: the next page starts after the last row shown, so its cost does not grow with the table."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from operator import attrgetter
from typing import Any

from flask import request
from sqlalchemy import Select, Tuple, literal, select, tuple_
from sqlalchemy.orm import InstrumentedAttribute

from govern.web.access import LARGEST_KEY

PAGE_SIZE = 50


@dataclass(frozen=True, slots=True)
class Page:
    """Rows of one page; ``older`` and ``newer`` are the cursors of the neighbours, None where there is none."""

    rows: Sequence[Any]
    older: str | None
    newer: str | None


def _cursor(text: str) -> int:
    """A key out of the address, never beyond what the database can compare with."""
    return max(-1, min(int(text), LARGEST_KEY))


def read_cursor(name: str, *parts: Callable[[str], Any], between: str = ".") -> tuple[Any, ...] | None:
    """Read the cursor ``?name=`` of a list that is ordered by ``parts`` and then by key; None where it is none.

    ``read_cursor("after", date.fromisoformat)`` makes (day, 17) of ``2026-11-20.17``.
    """
    *texts, key = request.args.get(name, "").rsplit(between, len(parts))
    try:
        return (*(read(text) for read, text in zip(parts, texts, strict=True)), _cursor(key))
    except ValueError:
        return None


def keyset(statement: Select[Any], column: InstrumentedAttribute[int]) -> tuple[Select[Any], bool]:
    """Order ``statement`` by ``column`` descending, cut at the request's cursor (``?before=ID`` or ``?after=ID``).

    Return the statement and whether it runs backwards. It asks for one row more than a page, to tell if more follow.
    """
    before = request.args.get("before", type=_cursor)
    after = request.args.get("after", type=_cursor)
    statement = statement.order_by(None).limit(PAGE_SIZE + 1)
    if after is not None:
        return statement.where(column > after).order_by(column.asc()), True
    if before is not None:
        statement = statement.where(column < before)
    return statement.order_by(column.desc()), False


def keyset_by_time(
    statement: Select[Any],
    time: InstrumentedAttribute[datetime] | InstrumentedAttribute[datetime | None],
    key: InstrumentedAttribute[int],
    *,
    soonest_first: bool = False,
) -> tuple[Select[Any], bool]:
    """Do as ``keyset`` for a list in the order of ``time``, latest or soonest first. The cursor is still a key."""

    def place_of(cursor: int) -> Tuple:
        its_time = select(time).where(key == cursor).correlate(None).scalar_subquery()
        return tuple_(its_time, literal(cursor))

    before = request.args.get("before", type=_cursor)
    after = request.args.get("after", type=_cursor)
    statement = statement.order_by(None).limit(PAGE_SIZE + 1)
    backwards = after is not None
    cursor = after if backwards else before
    place = tuple_(time, key)
    if backwards != soonest_first:
        if cursor is not None:
            statement = statement.where(place > place_of(cursor))
        return statement.order_by(time, key), backwards
    if cursor is not None:
        statement = statement.where(place < place_of(cursor))
    return statement.order_by(time.desc(), key.desc()), backwards


def cut(rows: Sequence[Any], *, backwards: bool = False, key: str | Callable[[Any], str] = "id") -> Page:
    """Make a page of the rows, of which there is one too many if more follow.

    ``key``: a path such as ``Decision.id``, or a function that writes the cursor of a row.
    """
    shown = list(rows[:PAGE_SIZE])
    if not shown:
        return Page(shown, older=None, newer=None)
    has_more = len(rows) > PAGE_SIZE
    if backwards:
        # The reader comes from an older page, and the rows were read towards the newest.
        shown.reverse()
        has_older = True
        has_newer = has_more
    else:
        has_older = has_more
        has_newer = "before" in request.args
    cursor_of = attrgetter(key) if isinstance(key, str) else key
    return Page(
        shown,
        older=str(cursor_of(shown[-1])) if has_older else None,
        newer=str(cursor_of(shown[0])) if has_newer else None,
    )
