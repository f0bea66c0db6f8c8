"""The table inside a bank's file: what its columns hold, and what stands above it."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from govern.bankfiles.cells import figure_of
from govern.bankfiles.currencies import CURRENCIES
from govern.bankfiles.headings import FIELDS, enough, meanings
from govern.bankfiles.text import find_iban, is_iban
from govern.tables.days import day_in, day_parts
from govern.tables.headings import SETTINGS, key_of, said_columns
from govern.tables.sheet import find_table, written_in

OWN_ACCOUNTS = "own_accounts"
"""The setting of a map that lists the accounts which the file can be of. Whoever knows them passes it."""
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
    """Return the table whose headings are understood or are named by a map. Refuse what cannot be read at all."""
    named = {name: value for name, value in given.items() if name not in SETTINGS}
    # A map may have the heading on either side of the field.
    mapped_headings = set()
    for text in (*named, *named.values()):
        if isinstance(text, str) and text not in FIELDS:
            mapped_headings.add(key_of(text))

    def understood(cells: Sequence[str]) -> int:
        # A heading of the map counts double. Known headings count only in a row that has a date and an amount.
        score = 2 * len(mapped_headings & {key_of(cell) for cell in cells if cell})
        fields = meanings(cells)
        if enough(fields.values()) or {"date", "mark"} <= set(fields.values()):
            score += len(fields)
        return score

    # A file in an unusual encoding must still reach the page on which that is chosen.
    written = replace(written_in(given), errors="replace")
    sheet = find_table(content, understood, written, ragged=True)
    headings = sheet.headers
    rows = _texts_of(sheet.rows)
    before = _texts_of(sheet.above)
    constants = {name: value for name, value in named.items() if _is_constant(name, value, headings)}
    mapped = said_columns(headings, FIELDS, {name: value for name, value in named.items() if name not in constants})
    guessed = meanings(headings)
    if not mapped:
        guessed |= _guess_by_cells(headings, guessed, [cells for _number, cells in rows], before)
        if OWN_ACCOUNTS in given:
            guessed |= _find_payers_accounts(guessed, rows, given[OWN_ACCOUNTS])
    fields = dict(mapped)
    for place, name in guessed.items():
        if place not in mapped and name not in mapped.values():
            fields[place] = name
    columns: dict[str, tuple[int, ...]] = {}
    for place, name in sorted(fields.items()):
        columns[name] = (*columns.get(name, ()), place)
    date_place = columns["date"][0] if "date" in columns else 0
    if "date" in columns and not understood(headings):
        # Without known headings, the table begins at the first row that has a day.
        dated = (index for index, (_number, cells) in enumerate(rows) if day_in(cells[date_place]))
        rows = rows[next(dated, len(rows)) :]
    rows = _between_rules(rows, date_place)
    return Table(headings=headings, columns=columns, rows=rows, before=before, constants=constants)


def _is_constant(name: str, value: object, headings: Sequence[str]) -> bool:
    """Return whether a map gives the account or the currency of all rows, and does not name a column for it."""
    if not isinstance(value, str) or key_of(value) in map(key_of, headings):
        return False
    return name == "account" or (name == "currency" and value in CURRENCIES)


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
    """Return the field of each column, also guessed from its cells, to be proposed where the headings do not tell."""
    fields: dict[int, str] = {}
    for name, places in table.columns.items():
        # Columns of unknown words were taken as the reference. They may be something better.
        if name != "reference":
            fields |= dict.fromkeys(places, name)
    for place in range(len(table.headings)):
        cells = {row[place] for _number, row in table.rows} - {""}
        if not cells or place in fields:
            continue
        for name, looks_so in _LOOKS.items():
            if name not in fields.values() and all(map(looks_so, cells)):
                fields[place] = name
                break
    return fields


def _texts_of(rows: Sequence[tuple[int, Sequence[Any]]]) -> list[Row]:
    return [(number, [str(cell) for cell in cells]) for number, cells in rows]


def _guess_by_cells(
    headings: Sequence[str], found: Mapping[int, str], below: Sequence[list[str]], before: Sequence[Row]
) -> dict[int, str]:
    """Return the fields of columns whose headings mean several things, or nothing to us, by their cells."""
    more = _find_signed_amounts(found, below)
    if _is_of_the_other_side(found, below, before):
        more |= {place: "counter_account" for place, name in found.items() if name == "account"}
    if "currency" not in found.values():
        # "Valuta" is the day of value in some languages and the currency in others.
        places = [place for place, heading in enumerate(headings) if key_of(heading) == "valuta"]
        fitting = [place for place in places if {cells[place] for cells in below} - {""} <= CURRENCIES]
        more |= dict.fromkeys(fitting[:1], "currency")
    text_places = [place for place, name in found.items() if name in {"reference", "kind"}]
    if not any(cells[place] for cells in below for place in text_places):
        # What the payer wrote must not be lost under a heading that nobody knows, also beside a known but empty column.
        words = {place for cells in below for place, cell in enumerate(cells) if re.search(r"[^\W\d_]{3}", cell)}
        more |= dict.fromkeys(sorted(words - found.keys() - more.keys()), "reference")
    return more


def _find_signed_amounts(found: Mapping[int, str], below: Sequence[list[str]]) -> dict[int, str]:
    """Take a column such as "Debit/Credit" for the amount, if no other is and it holds amounts, not marks."""
    if enough(found.values()):
        return {}
    for place, name in found.items():
        cells = {row[place] for row in below} - {""}
        # Some banks write 1 and -1, or 1 and 2, for the direction.
        if name == "mark" and all(map(figure_of, cells)) and any(len(cell.strip("+-")) > 1 for cell in cells):
            return {place: "amount"}
    return {}


def _is_of_the_other_side(found: Mapping[int, str], below: Sequence[list[str]], before: Sequence[Row]) -> bool:
    """Return whether a column headed "IBAN" or "Account number" is the payer's: it follows its name or text.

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


def _find_payers_accounts(found: Mapping[int, str], rows: Sequence[Row], own: Sequence[str]) -> dict[int, str]:
    """Return the column that seemed to hold our account, if it follows the date and most IBANs in it are not ours.

    A single unknown IBAN in every row stays what it seemed: the file may be of an account that was not added yet.
    """
    places = {name: place for place, name in found.items()}
    date_place = places.get("date", 0)
    if "account" not in places or "counter_account" in places or places["account"] < date_place:
        return {}
    values = {cells[places["account"]].replace(" ", "") for _number, cells in rows if day_in(cells[date_place])}
    if not any(values) or not all(is_iban(value) for value in values if value):
        return {}
    ours = values.intersection(own)
    if len(values - ours) <= max(1, 2 * len(ours)):
        return {}
    return {places["account"]: "counter_account"}
