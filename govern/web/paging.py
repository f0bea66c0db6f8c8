"""Keyset paging: the next page starts after the last row shown, so its cost does not grow with the table."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from operator import attrgetter
from typing import Any

from flask import request
from sqlalchemy import Select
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

    Returns the statement (asking for one row more than a page) and whether it runs backwards.
    """
    before, after = request.args.get("before", type=_cursor), request.args.get("after", type=_cursor)
    if after is not None:
        return statement.where(column > after).order_by(None).order_by(column.asc()).limit(PAGE_SIZE + 1), True
    if before is not None:
        statement = statement.where(column < before)
    return statement.order_by(None).order_by(column.desc()).limit(PAGE_SIZE + 1), False


def cut(rows: Sequence[Any], *, backwards: bool = False, key: str | Callable[[Any], str] = "id") -> Page:
    """The page out of one row more than it holds; ``key``: a path such as ``Decision.id``, or what writes a cursor."""
    more, kept = len(rows) > PAGE_SIZE, list(rows[:PAGE_SIZE])
    if backwards:
        kept.reverse()
    read = attrgetter(key) if isinstance(key, str) else key
    first, last = (str(read(kept[0])), str(read(kept[-1]))) if kept else (None, None)
    came = request.args.get("before") is not None
    return Page(kept, last if (backwards or more) else None, first if (more if backwards else came) else None)
