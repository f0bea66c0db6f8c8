"""The unit in which times can be compared between machines: one bare durable insert through gunicorn's threads."""

import sqlite3
from contextlib import closing
from dataclasses import replace
from functools import cache
from http import HTTPStatus
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from bench import floor, load
from bench.figures import Figure, Row
from bench.installation import SQLITE, environment_for
from bench.serving import Server, serving_by_gthread

INSERTS = 1000
REPETITIONS = 5


@cache
def unit_milliseconds() -> float:
    """Return the unit of the row that is being written. A shared machine changes its speed during a run."""
    return measure_unit()


def with_its_unit(row: Row) -> Row:
    """Name the unit in a row that has used one, and let the next row measure its own."""
    if not unit_milliseconds.cache_info().currsize:
        return row
    unit = f"one unit {unit_milliseconds():.2f} ms"
    unit_milliseconds.cache_clear()
    return replace(row, detail=f"{row.detail}; {unit}" if row.detail else unit)


def measure_unit() -> float:
    """Return the server's processor time for one insert on SQLite, with a connection for each request."""
    with TemporaryDirectory(prefix="govern-bench-") as name:
        folder = Path(name)
        file = folder / "floor.db"
        with closing(sqlite3.connect(file)) as connection:
            connection.execute(floor.table_for(SQLITE))
        with serving_by_gthread(environment_for(f"sqlite:///{file}", folder), folder) as server:
            return median(_time_inserts(server) for _repetition in range(REPETITIONS))


def _time_inserts(server: Server) -> float:
    request = load.post("/floor/insert", server.host)
    before = server.cpu()
    for _insert in range(INSERTS):
        connection = load.Connection(server.address)
        with connection.socket:
            status, _answer = connection.ask(request)
        if status != HTTPStatus.OK:
            raise RuntimeError(f"the bare insert answered {status}")
    return (server.cpu() - before) / INSERTS * 1000


def in_units(name: str, milliseconds: float, most_units: float) -> Figure:
    """Return a time whose target is in units."""
    return Figure(f"{name} {_on_the_clock(milliseconds)} =", milliseconds / unit_milliseconds(), most_units, "units")


def both(milliseconds: float) -> str:
    """Write a time as on the clock and in units."""
    return f"{_on_the_clock(milliseconds)} = {milliseconds / unit_milliseconds():,.0f} units"


def _on_the_clock(milliseconds: float) -> str:
    seconds = milliseconds / 1000
    return f"{seconds:.1f} s" if seconds >= 1 else f"{milliseconds:.0f} ms"
