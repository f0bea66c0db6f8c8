"""What a treasurer says of a sheet, and the questions that ask for it. Pure."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass

COST = "cost"
INCOME = "income"
LINE = "line"
HEADING = "heading"
SUM = "sum"
OUT = "out"
"""What a row or a section can be marked as. A LINE is a cost or income, as its section is."""
LINES = (COST, INCOME, LINE)
TEXT = "text"
"""What a row without figures is read as, unless it is marked as the HEADING of a group."""

KEPT = "-kept"
"""Ends the key under which an unticked row keeps its mark."""

Marks = Mapping[str, str]
"""What a person chose, by the key of a row, a column or a question."""


@dataclass(frozen=True, slots=True)
class Question:
    """What the sheet does not prove. ``options``: the words of each answer by its value; ``answer``: "" while open."""

    key: str
    text: str
    options: Mapping[str, str]
    answer: str = ""


def ask(key: str, text: str, options: Mapping[str, str], marks: Marks) -> Question:
    """Return a question, with the answer that was given to it if that is on offer."""
    answer = marks.get(key, "")
    return Question(key, text, options, answer if answer in options else "")


def key_of_row(row: int) -> str:
    return f"row-{row}"


def untick(marks: Marks, keys: Collection[str]) -> dict[str, str]:
    """Return the marks with these rows left out. Each keeps what it was marked as, for when it is ticked again."""
    kept = {key + KEPT: marks[key] for key in keys if marks.get(key, OUT) != OUT}
    return {**marks, **kept, **dict.fromkeys(keys, OUT)}


def is_unticked(row: int, marks: Marks) -> bool:
    return marks.get(key_of_row(row)) == OUT


def mark_of(row: int, marks: Marks) -> str:
    """Return what a row is marked as, whether it is ticked or not."""
    key = key_of_row(row)
    if is_unticked(row, marks):
        key += KEPT
    return marks.get(key, "")
