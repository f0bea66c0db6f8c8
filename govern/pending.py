"""The one shape in which every package tells what waits for somebody, so that one statement can unite them."""

from typing import Any

from sqlalchemy import Date, Select, String, cast, null, select

from govern.database import Instant


def select_item(  # noqa: PLR0913 - one for each column
    kind: Any, key: Any, title: Any = "", detail: Any = "", *, due_at: Any = None, due_on: Any = None
) -> Select[*tuple[Any, ...]]:
    """Select items of a kind, each with the id of its object; due at an instant, on a day, or without a date."""
    return select(
        cast(kind, String).label("kind"),
        key.label("object_id"),
        cast(title, String).label("title"),
        cast(detail, String).label("detail"),
        (cast(null(), Instant) if due_at is None else due_at).label("due_at"),
        (cast(null(), Date) if due_on is None else due_on).label("due_on"),
    )
