"""What the headings and the cells of a member file mean. Pure.

Nothing is guessed: what cannot be read with certainty is refused with its field and why. An empty cell says nothing.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.members.rules import FIRST_YEAR, LAST_YEAR, MOST_UNITS
from govern.people.members.rules.persons import PERSON_FIELDS
from govern.tables.days import read_day, rough_day
from govern.tables.headings import key_of, said_columns, understood_by, words_of
from govern.tables.sheet import Cell, Sheet

LONGEST = 300
COUNTED = words_of("counted")
"""What the headings of counts count, in the singular; any other heading names it itself."""
HEADINGS = words_of("members") | {"units": frozenset[str]().union(*COUNTED.values())}
UNKNOWN = frozenset(
    {"unknown", "not known", "not available", "not reported", "n/a", "na", "nan", "null", "none", "-", "?"}
)
"""What files write where a figure is not known; so do -99, -999 and longer rows of nines. It never becomes a 0."""
YES, NO = frozenset({"yes", "y", "true", "1", "x"}), frozenset({"no", "n", "false", "0", "-"})
TEXTS = ("name", "code", "category", "website", "email", "address", "country")
FLAGS = ("public_body", "start_up", "needs_mandate")
COUNTS = "counts"
"""Beside the figure of a row: what it counts, where the cell says so."""
LEFT = "left_on"
"""The day a former member left: taken for who is new in the register, so that its history is complete."""
JOINED = "joined_on"
DAYS = (JOINED, LEFT)
FORMER, COMING = (words_of("members_cells")[name] for name in ("former", "coming"))
"""What files say in a column of the status of who is no member any more, or not yet."""
EARLIEST = 1850
"""The year of the oldest membership that can be meant."""
MEMBER_FIELDS = ("name", "joined_on", "website", "email", "address", "country", *FLAGS)


@dataclass(frozen=True, slots=True)
class Columns:
    """Field -> index of its column; headings that say nothing to us are left out of the import.

    ``people``: (field, index) of every column about people, of which there may be several of one kind.
    """

    index: Mapping[str, int]
    ignored: tuple[str, ...]
    people: tuple[tuple[str, int], ...] = ()


understood = understood_by(HEADINGS)


def recognise(headers: Sequence[str], given: Mapping[str, str]) -> Columns:
    """Which column holds which field: by its heading, or as ``given`` says (field -> heading, or heading -> field)."""
    said = said_columns(headers, HEADINGS, given)
    index: dict[str, int] = {}
    people: list[tuple[str, int]] = []
    ignored: list[str] = []
    faults: list[str] = []
    for place, heading in enumerate(headers):
        name = said[place] if place in said else _meaning(heading, taken=set(said.values()))
        if not name:
            ignored.append(heading)
        elif name in PERSON_FIELDS:
            people.append((name, place))
            index.setdefault(name, place)
        elif name in index:
            faults.append(
                _(
                    'The columns "%(first)s" and "%(second)s" both mean %(field)s. Choose one.',
                    first=headers[index[name]],
                    second=heading,
                    field=name,
                )
            )
        else:
            index[name] = place
    if "name" not in index:
        faults.append(_('No column holds the name. Give it the heading "name", or choose the column.'))
    if faults:
        raise InputError(faults)
    return Columns(index, tuple(ignored), tuple(people))


def without_running_numbers(columns: Columns, sheet: Sheet) -> Columns:
    """``columns`` without a code that only counts the rows: in next year's list it would stand beside other names."""
    place = columns.index.get("code")
    if place is None or key_of(sheet.headers[place]) not in {"no", "number"}:
        return columns
    said = [str(cells[place]).rstrip(".") for _row, cells in sheet.rows if cells[place] != ""]
    if not all(text in ("1", str(number + 1)) for number, text in _after(said)):
        return columns
    index = {name: at for name, at in columns.index.items() if name != "code"}
    return replace(columns, index=index, ignored=(*columns.ignored, sheet.headers[place]))


def _after(said: Sequence[str]) -> Iterator[tuple[int, str]]:
    """Each text with the number before it, 0 at first: a list may count anew in every group."""
    before = 0
    for text in said:
        yield before, text
        before = int(text) if text.isdecimal() else 0


def counted_in(heading: str) -> str:
    """What a column of counts counts, as categories of members name it; "" when its heading does not say."""
    named = next((name for name, words in COUNTED.items() if key_of(heading) in words), key_of(heading))
    return "" if named == "units" else named


