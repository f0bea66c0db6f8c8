"""Find the rows of a member file that belong to one member."""

from collections.abc import Sequence

from govern.people.members.rules.import_cells import is_unknown
from govern.people.members.rules.import_columns import Columns
from govern.people.members.rules.persons import PERSON_FIELDS, PersonCells, people_in
from govern.tables.sheet import Cell, Sheet


def group_rows(sheet: Sheet, columns: Columns) -> dict[int, list[Sequence[Cell]]]:
    """Return the cells of all rows of each member, under the number of its first.

    A further row of a member only names another person. It either repeats the member's cells, as address books do, or
    leaves them empty, as merged cells do.
    """
    member_places = [place for name, place in columns.index.items() if name not in PERSON_FIELDS]
    member_places += columns.counts[1:]
    name_places = [columns.index[name] for name in ("name", "code") if name in columns.index]
    people_by_first_row: dict[int, list[PersonCells]] = {}
    first_row_by_member: dict[tuple[str, ...], int] = {}
    rows_by_first_row: dict[int, list[Sequence[Cell]]] = {}
    first_row_above = 0
    for row, cells in sheet.rows:
        people_cells = read_people_cells(cells, columns)
        member_cells = tuple(str(cells[place]) for place in member_places)
        first_row = row
        if people_in(people_cells):
            if not any(member_cells):
                first_row = first_row_above
            elif any(cells[place] != "" for place in name_places):
                first_row = first_row_by_member.setdefault(member_cells, row)
        # An exact repetition stays a row of its own, so that it is refused as a duplicate and not silently dropped.
        if first_row not in people_by_first_row or people_cells in people_by_first_row[first_row]:
            first_row = row
        people_by_first_row.setdefault(first_row, []).append(people_cells)
        rows_by_first_row.setdefault(first_row, []).append(cells)
        first_row_above = first_row
    return rows_by_first_row


def read_people_cells(cells: Sequence[Cell], columns: Columns) -> PersonCells:
    people_cells = []
    for name, place in columns.people:
        text = "" if is_unknown(cells[place]) else str(cells[place])
        people_cells.append((name, text))
    return tuple(people_cells)
