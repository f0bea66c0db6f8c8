"""Work out which column of a member file holds which field."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from govern.bankfiles.cells import figure_of
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.members.rules.import_turnover import turnover_in
from govern.people.members.rules.persons import PERSON_FIELDS
from govern.tables.headings import key_of, said_columns, understood_by
from govern.tables.sheet import Sheet
from govern.words import words_of

COUNTED = words_of("counted")
"""For each thing that is counted (in the singular), the headings that mean it. Any other heading stands for itself."""
REMARKS = words_of("members_cells")["remark"]
JOB_TITLES = words_of("members_cells")["job_title"]
NOTES = "notes"
_TELLING = words_of("members") | {"units": frozenset[str]().union(*COUNTED.values())}
"""The headings by which the table is found. "Notes" may as well stand above a sheet of explanations."""
HEADINGS = _TELLING | {NOTES: REMARKS | JOB_TITLES}


@dataclass(frozen=True, slots=True)
class Columns:
    """Where the fields of a file are. ``index``: the column of each field. ``ignored``: the unknown headings.

    ``people``: (field, column) of every column about people, of which there may be several of one kind.
    ``counts``: every column of figures, such as beds and rooms. ``notes``: those that go into the notes.
    """

    index: Mapping[str, int]
    ignored: tuple[str, ...]
    people: tuple[tuple[str, int], ...] = ()
    counts: tuple[int, ...] = ()
    notes: tuple[int, ...] = ()


MANY = PERSON_FIELDS | {"units", NOTES}
"""The fields that several columns may hold."""
understood = understood_by(_TELLING)


def recognise(headers: Sequence[str], given: Mapping[str, str]) -> Columns:
    """Work out which column holds which field, by its heading or as ``given`` says; InputError where that is unclear.

    ``given`` maps fields to headings, or headings to fields.
    """
    assigned = _assign(headers, given)
    index: dict[str, int] = {}
    people: list[tuple[str, int]] = []
    counts: list[int] = []
    notes: list[int] = []
    ignored: list[str] = []
    faults: list[str] = []
    for place, heading in enumerate(headers):
        name: str | None
        if place in assigned:
            name = assigned[place]
        else:
            name = _field_for(heading, taken=set(assigned.values()))
        if not name:
            ignored.append(heading)
        elif name in PERSON_FIELDS:
            people.append((name, place))
            index.setdefault(name, place)
        elif name == NOTES:
            notes.append(place)
        elif name == "units":
            counts.append(place)
            index.setdefault(name, place)
        elif name in index:
            faults.append(
                _(
                    'The columns "%(first)s" and "%(second)s" both correspond to %(field)s. Choose one of them.',
                    first=headers[index[name]],
                    second=heading,
                    field=name,
                )
            )
        else:
            index[name] = place
    if "name" not in index:
        faults.append(_("No column of names was found. Give that column the heading “name”, or choose it yourself."))
    if faults:
        raise InputError(faults)
    return Columns(index, tuple(ignored), tuple(people), tuple(counts), tuple(notes))


def _assign(headers: Sequence[str], given: Mapping[str, str]) -> dict[int, str]:
    """Return the columns whose field does not follow from their own heading.

    Those are what ``given`` names, and an "Address" beside a column of towns: it is the street, if no other column is.
    """
    assigned = said_columns(headers, HEADINGS, given)
    taken = set(assigned.values())
    by_heading = {place: _field_for(heading, taken) for place, heading in enumerate(headers) if place not in assigned}
    fields = taken | set(by_heading.values())
    addresses = [place for place, name in by_heading.items() if name == "address"]
    if len(addresses) == 1 and "town" in fields and "street" not in fields:
        assigned[addresses[0]] = "street"
    return assigned


def with_turnover(columns: Columns, sheet: Sheet, given: Mapping[str, str]) -> Columns:
    """Take a column of turnover for the declared figure, unless the file counts something else or it was left out."""
    if "units" in columns.index:
        return columns
    taken = {*columns.index.values(), *_assign(sheet.headers, given)}
    for place, heading in enumerate(sheet.headers):
        if place in taken or not turnover_in(heading):
            continue
        # The same heading can stand above bands, or above the addresses for billing.
        if any(figure_of(str(cells[place])) for _row, cells in sheet.rows):
            ignored = tuple(other for other in columns.ignored if other != heading)
            return replace(columns, index={**columns.index, "units": place}, ignored=ignored, counts=(place,))
    return columns


def without_running_numbers(columns: Columns, sheet: Sheet) -> Columns:
    """Ignore a column of codes that only numbers the rows: next year the same numbers would belong to other members."""
    place = columns.index.get("code")
    if place is None or key_of(sheet.headers[place]) not in {"no", "number"}:
        return columns
    codes = [str(cells[place]).rstrip(".") for _row, cells in sheet.rows if cells[place] != ""]
    if not _counts_up(codes):
        return columns
    index = dict(columns.index)
    del index["code"]
    return replace(columns, index=index, ignored=(*columns.ignored, sheet.headers[place]))


def _counts_up(codes: Sequence[str]) -> bool:
    """Tell whether the codes run 1, 2, 3 and so on. A list may start again at 1 in every group."""
    previous = 0
    for code in codes:
        if code not in {"1", str(previous + 1)}:
            return False
        previous = int(code)
    return True


def label_in(heading: str) -> str:
    """Return the label of what a column of figures counts, which is its heading; "" when that does not say."""
    key = key_of(heading)
    if key in COUNTED["units"]:
        return ""
    # "Annual turnover 2026 (EUR)" is next year's turnover too.
    turnover = turnover_in(heading)
    if turnover and turnover != key:
        return turnover
    return " ".join(heading.split())


def columns_of(sheet: Sheet, given: Mapping[str, str]) -> dict[int, str]:
    """Return the field of each column as far as it can be told, for a person to correct. Nothing is refused."""
    assigned = _assign(sheet.headers, given)
    fields = dict(assigned)
    for place, heading in enumerate(sheet.headers):
        taken = set(assigned.values()) | (set(fields.values()) - MANY)
        name = _field_for(heading, taken=taken)
        if name is not None and place not in fields:
            fields[place] = name
    columns = Columns({name: place for place, name in fields.items()}, ignored=())
    columns = with_turnover(columns, sheet, given)
    if "units" in columns.index:
        fields[columns.index["units"]] = "units"
    if names_code_column(given):
        return fields
    remaining = without_running_numbers(columns, sheet).index
    return {place: name for place, name in fields.items() if name in remaining}


def names_code_column(given: Mapping[str, Any]) -> bool:
    """Tell whether somebody has chosen the column of codes. It is then believed, even if it only numbers the rows."""
    return "code" in given or "code" in given.values()


def _field_for(heading: str, taken: set[str]) -> str | None:
    """Return the first field, of those not ``taken``, that this heading can mean."""
    key = key_of(heading)
    spellings = {key, key.replace("e mail", "email"), key.replace("email", "e mail")}
    without_number = re.sub(r"^\d |(?<=\D) ?\d$", "", key)  # "Contact 2" is one more contact
    for name, headings in HEADINGS.items():
        if name in taken:
            continue
        if not spellings.isdisjoint(headings) or (name in PERSON_FIELDS and without_number in headings):
            return name
    return None
