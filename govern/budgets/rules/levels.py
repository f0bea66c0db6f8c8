"""Reports of accounting programs, which repeat each amount at every level of their accounts. Pure."""

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from govern.budgets.rules import marks
from govern.budgets.rules.amounts import RowReader
from govern.budgets.rules.carrying import find_levels, level_of
from govern.budgets.rules.columns import NO_AMOUNTS, SKIP, TITLE, Column
from govern.budgets.rules.marks import Marks, key_of_row
from govern.budgets.rules.sheet_files import Rows
from govern.budgets.rules.sums import is_same
from govern.kernel.errors import InputError


def propose_level(rows: Rows, reader: RowReader, chosen: Marks) -> dict[str, str]:
    """Return the marks that keep one level: the most detailed one that adds up to as much as another does."""
    if marks.LEVEL in chosen.values() or all(level_of(cells) is not None for _row, cells in rows):
        return {}
    sums = Counter[int | None]()
    keys: dict[int | None, list[str]] = {}
    for row, cells in rows:
        with suppress(InputError):
            if fine := reader.read(row, cells).total:
                level = level_of(cells)
                sums[level] += fine
                keys.setdefault(level, []).append(key_of_row(row))
    nameless = keys.pop(None, [])
    whole = [level for level in keys if any(is_same(sums[level], sums[other]) for other in keys if other != level)]
    finest = max((keys[level] for level in whole), key=len, default=[])
    # A sheet that is merely indented has fewer nameless sums than lines, and keeps its groups.
    if len(nameless) < len(finest):
        return {}
    unmarked = [key for key in finest if key not in chosen]
    if not unmarked:
        return {}
    # The widest level stays as totals, so that the lines are still checked against the sheet.
    widest = min((keys[level] for level in whole if keys[level] is not finest), key=len)
    return {key: marks.SUM for key in widest if key not in chosen} | {unmarked[0]: marks.LEVEL}


def with_titles_of_level(columns: Sequence[Column], rows: Rows, chosen: Marks) -> list[Column]:
    """Take the titles from the column in which the only level that counts has its words."""
    levels = find_levels(rows, chosen)
    own = next((column for column in columns if levels == {column.place}), None)
    if own is None or own.role not in NO_AMOUNTS or own.key in chosen or TITLE in chosen.values():
        return list(columns)
    roles = {column.place: SKIP for column in columns if column.role == TITLE}
    if any(cells[place] for row, cells in rows if chosen.get(key_of_row(row)) == marks.LEVEL for place in roles):
        return list(columns)
    roles[own.place] = TITLE
    return [replace(column, role=roles.get(column.place, column.role)) for column in columns]
