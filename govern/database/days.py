"""Compare a column of days with a column of instants. SQL's own ``date()`` knows nothing of the cluster's zone."""

from datetime import date, datetime
from functools import cache
from importlib.resources import files
from typing import Any

from sqlalchemy import ColumnElement, Dialect, bindparam
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement
from sqlalchemy.types import String, TypeDecorator

from govern.database.columns import Instant
from govern.kernel import clock
from govern.kernel.local_time import zone_here


def start_of_day_here(day: Any) -> ColumnElement[datetime]:
    """Return, as a column, the instant at which a day begins in the cluster. The zone is read each time it runs."""
    zone = bindparam(None, type_=_Zone(), unique=True, callable_=lambda: str(zone_here()))
    return _StartOfDay(day, zone)


def start_of_day_on_sqlite(day: str | None, zone: str) -> str | None:
    """Be SQLite's function ``start_of_day``, which takes and gives the texts that it stores."""
    if day is None:
        return None
    try:
        start = clock.start_of_day(date.fromisoformat(day), zone)
    except OverflowError:  # east of Greenwich, the first day of the year 1 begins before any instant
        return day
    return start.replace(tzinfo=None).isoformat(" ", "microseconds")


class _StartOfDay(FunctionElement[datetime]):
    type = Instant()
    inherit_cache = True


@compiles(_StartOfDay)
def _compile_start_of_day(element: _StartOfDay, compiler: SQLCompiler, **options: Any) -> str:
    day, zone = (compiler.process(clause, **options) for clause in element.clauses)
    if compiler.dialect.name == "sqlite":
        return f"start_of_day({day}, {zone})"
    return f"(CAST({day} AS timestamp) AT TIME ZONE {zone})"


class _Zone(TypeDecorator[str]):
    """The name of a zone. PostgreSQL gets its rule instead: a name that its own list lacks would stop every ballot."""

    impl = String
    cache_ok = True

    def process_bind_param(self, value: str | None, dialect: Dialect) -> str | None:
        return value if dialect.name == "sqlite" else _read_rule(str(value))


@cache
def _read_rule(zone: str) -> str:
    """Return a zone's latest rule, such as "CST6CDT,M3.2.0,M11.1.0": the last line of its file (RFC 8536, 3.3)."""
    file = files("tzdata.zoneinfo").joinpath(zone)
    if not file.is_file():  # only this machine's own, newer rules have it
        return zone
    return file.read_bytes().splitlines()[-1].decode()
