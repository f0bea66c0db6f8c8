"""Corrections that carry other rows with them: those of a heading, those below, or those of other levels. Pure."""

from collections.abc import Sequence

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import name_of_row
from govern.budgets.rules.columns import Cells, Label, label_of
from govern.budgets.rules.marks import Marks, key_of_row
from govern.budgets.rules.sections import ENDING, Side, side_named_by
from govern.budgets.rules.sheet_files import Rows
from govern.budgets.rules.sums import Item, Layout


def level_of(cells: Cells) -> int | None:
    """Return the column in which the words of a row begin, by which sheets indent their details."""
    name = name_of_row(cells)
    return cells.index(name) if name else None


def find_levels(rows: Rows, chosen: Marks) -> set[int | None]:
    return {level_of(cells) for row, cells in rows if chosen.get(key_of_row(row)) == marks.LEVEL}


def find_dropped(rows: Rows, chosen: Marks) -> set[int]:
    """Return the rows that are no part of the budget's table, so that no sum counts them either."""
    levels = find_levels(rows, chosen)
    dropped = set()
    is_below_end = False
    for row, cells in rows:
        mark = chosen.get(key_of_row(row), "")
        if mark in marks.FROM_HERE or marks.WITH_ROWS.get(mark) in marks.SIDES:
            is_below_end = mark == marks.END
        is_of_other_level = bool(levels) and level_of(cells) not in levels
        is_detail = is_of_other_level and label_of(name_of_row(cells)) in {Label.LINE, Label.SUBTOTAL}
        if (is_below_end or is_detail) and mark in {"", marks.END}:
            dropped.add(row)
    return dropped


def correct_sides(read: dict[int, Side], items: Sequence[Item], layout: Layout, chosen: Marks) -> dict[int, Side]:
    """Return the sides as the treasurer has corrected them. The narrower correction wins."""
    said: dict[int, str] = {}
    line_rows = layout.line_rows
    running = ""
    blocks = []
    for item in items:
        mark = chosen.get(key_of_row(item.row), "")
        if mark in marks.FROM_HERE:
            running = "" if mark == marks.END else marks.FROM_HERE[mark]
        elif item.row not in line_rows and side_named_by(item) not in {"", running}:
            running = ""
        if running:
            said[item.row] = running
        if mark in marks.WITH_ROWS:
            blocks.append(dict.fromkeys(_find_rows_of(item, items, layout), marks.WITH_ROWS[mark]))
    for block in sorted(blocks, key=len, reverse=True):
        said |= block
    said = {row: kind for row, kind in said.items() if kind != marks.OUT or marks.mark_of(row, chosen) != marks.LESS}
    said |= {item.row: item.mark for item in items if item.mark in marks.SIDES}
    said |= {item.row: marks.OUT for item in items if item.is_unticked}
    return read | {row: Side(kind) for row, kind in said.items()}


def _find_rows_of(head: Item, items: Sequence[Item], layout: Layout) -> list[int]:
    """Return a heading or a sum with the rows that belong to it."""
    for span in (*layout.spans, *layout.misfits):
        if span.sum.row == head.row and span.lines:
            return [item.row for item in items if span.reaches(item.row)]
    below = [item for item in items if item.row > head.row]
    first = next((line for line in layout.lines if line.row > head.row), None)
    if first is None:
        return [head.row]
    # The end of the rows under the nearest heading, and of each wider sum that begins with them.
    end = next((item.row - 1 for item in below if item.row > first.row and item.is_heading), below[-1].row)
    spans = [span for span in (*layout.spans, *layout.misfits) if span.lines and span.lines[0].row == first.row]
    ends = sorted(span.last_row for span in spans if len(span.lines) < len(layout.lines))
    above = [item for item in items if item.row < head.row][-1:]
    is_inner = below[0].row == first.row and any(item.is_heading and item.title for item in above)
    if ends:
        end = ends[0] if is_inner else ends[-1]
    elif side_named_by(head):
        others = [item.row for item in below if item.is_heading and (side_named_by(item) or item.label in ENDING)]
        end = min(others, default=below[-1].row + 1) - 1
    return [item.row for item in items if head.row <= item.row <= end]
