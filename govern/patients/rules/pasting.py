"""Read cells pasted from a spreadsheet into the fields of an answer. The member checks them before sending."""

import re
from collections.abc import Container, Mapping, Sequence
from itertools import zip_longest
from typing import NamedTuple

from babel import Locale

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.patients.rules.figures import read_count
from govern.patients.rules.rounds import YEARS_BACK
from govern.words import any_of, words_of

_SEPARATOR = re.compile(r"[\t;]")
NAME_AND_NUMBER = 2
# What Excel, Google Sheets and LibreOffice call the last row of a pivot table. A subtotal is not among them.
_WORDS = words_of("patient_figures")
TOTAL_NAMES = tuple(sorted(words_of("sheets")["total"] | _WORDS["total"]))
# The accounting format shows zero as a dash.
_DASH = re.compile(r"[-\u2010-\u2015\u2212]+")
_NO_FRACTION = re.compile(r"[.,]00?$")
_SHARE = re.compile(rf"%|^{any_of(_WORDS['share'])}$")
# A number above 12 is no month or quarter, so it may be a year.
_NOT_A_PART = re.compile(rf"1[3-9]|[2-9][0-9]|\b{any_of(_WORDS['not_a_part'])}\b")

# What people write instead of the names that Babel has.
_SHORT_NAMES = {
    "AE": ("UAE", "U.A.E.", "EAU", "BAE"),
    "GB": ("UK", "U.K.", "GB", "İngiltere"),
    "NL": ("The Netherlands", "Holland", "Holanda", "Hollanda"),
    "US": (
        "USA",
        "U.S.A.",
        "US",
        "U.S.",
        "United States of America",
        "EUA",
        "Estados Unidos da América",
        "EE. UU.",
        "ABD",
    ),
}


class Pasted(NamedTuple):
    numbers: Mapping[str, int]
    """By the name of the field."""
    unused: Sequence[str]
    """The names of the rows that have a number and fit no field."""


def read_pasted(text: str, labels: Mapping[str, Sequence[str]], year: int) -> Pasted:
    """Read names with one number each, in rows or in columns. ``labels``: for each field, the names that mean it."""
    fields = {}
    for field_name, names in labels.items():
        for name in names:
            fields[_key(name)] = field_name

    numbers: dict[str, int] = {}
    unused = []
    for name, cell in _list_pairs(text, fields, year):
        field = fields.get(_key(name))
        number = _read_cell(cell)
        if field is None:
            if name and number is not None:
                unused.append(name)
            continue
        if number is None:
            raise InputError(
                _(
                    "The figure for %(name)s is missing or is not a whole number. If the figure is zero, enter 0.",
                    name=name,
                )
            )
        if field in numbers:
            raise InputError(_("%(name)s appears twice. Paste each row only once.", name=name))
        numbers[field] = number
    if not numbers:
        raise InputError(
            _(
                "None of the labels you pasted matches a field on this form. "
                "Use the labels shown above, or type in the figures."
            )
        )
    return Pasted(numbers, unused)


def _read_cell(cell: str) -> int | None:
    if _DASH.fullmatch(cell):
        return 0
    return read_count(_NO_FRACTION.sub("", cell))


def _list_pairs(text: str, known: Container[str], year: int) -> list[tuple[str, str]]:
    rows = []
    for line in text.splitlines():
        cells = [cell.strip().strip('"') for cell in _SEPARATOR.split(line)]
        if any(cells):
            rows.append(cells)

    # The names may run across, below a title.
    for place, row in enumerate(rows):
        has_several_names = sum(_key(cell) in known for cell in row) > 1
        if has_several_names or _is_above_numbers(row, rows[place + 1 :]):
            rows = [list(column) for column in zip_longest(*rows[place:], fillvalue="")]
            break

    columns = [column for column in zip_longest(*rows, fillvalue="") if any(column)]
    if columns:
        columns = _keep_year(columns, known, year)
    if len(columns) > NAME_AND_NUMBER:
        columns = [columns[0], *(column for column in columns[1:] if not _is_share(column))]
    if len(columns) > NAME_AND_NUMBER and _ends_in_total(columns[1:]):
        columns = [columns[0], columns[-1]]
    # With two columns of numbers, taking either would be a guess.
    if len(columns) != NAME_AND_NUMBER:
        raise InputError(_("Paste two columns: one with the labels and one with the figures."))
    names, numbers = columns
    return list(zip(names, numbers, strict=True))


def _keep_year(columns: list[tuple[str, ...]], known: Container[str], year: int) -> list[tuple[str, ...]]:
    """Refuse a table that is headed with other years only. Of one with a column for each year, keep this year's."""
    # A title above the headings has nothing beside it.
    place = next((place for place, row in enumerate(zip(*columns, strict=True)) if any(row[1:])), 0)
    name, *headings = (column[place] for column in columns)
    near_years = {str(one) for one in range(year - YEARS_BACK, year + YEARS_BACK)}
    years = [heading for heading in headings if heading in near_years]
    # 2019 beside a market is a number of patients.
    if not years or _key(name) in known:
        return columns
    if str(year) not in years:
        raise InputError(
            _(
                "The first row refers to %(years)s, but this form is for %(year)s. "
                "Paste the figures for %(year)s instead.",
                years=years,
                year=str(year),
            )
        )
    # A year above several columns, such as quarters, does not say which of them to take.
    if not all(headings) or years.count(str(year)) > 1:
        return columns
    names, *numbers = columns
    of_this_year = numbers[headings.index(str(year))]
    return [names[place + 1 :], of_this_year[place + 1 :]]


def _is_share(column: Sequence[str]) -> bool:
    return any(_SHARE.search(cell) for cell in column)


def _ends_in_total(columns: Sequence[Sequence[str]]) -> bool:
    """Tell whether the last column is headed as a total and adds up the others, which are not years."""
    total_names = {_key(name) for name in TOTAL_NAMES}
    is_heading = True
    for *parts, total in zip(*columns, strict=True):
        if is_heading:
            if any(_NOT_A_PART.search(part) for part in parts):
                return False
            is_heading = _key(total) not in total_names
        elif sum(_read_cell(part) or 0 for part in parts) != _read_cell(total):
            return False
    return not is_heading


def name_market(market: str, markets: Sequence[str]) -> list[str]:
    """Return a market's name and, for a country, its short and translated ones that no other market has."""
    languages = [Locale.parse(language).territories for language in ("en", "pt_PT", "pt_BR", "es", "tr")]
    taken = {_key(name) for name in markets}
    for code in languages[0]:
        names = [language[code] for language in languages if code in language]
        names += _SHORT_NAMES.get(str(code), ())
        if _key(market) in map(_key, names):
            return [market, *(name for name in names if _key(name) not in taken)]
    return [market]


def _is_above_numbers(row: Sequence[str], below: Sequence[Sequence[str]]) -> bool:
    """Tell whether this row has no number, and is followed by just one, which has nothing else."""
    if len(below) != 1 or any(_read_cell(cell) is not None for cell in row):
        return False
    return all(_read_cell(cell) is not None for cell in below[0])


def _key(name: str) -> str:
    return " ".join(plain_words(name))
