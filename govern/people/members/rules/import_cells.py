"""Read the cells of a member file.

Nothing is guessed: what cannot be read with certainty is returned as a fault, with its field and the reason. An
empty cell says nothing.
"""

import re
from collections.abc import Mapping
from datetime import date
from typing import Any

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.people.members.rules.exemptions import is_reason
from govern.people.members.rules.import_columns import COUNTED
from govern.people.members.rules.import_turnover import Amounts
from govern.people.members.rules.units import FIRST_YEAR, LAST_YEAR, MOST_UNITS
from govern.tables.days import read_day, rough_day
from govern.tables.headings import key_of
from govern.tables.sheet import Cell, with_line_breaks
from govern.tariffs.payers import ungrouped
from govern.words import words_of

LONGEST = 300
UNKNOWN = frozenset(
    {"unknown", "not known", "not available", "not reported", "n/a", "na", "nan", "null", "none", "-", "?"}
)
"""What files write where a figure is not known; so do -99, -999 and longer rows of nines. It never becomes a 0."""
YES = words_of("yes_or_no")["yes"]
NO = words_of("yes_or_no")["no"] | {"-"}
FLAGS = ("public_body", "start_up", "needs_mandate")
COUNTS = "counts"
"""Among the values of a row: what its figure counts, where the cell says so, as in "80 rooms"."""
LEFT = "left_on"
"""The day a former member left. It is imported for a member new to the register, so that history is complete."""
JOINED = "joined_on"
DAYS = (JOINED, LEFT)


def understand(
    cells: Mapping[str, Cell], order: str = "", decimal: str = "", amounts: Amounts | None = None
) -> tuple[dict[str, Any], list[tuple[str, str]]]:
    """Return the typed values of one row by field, and (field, reason) for each cell that could not be read.

    ``order``: whether day or month comes first in the file's dates, see ``read_day``. ``decimal``: the file's decimal
    mark, if somebody has stated it. With ``amounts``, the declared figure is read as money.
    """
    values: dict[str, Any] = {}
    faults = []
    for name, cell in cells.items():
        if cell == "" or _says_nothing(name, cell):
            continue
        content = cell
        unit = _unit_in(cell) if name == "units" else ""
        if unit:
            content = re.sub(r"(?<![^\W\d])[^\W\d]+$", "", str(cell)).rstrip()  # "80 rooms" becomes "80"
            if unit != "units":
                values[COUNTS] = str(cell).removeprefix(content).strip()
        try:
            if name == "units" and amounts:
                values[name] = amounts.read(str(content))
            else:
                values[name] = _read(name, content, order, decimal)
        except InputError as fault:
            faults.append((name, str(fault)))
    return values, faults


def _unit_in(cell: Cell) -> str:
    """Return what a cell such as "80 rooms" counts, by its English name ("room"); "" where it does not say."""
    match = re.fullmatch(r".*\d\s*([^\W\d]+)", str(cell))
    if match is None:
        return ""
    word = key_of(match[1])
    for unit, words in COUNTED.items():
        if word == unit or word in words:
            return unit
    return ""


def _says_nothing(name: str, cell: Cell) -> bool:
    """Tell whether a cell of the field ``name`` only says that its value is unknown."""
    if name in {"name", "code", "category", "status"}:  # any word can be meant in these
        return False
    if name == "country" and cell == "NA":  # Namibia
        return False
    if name in FLAGS and fold(str(cell)) in NO:  # "-" is a no here
        return False
    return is_unknown(cell)


def is_unknown(cell: Cell) -> bool:
    """Tell whether a cell says that its value is unknown: by a word, or by the -999 of statistical files."""
    text = str(cell).strip().casefold()
    return text in UNKNOWN or re.fullmatch(r"-9{2,}(\.0+)?", text) is not None


def _read(name: str, cell: Cell, order: str, decimal: str) -> Any:
    """Return the cell as the type that the field ``name`` has; InputError says why it cannot be read."""
    if name in DAYS:
        return _read_date(name, cell, order)
    text = cell.isoformat() if isinstance(cell, date) else cell
    if name in FLAGS:
        return _read_flag(text)
    if name == "year":
        return _read_count(_with_decimal_point(text, decimal), FIRST_YEAR, LAST_YEAR)
    if name == "units":
        return _read_count(_with_decimal_point(text, decimal), 0, MOST_UNITS)
    if name == "tax_exemption" and not is_reason(text):
        raise InputError(
            _("“%(text)s” is not a valid reason. Write out the reason, or leave the cell empty", text=text)
        )
    if len(text) > LONGEST:
        raise InputError(_("longer than %(longest)s characters", longest=LONGEST))
    if name == "address":
        return with_line_breaks(cell)
    return str(text)


def _read_date(name: str, cell: Cell, order: str) -> date:
    if isinstance(cell, date):
        return cell
    # Lists often give only the year or the month in which a member joined. The day it left must be exact.
    if name == JOINED and (day := rough_day(cell)):
        return day
    return read_day(cell, order)


def _with_decimal_point(text: str, decimal: str) -> str:
    """Rewrite a number of a file with this ``decimal`` mark: no thousands, a point, and no fraction of zeros."""
    if not decimal:
        return text
    thousands = "," if decimal == "." else "."
    whole, _mark, fraction = text.replace(thousands, "").partition(decimal)
    if fraction.strip("0"):
        return f"{whole}.{fraction}"
    return whole


def _read_flag(text: str) -> bool:
    word = fold(text)
    if word not in YES | NO:
        raise InputError(_('"%(text)s" is neither yes nor no', text=text))
    return word in YES


def _read_count(text: str, least: int, most: int) -> int:
    """Read a whole number from ``least`` to ``most``, which may have marks between its thousands."""
    # "12.000" is twelve in one country and twelve thousand in another.
    if re.fullmatch(r"[1-9]\d{0,2}(['\u2019]\d{3})?\.000", text):
        raise InputError(_("“%(text)s” could be read in two ways. Write the number without a full stop", text=text))
    text = re.sub(r"^([^.]*\d)\.0+$", r"\1", text)  # spreadsheets write 80 as "80.0"
    if re.fullmatch(r"\d{1,3}([,.]\d{3})*", text):
        digits = re.sub(r"\D", "", text)
    else:
        digits = ungrouped(text)
    if not digits.isascii() or not digits.isdigit() or not least <= int(digits) <= most:
        raise InputError(
            _('"%(text)s" is not a whole number from %(least)s to %(most)s', text=text, least=least, most=most)
        )
    return int(digits)
