"""Turn the cells of a table into texts, days and amounts. What could mean two things is asked, never guessed."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from enum import Enum, auto
from typing import Any, NamedTuple

from govern.bankfiles.cells import decimal_of, figure_of, minor_of
from govern.bankfiles.currencies import same_currency
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import day_parts, order_of, read_day
from govern.tables.headings import key_of
from govern.tables.sheet import Cell, Sheet, with_line_breaks
from govern.words import words_of

YEARS = range(1800, 2200)
"""A day outside these years is a slip."""
GUARDED_FORMULAS = ("'=", "'+", "'-", "'@")
"""How an exported text begins that a spreadsheet would otherwise take for a formula."""
DASHES = ("-", "\N{EN DASH}", "\N{EM DASH}")


class Holds(Enum):
    """What is in a column. ``LINES`` is a text that keeps its line breaks; an ``AMOUNT`` is ``Money`` with a sign."""

    TEXT = auto()
    LINES = auto()
    DAY = auto()
    AMOUNT = auto()


@dataclass(frozen=True, slots=True)
class Column:
    """A column of a kind of table. ``label`` heads it in the template, and ``hint`` explains it beside the upload."""

    key: str
    label: str
    holds: Holds = Holds.TEXT
    required: bool = False
    hint: str = ""
    longest: int = 300
    rare: bool = False
    """Few files need it, so its explanation is folded away, and the preview has no room for it."""
    expected: bool = False
    """Most files need it, and ``hint`` says which."""


@dataclass(frozen=True, slots=True)
class Row:
    """A row whose cells could all be read. ``row[key]`` is "" for an empty text, None for an empty day or amount."""

    number: int
    values: Mapping[str, Any]

    def __getitem__(self, key: str) -> Any:
        return self.values[key]


class Fault(NamedTuple):
    """Why a row cannot be imported. ``field`` is the key of a column."""

    row: int
    field: str
    why: str


class Notation(NamedTuple):
    """How a file writes its days and amounts."""

    order: str
    decimal: str
    currency: str


def read_rows(
    sheet: Sheet, columns: Sequence[Column], taken: Mapping[int, str], given: Mapping[str, str], currency: str
) -> tuple[list[Row], list[Fault]]:
    """Return the rows that can be read, and every fault of the others.

    ``taken`` has the key of the column at each place, and ``given`` what a person has said about the file. Raise
    InputError where a person has to say more.
    """
    places = {key: place for place, key in taken.items()}
    _check_absent([column for column in columns if column.key not in places])
    notation = _find_notation(sheet, columns, places, given, currency)
    rows = []
    faults = []
    for number, cells in sheet.rows:
        values = {}
        for column in columns:
            cell = cells[places[column.key]] if column.key in places else ""
            try:
                values[column.key] = _read_cell(cell, column, notation)
            except InputError as error:
                faults.append(Fault(number, column.key, str(error)))
        if len(values) == len(columns):
            rows.append(Row(number, values))
    return rows, faults


def _check_absent(columns: Sequence[Column]) -> None:
    """Refuse a file that lacks a required column. Name the expected ones too, so that it is edited only once."""
    missing = [column.label for column in columns if column.required]
    if not missing:
        return
    faults = [_("The file has no column for %(missing)s.", missing=missing)]
    for column in columns:
        if column.expected:
            faults.append(_("The file has no column for %(missing)s. %(hint)s", missing=column.label, hint=column.hint))
    faults.append(_("Choose the column, or add it to the file and upload the file again."))
    raise InputError(faults)


def _find_notation(
    sheet: Sheet, columns: Sequence[Column], places: Mapping[str, int], given: Mapping[str, str], currency: str
) -> Notation:
    """Judge the notation from the whole file, because one cell such as 1.250 or 03/04/2026 does not tell."""
    days = []
    figures = []
    for column in columns:
        if column.key not in places:
            continue
        texts = [str(cells[places[column.key]]) for _number, cells in sheet.rows]
        if column.holds is Holds.DAY:
            days += [day for day in map(day_parts, texts) if day]
        elif column.holds is Holds.AMOUNT:
            figures += [figure.body for figure in map(figure_of, texts) if figure]
    order = order_of(days, given.get("date_order", ""))
    decimal = decimal_of(figures, given.get("decimal", ""), currency)
    return Notation(order, decimal, currency)


def _read_cell(cell: Cell, column: Column, notation: Notation) -> str | date | Money | None:
    # People put a dash where there is nothing to say.
    if cell == "" or cell in DASHES:
        if column.required:
            raise InputError(_("This cell is empty. Fill it in."))
        return None if column.holds in {Holds.DAY, Holds.AMOUNT} else ""
    if column.holds is Holds.DAY:
        return _read_day(cell, notation.order)
    if column.holds is Holds.AMOUNT:
        return _read_amount(str(cell), notation)
    text = with_line_breaks(cell) if column.holds is Holds.LINES else str(cell)
    if text.startswith(GUARDED_FORMULAS):
        text = text[1:]
    if len(text) > column.longest:
        raise InputError(_("Shorten this to %(most)s characters or fewer.", most=column.longest))
    return text


def _read_day(cell: Cell, order: str) -> date:
    day = cell if isinstance(cell, date) else read_day(cell, order)
    if day.year not in YEARS:
        raise InputError(_("'%(text)s' is not a valid date. Use the format 2026-05-31.", text=str(cell)))
    return day


def _read_amount(text: str, notation: Notation) -> Money:
    figure = figure_of(text)
    # Whether CR and DR are plus or minus depends on whose books they stand in.
    if figure is None or figure.mark.isalpha():
        raise InputError(_("'%(text)s' is not a valid amount. Use the format 1250.00 or -150.00.", text=text[:40]))
    if not same_currency(figure.currency, notation.currency):
        raise InputError(_("Enter this amount in %(currency)s.", currency=notation.currency))
    minor = minor_of(figure, notation.decimal, notation.currency, "")
    return Money(-minor if figure.sign < 0 else minor, notation.currency)


def find_meaning(text: str, section: str) -> str | None:
    """Return the key under which a table of ``govern.words`` lists this word, or None."""
    for meaning, words in words_of(section).items():
        if key_of(text) in words:
            return meaning
    return None


def read_yes_or_no(text: str) -> bool:
    """Return whether a cell says yes. An empty one says no."""
    meaning = find_meaning(text, "yes_or_no")
    if text and meaning is None:
        raise InputError(_("Enter yes or no."))
    return meaning == "yes"
