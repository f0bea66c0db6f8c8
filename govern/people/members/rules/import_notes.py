"""The columns of a member file that go into the secretariat's notes: remarks, job titles, and any that are chosen."""

from collections.abc import Iterable, Sequence

from govern.people.members.rules.import_cells import is_unknown
from govern.people.members.rules.import_columns import JOB_TITLES, REMARKS, Columns
from govern.people.members.rules.persons import ADDRESSES
from govern.tables.headings import key_of
from govern.tables.sheet import Cell, with_line_breaks

LONGEST_NOTES = 5000


def read_notes(cells: Sequence[Cell], headers: Sequence[str], columns: Columns) -> list[str]:
    """Return the notes of one row. Whatever is no plain remark keeps its heading, and a job title its holder."""
    notes = []
    for place in columns.notes:
        if cells[place] == "" or is_unknown(cells[place]):
            continue
        text = with_line_breaks(cells[place])
        heading = headers[place]
        if key_of(heading) in REMARKS:
            notes.append(text)
        elif key_of(heading) in JOB_TITLES and (holder := _find_holder(cells, columns, place)):
            notes.append(f"{heading} ({holder}): {text}")
        else:
            notes.append(f"{heading}: {text}")
    return notes


def _find_holder(cells: Sequence[Cell], columns: Columns, title_place: int) -> str:
    """Return who is named in the nearest column of people to the left of a job title."""
    before = [place for name, place in columns.people if name in ADDRESSES and place < title_place]
    return str(cells[max(before)]) if before else ""


def add_notes(stored: str, notes: Iterable[str]) -> str:
    """Return the stored notes with those that they lack. What somebody has typed is never replaced."""
    for note in notes:
        if f"\n{_as_compared(note)}\n" not in f"\n{_as_compared(stored)}\n":
            stored = f"{stored}\n{note}".strip()
    return stored


def _as_compared(text: str) -> str:
    return "\n".join(line.strip() for line in text.splitlines())
