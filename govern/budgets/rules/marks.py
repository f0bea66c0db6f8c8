"""What a treasurer says of a sheet, and the questions that ask for it. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass

COST = "cost"
INCOME = "income"
LINE = "line"
HEADING = "heading"
SUM = "sum"
LESS = "less"
OUT = "out"
"""What a row can be marked as. A LINE is a cost or income, as its section is; LESS is subtracted from one."""
SIDES = (INCOME, COST)
LINES = (COST, INCOME, LINE, LESS)
COST_OUT = "cost-out"
"""Leaves out the cost of a row, but not the income beside it."""

INCOME_FROM_HERE = "below-income"
END = "below-out"
FROM_HERE = {INCOME_FROM_HERE: INCOME, "below-cost": COST, END: OUT}
WITH_ROWS = {"rows-income": INCOME, "rows-cost": COST, "rows-out": OUT}
LEVEL = "level"
"""Marks that carry other rows: those below, those of a heading or a sum, or those that are indented otherwise."""
OF_ROWS = frozenset({*LINES, HEADING, SUM, OUT, COST_OUT, LEVEL, *FROM_HERE, *WITH_ROWS})

LOWERS = "lowers-"
"""With the key of a negative row, the key of the question which line it lowers."""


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


def key_of_income(row: int) -> str:
    return f"income-{row}"


def with_rows_left_out(marks: Marks) -> dict[str, str]:
    """Turn the answer that a negative row lowers no line into the row's own mark, where it can be taken back."""
    chosen = dict(marks)
    for key, answer in marks.items():
        if key.startswith(LOWERS) and answer in {OUT, COST_OUT}:
            del chosen[key]
            chosen[key.removeprefix(LOWERS)] = answer
    return chosen


def is_unticked(row: int, marks: Marks) -> bool:
    return marks.get(key_of_row(row)) in {OUT, COST_OUT}


def mark_of(row: int, marks: Marks) -> str:
    """Return what a row itself is marked as, or "" if it is left out."""
    mark = marks.get(key_of_row(row), "")
    return mark if mark in {*LINES, HEADING, SUM} else ""
