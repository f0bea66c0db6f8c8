"""Sheets that have their income beside their costs, in a column or a table of its own. Pure."""

from collections.abc import Sequence
from dataclasses import replace

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import make_reader
from govern.budgets.rules.columns import INCOME, SKIP, TITLE, TOTAL, Column, Label, is_figure, label_of
from govern.budgets.rules.marks import Marks, key_of_income, key_of_row
from govern.budgets.rules.sheet_files import Rows, Setting
from govern.budgets.rules.tables import Table, read_table

MARKS = (marks.INCOME, marks.LESS, marks.HEADING, marks.SUM, marks.OUT, marks.INCOME_FROM_HERE, marks.END)
"""What a cell in the column of income can be marked as."""


def read_income_side(rows: Rows, columns: Sequence[Column], setting: Setting, chosen: Marks) -> Table | None:
    """Read the column of income, if there is one. Its rows have marks of their own, because they hold costs too."""
    amounts = next((column for column in columns if column.role == INCOME), None)
    if amounts is None:
        return None
    titles = _find_titles(amounts, columns, rows)
    reader = make_reader(rows, [replace(titles, role=TITLE), replace(amounts, role=TOTAL)], setting)
    places = {titles.place, amounts.place}
    own_rows = []
    own_marks = {}
    for row, cells in rows:
        own_rows.append((row, [cell if place in places else "" for place, cell in enumerate(cells)]))
        mark = chosen.get(key_of_income(row), "")
        of_whole_row = chosen.get(key_of_row(row), "")
        if mark in MARKS:
            own_marks[key_of_row(row)] = mark
        elif of_whole_row in {marks.OUT, marks.END}:
            own_marks[key_of_row(row)] = of_whole_row
    return read_table(own_rows, reader, 0, own_marks, marks.INCOME)


def _find_titles(amounts: Column, columns: Sequence[Column], rows: Rows) -> Column:
    """Return the column that names the income: that of its own table, or else the one that names the costs too."""
    lines = [cells for _row, cells in rows if is_figure(cells[amounts.place])]
    before = [column for column in columns if column.place < amounts.place]
    for column in reversed(before):
        is_behind_costs = any(other.role == TOTAL and other.place < column.place for other in before)
        names_most = 2 * sum(bool(cells[column.place]) for cells in lines) > len(lines)
        is_own = label_of(column.heading) is Label.INCOME or (is_behind_costs and names_most)
        if column.role == TITLE or (column.role == SKIP and column.has_words and is_own):
            return column
    return next((column for column in columns if column.has_words), columns[0])
