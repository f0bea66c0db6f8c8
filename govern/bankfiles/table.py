"""The table inside a bank's file: what its columns hold, and what stands above it."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import dropwhile
from typing import Any

from govern.bankfiles.cells import figure_of
from govern.bankfiles.currencies import CURRENCIES
from govern.bankfiles.headings import FIELDS, enough, meanings
from govern.bankfiles.text import find_iban, is_iban
from govern.tables.days import day_in, day_parts
from govern.tables.headings import SETTINGS, key_of, said_columns
from govern.tables.sheet import find_table, written_in

Row = tuple[int, list[str]]
_LOOKS: Mapping[str, Callable[[str], object]] = {
    "date": lambda cell: re.fullmatch(r"\S{6,10}", cell) and day_parts(cell),
    "value_date": lambda cell: re.fullmatch(r"\S{6,10}", cell) and day_parts(cell),
    "currency": lambda cell: cell in CURRENCIES,
    "amount": lambda cell: re.search(r"[.,]\d\d\b", cell) and figure_of(cell),
    "counter_account": is_iban,
    "reference": lambda cell: re.search(r"[^\W\d_]{3}", cell),
}
"""What the cells of a column look like."""


@dataclass(frozen=True, slots=True)
class Table:
    """``columns``: field -> places; ``constants``: fields of which every row has the same; rows carry their numbers."""

    headings: tuple[str, ...]
    columns: Mapping[str, tuple[int, ...]]
    rows: Sequence[Row]
    before: Sequence[Row]
    constants: Mapping[str, str]


def read_table(content: bytes, given: Mapping[str, Any]) -> Table:
    """The table whose headings are understood, or are named by a map; InputError when it cannot be read at all."""
    named = {name: value for name, value in given.items() if name not in SETTINGS}
    keys = {key_of(text) for pair in named.items() for text in pair if isinstance(text, str) and text not in FIELDS}

    def understood(cells: Sequence[str]) -> int:
        """What the map names before all."""
        found = meanings(cells)
        return 2 * len(keys & {key_of(cell) for cell in cells if cell}) + enough(found.values()) * len(found)

    sheet = find_table(content, understood, written_in(given), ragged=True)
    headings, rows, before = sheet.headers, _texts_of(sheet.rows), _texts_of(sheet.above)
    constants = {
        name: value
        for name, value in named.items()
        if (name == "account" or (name == "currency" and value in CURRENCIES))
        and isinstance(value, str)
        and key_of(value) not in map(key_of, headings)
    }
    said = said_columns(headings, FIELDS, {name: value for name, value in named.items() if name not in constants})
    told = meanings(headings)
    if not said:
        told |= _told_by_cells(headings, told, [cells for _number, cells in rows], before)
    found = said | {place: name for place, name in told.items() if place not in said and name not in said.values()}
    columns: dict[str, tuple[int, ...]] = {}
    for place, name in sorted(found.items()):
        columns[name] = (*columns.get(name, ()), place)
    if not understood(headings) and (places := columns.get("date")):
        rows = list(dropwhile(lambda row: not day_in(row[1][places[0]]), rows))
    return Table(headings, columns, _between_rules(rows, columns.get("date", (0,))[0]), before, constants)


def _between_rules(rows: list[Row], dated: int) -> list[Row]:
    """Leave out lines of stars or dashes, and the summary below one, in which no row has a day."""
    kept: list[Row] = []
    last = max((number for number, cells in rows if day_in(cells[dated])), default=0)
    for number, cells in rows:
        if not re.fullmatch(r"[*=_-]{8,}", "".join(cells)):
            kept.append((number, cells))
        elif last and number > last:
            break
    return kept


def likely_columns(table: Table) -> dict[int, str]:
    """Column -> field, also by what the cells look like, to be proposed to a person where the headings do not tell."""
    found = {place: name for name, places in table.columns.items() for place in places if name != "reference"}
    for place in range(len(table.headings)):
        said = {row[place] for _number, row in table.rows} - {""}
        likely = (name for name, fits in _LOOKS.items() if name not in found.values() and all(map(fits, said)))
        if said and place not in found and (name := next(likely, None)):
            found[place] = name
    return found


def _texts_of(rows: Sequence[tuple[int, Sequence[Any]]]) -> list[Row]:
    return [(number, [str(cell) for cell in cells]) for number, cells in rows]


def _told_by_cells(
    headings: Sequence[str], found: Mapping[int, str], below: Sequence[list[str]], before: Sequence[Row]
) -> dict[int, str]:
    """Columns whose headings mean several things, or nothing to us, by what stands in them."""
    more: dict[int, str] = {}
    if _is_of_the_other_side(found, below, before):
        more |= {place: "counter_account" for place, name in found.items() if name == "account"}
    if "currency" not in found.values():
        # "Valuta" is the day of value in some languages and the currency in others.
        places = [place for place, heading in enumerate(headings) if key_of(heading) == "valuta"]
        fitting = [place for place in places if {cells[place] for cells in below} - {""} <= CURRENCIES]
        more |= dict.fromkeys(fitting[:1], "currency")
    if not {"reference", "kind"} & set(found.values()):
        # What the payer wrote must not be lost under a heading that nobody knows.
        words = {place for cells in below for place, cell in enumerate(cells) if re.search(r"[^\W\d_]{3}", cell)}
        more |= dict.fromkeys(sorted(words - found.keys() - more.keys()), "reference")
    return more


def _is_of_the_other_side(found: Mapping[int, str], below: Sequence[list[str]], before: Sequence[Row]) -> bool:
    """Whether a column headed "IBAN" or "Account number" is that of payers: it follows their name or the text.

    It is our own all the same when every row has the same one and nothing above the table names our account.
    """
    place = next((place for place, name in found.items() if name == "account"), None)
    if place is None or "counter_account" in found.values():
        return False
    if not any(other < place for other, name in found.items() if name in {"name", "reference"}):
        return False
    if any(find_iban(" ".join(cells)) for _line, cells in before):
        return True
    values = [cells[place] for cells in below]
    return len(values) == 1 or len(set(values)) > 1
