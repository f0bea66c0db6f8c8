"""The unit in which times can be compared between machines: one bare durable insert through gunicorn's threads."""

from functools import cache
from http import HTTPStatus
from statistics import median

from bench import load
from bench.figures import Figure
from bench.installation import SQLITE, installed
from bench.serving import Server, serving_by_gthread

INSERTS = 1000
REPETITIONS = 5


@cache
def unit_milliseconds() -> float:
    """Return the server's processor time for one insert on SQLite, with a connection for each request."""
    with installed(SQLITE) as inst, serving_by_gthread(inst.environment, inst.folder) as server:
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
