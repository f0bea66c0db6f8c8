"""The table, for the terminal and for bench/RESULTS.md."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from bench.figures import Figure, Row

RESULTS = Path(__file__).parent / "RESULTS.md"
TEN, HUNDRED = 10, 100
HEAD = "| what | verdict | measured (target) | detail |\n| --- | --- | --- | --- |\n"
INTRODUCTION = """# What Govern costs

Written by `python3 run.py bench`; do not edit. Absolute figures do not travel from one machine to another, so a ballot
stands beside its floor, taken in the same run and processes: a bare Flask route that stores one row durably through
the raw driver, as fast as that can honestly be done (`bench/floor.py` says how writers queue). Ratios are medians of
three repetitions in which floor and application take turns. A **unit** is the processor time of one such insert on
SQLite through gunicorn's own threads (gthread), with a connection for each request. It is measured again for each row,
just after the times that it is compared with.

16 connections ask as fast as they are answered; every ballot is cast by an elector of its own with a session cookie and
a form token of its own, and later changed by the same elector. Whatever else the machine did then is in the figures.
"""


def number(value: float, unit: str) -> str:
    """A figure with as many digits as say something."""
    digits = 0 if value == int(value) or abs(value) >= HUNDRED else 2 if abs(value) < TEN else 1
    return f"{value:,.{digits}f}{f' {unit}' if unit else ''}"


def measured(figure: Figure) -> str:
    """The value with its target; bold where it misses."""
    value = number(figure.value, figure.unit)
    shown = value if figure.met else f"**{value}**"
    return f"{figure.name} {shown} ({figure.sense} {number(figure.target, figure.unit)})".strip()


def line(row: Row) -> str:
    """Write one row in Markdown."""
    if row.failed:
        verdict = "FAILED"
    elif row.met:
        verdict = "met"
    else:
        verdict = "MISSED"
    figures = "; ".join(map(measured, row.figures))
    return f"| {row.question} | {verdict} | {figures} | {row.detail} |\n"


def table(rows: Sequence[Row]) -> str:
    """In Markdown, failed parts and missed targets first."""
    ordered = sorted(rows, key=lambda row: (not row.failed, row.met))
    return HEAD + "".join(map(line, ordered))


def write(rows: Sequence[Row], facts: Mapping[str, str], day: str) -> None:
    """Write RESULTS.md."""
    machine = "".join(f"- {label}: {value}\n" for label, value in facts.items())
    RESULTS.write_text(f"{INTRODUCTION}\n{table(rows)}\nTaken on {day}.\n\n{machine}")