def columns_of(sheet: Sheet, given: Mapping[str, str]) -> dict[int, str]:
    """Column -> field as an import takes them, as far as can be told, for a person to correct; nothing is refused."""
    said = said_columns(sheet.headers, HEADINGS, given)
    found = dict(said)
    for place, heading in enumerate(sheet.headers):
        name = _meaning(heading, taken={*said.values(), *(set(found.values()) - PERSON_FIELDS)})
        if name is not None and place not in found:
            found[place] = name
    if "code" in {*given, *given.values()}:
        return found
    index = without_running_numbers(Columns({name: place for place, name in found.items()}, ()), sheet).index
    return {place: name for place, name in found.items() if name in index}


def _meaning(heading: str, taken: set[str]) -> str | None:
    key = key_of(heading)
    numbered = re.sub(r"^\d |(?<=\D) ?\d$", "", key)  # "Contact 2" is one more contact
    return next(
        (
            name
            for name, words in HEADINGS.items()
            if name not in taken and (key in words or (name in PERSON_FIELDS and numbered in words))
        ),
        None,
    )


def understand(
    cells: Mapping[str, Cell], order: str = "", decimal: str = ""
) -> tuple[dict[str, Any], list[tuple[str, str]]]:
    """Typed values of the cells that say something, and what could not be read as (field, why).

    ``order``: which comes first in the days of the file, see ``read_day``; ``decimal``: its decimal mark, if
    somebody said it.
    """
    values: dict[str, Any] = {}
    faults = []
    for name, cell in cells.items():
        if cell == "" or _says_nothing(name, cell):
            continue
        unit = _unit_in(cell) if name == "units" else ""
        if unit not in {"", "units"}:
            values[COUNTS] = unit
        try:
            values[name] = _read(name, re.sub(r"\s*[^\W\d]+$", "", str(cell)) if unit else cell, order, decimal)
        except InputError as fault:
            faults.append((name, str(fault)))
    return values, faults


def _unit_in(cell: Cell) -> str:
    """What a cell such as "80 rooms" counts, as categories of members name it; "" where it says none."""
    word = re.fullmatch(r".*\d\s*([^\W\d]+)", str(cell))
    return next((name for name, words in COUNTED.items() if word and key_of(word[1]) in {*words, name}), "")


def _says_nothing(name: str, cell: Cell) -> bool:
    """A word for unknown in a column of facts; "NA" is a country, "-" is a no, and names may be any word."""
    if name in {"name", "code", "category", "status"} or (name == "country" and cell == "NA"):
        return False
    return is_unknown(cell) and not (name in FLAGS and str(cell).casefold() in NO)


def is_unknown(cell: Cell) -> bool:
    """Whether a figure is said to be unknown: a word for it, or the -999 of statistical files."""
    text = str(cell).strip().casefold()
    return text in UNKNOWN or re.fullmatch(r"-9{2,}(\.0+)?", text) is not None


def _read(name: str, cell: Cell, order: str, decimal: str) -> Any:
    if name in DAYS:
        rough = rough_day(cell) if name == JOINED else None
        return cell if isinstance(cell, date) else rough or read_day(cell, order)
    text = cell.isoformat() if isinstance(cell, date) else cell
    if name in FLAGS:
        return _read_flag(text)
    if name in {"units", "year"}:
        if decimal:
            whole, _, rest = text.replace("," if decimal == "." else ".", "").partition(decimal)
            text = f"{whole}.{rest}" if rest.strip("0") else whole
        return _read_count(text, *((FIRST_YEAR, LAST_YEAR) if name == "year" else (0, MOST_UNITS)))
    if len(text) > LONGEST:
        raise InputError(_("longer than %(longest)s characters", longest=LONGEST))
    return text


def _read_flag(text: str) -> bool:
    word = text.casefold()
    if word not in YES | NO:
        raise InputError(_('"%(text)s" is neither yes nor no', text=text))
    return word in YES


def _read_count(text: str, least: int, most: int) -> int:
    if re.fullmatch(r"[1-9]\d{0,2}\.000", text):
        raise InputError(_('"%(text)s" has two meanings. Write the number without a point', text=text))
    text = re.sub(r"(?<=\d)\.0+$", "", text)
    digits = re.sub(r"\D", "", text) if re.fullmatch(r"\d{1,3}([ ,.'\u2019\u00a0\u202f]\d{3})*", text) else text
    if not digits.isascii() or not digits.isdigit() or not least <= int(digits) <= most:
        raise InputError(
            _('"%(text)s" is not a whole number from %(least)s to %(most)s', text=text, least=least, most=most)
        )
    return int(digits)
