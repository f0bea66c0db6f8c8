"""Statements that are built once and reused, for the pages that people open most."""

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Any, cast

from sqlalchemy import Executable, Row, Select

from govern.extensions import db
from govern.kernel import memory

STATEMENTS_PER_BUILDER = 32


def build_once[Builder: Callable[..., Executable]](build: Builder) -> Builder:
    """Reuse the statement that ``build`` returns for the same arguments.

    Home runs some thirty small queries, and SQLAlchemy takes far longer to build one than the database to answer it.
    A reused statement must not contain the time: use ``at_this_instant()``, and take the day as an argument wherever
    a condition depends on it. Make an id a ``bindparam`` where you can, so that everybody shares the statement.

    Give no CTE a name. Requests that arrive together may each build a cached part, and SQLAlchemy refuses a statement
    that holds two CTEs of one name.
    """
    return cast(Builder, lru_cache(maxsize=STATEMENTS_PER_BUILDER)(build))


def forget_statements() -> None:
    """Free the memory of the compiled statements, after work that does not come again soon."""
    db.engine.clear_compiled_cache()
    memory.trim()


def fetch_rows(statement: Executable, **parameters: object) -> Sequence[Row[*tuple[Any, ...]]]:
    """Run a statement that selects plain columns, without the cost of the ORM."""
    return db.session.connection().execute(statement, parameters).all()


def has_rows(statement: Select[*tuple[Any, ...]]) -> bool:
    """Tell whether the statement would find anything."""
    return db.session.execute(statement.order_by(None).limit(1)).first() is not None
