"""What was typed over the lines of a sheet, and what becomes of it when the sheet is read again."""

from collections.abc import Sequence
from itertools import zip_longest
from typing import NamedTuple

from govern.budgets.forms.grid import BEGAN, Row
from govern.budgets.rules.sheets import SheetLine
from govern.kernel.canonical import digest

MARK_LENGTH = 12


class Edited(NamedTuple):
    """``written``: the marks by which the next reading tells what was typed. ``lost``: the titles of replaced rows."""

    rows: list[Row]
    written: str
    lost: list[str]


def keep_edits(
    sheet: str, lines: Sequence[SheetLine], rows: Sequence[Row], typed: Sequence[Row], written: str
) -> Edited:
    """Return the ``rows`` of a sheet's lines, with what was typed over those that are still read the same.

    ``sheet``: the fingerprint of its cells. ``written``: as the last reading returned it.
    """
    by_line = {_mark_line(line): row for line, row in zip(lines, rows, strict=True)}
    written_now = " ".join([sheet, *(f"{line}:{_mark_row(row)}" for line, row in by_line.items())])
    if not written:
        return Edited(list(rows), written_now, [])
    sheet_before, *marks = written.split()
    added = []
    lost = []
    for mark, row in zip_longest(marks[: len(typed)], typed):
        line, _colon, as_written = (mark or "").partition(":")
        if _mark_row(row) == (as_written or _mark_row({})):
            continue
        if sheet == sheet_before and not line:
            added.append(row)
        elif sheet == sheet_before and line in by_line:
            by_line[line] = {**row, "code": by_line[line]["code"]}
        else:
            lost.append(row["title"] or _find_title(line, lines))
    return Edited([*by_line.values(), *added], written_now, list(filter(None, lost)))


def _find_title(mark: str, lines: Sequence[SheetLine]) -> str:
    """Return the title with which a row that was emptied has come back, or ""."""
    return next((line.title for line in lines if mark.startswith(f"{line.row}-")), "")


def _mark_line(line: SheetLine) -> str:
    return f"{line.row}-{digest([line.title, line.cost, dict(line.shares)])[-MARK_LENGTH:]}"


def _mark_row(row: Row) -> str:
    # A browser drops the line breaks in a field.
    cells = {name: "".join(cell.splitlines()).strip() for name, cell in row.items() if cell and name != BEGAN}
    return digest(cells)[-MARK_LENGTH:]
