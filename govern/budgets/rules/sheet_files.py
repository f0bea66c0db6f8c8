"""Getting the rows of a budget out of a file, a workbook or pasted cells, and back into pasted cells."""

import csv
import io
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass

from govern.budgets.rules.columns import UNDECIDED, Cells, known_headings, role_of, speaks_of
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.tables.headings import Understood
from govern.tables.sheet import WORKBOOKS, Row, Written, read_rows, read_workbook
from govern.words import any_of, words_of

MOST_ROWS = 2000
MOST_LINES = 600
"""A row of the sheet is one field of the form, but a line has one for each cell of the grid."""
MOST_COLUMNS = 60
LONGEST_FIGURE = 40
MOST_SHEETS = 50
LONGEST_WORKBOOK = 100_000
"""How many bytes of a workbook's sheets are kept in the form to choose from."""
_UNIT_WORDS = any_of(words_of("budget_units")["large"])
_LARGE_UNIT = re.compile(rf"[千万萬億][円元]|[천만]\s?원|['\u2019$£€]000|\b{_UNIT_WORDS}(?!\w)")

Rows = Sequence[tuple[int, Cells]]
"""The cells of each row, with its number in the sheet."""


@dataclass(frozen=True, slots=True)
class Setting:
    """What a sheet is read for. ``payers``: the names of each by its role; ``titles``: what is known to be a line.

    ``kinds``: the kinds of cost that agreements and earlier lines name. ``country``: whose encoding a CSV file has.
    ``unit``: what its amounts are multiplied by.
    """

    year: int
    currency: str
    payers: Mapping[str, Collection[str]]
    titles: Collection[str] = ()
    kinds: Collection[str] = ()
    country: str = ""
    unit: int = 1


def find_rows(content: bytes, setting: Setting) -> Rows:
    """Return the rows of pasted cells, a CSV file or a workbook, all of one width. Refuse anything else."""
    # Spreadsheets put tabs between the cells that are copied. Of a CSV file the reader finds the delimiter itself.
    is_pasted = b"\t" in content and not content.startswith(WORKBOOKS)
    written = Written(
        delimiter="\t" if is_pasted else "", country=setting.country, percents=True, first_rows=MOST_ROWS + 1
    )
    understood = _understood(setting)
    rows = read_rows(content, understood, written, careless=True)
    return fit_rows(rows)


def find_sheets(content: bytes, setting: Setting) -> tuple[Sequence[Row], dict[str, str]]:
    """Return the sheet of a workbook that looks most like a budget and, if it has several, all of them by name.

    Those are written as pasted cells, so that the form can keep them; one that is too large is "".
    """
    best, sheets = read_workbook(content, _understood(setting), Written(percents=True, first_rows=MOST_ROWS + 1))
    if not sheets:
        raise InputError(_("The file is empty."))
    if len(sheets) == 1:
        return sheets[best], {}
    best = max(sheets, key=lambda name: (*_rank_name(name, setting.year), name == best))
    texts = dict.fromkeys(sheets, "")
    room = LONGEST_WORKBOOK
    best_first = sorted(sheets, key=lambda name: name != best)
    for name in best_first[:MOST_SHEETS]:
        with suppress(InputError):
            text = as_text(fit_rows(sheets[name]))
            size = len(text.encode())
            if size <= room:
                texts[name] = text
                room -= size
    return sheets[best], texts


def _rank_name(name: str, year: int) -> tuple[bool, bool, bool]:
    """Return whether a sheet is called the budget, whether it is that of the year, and whether it is nothing else."""
    words = [word for word in plain_words(name) if not word.isdecimal()]
    years = re.findall(r"20\d\d", name)
    is_budget = speaks_of("budget", name) and (not years or str(year) in years)
    is_of_year = str(year) in years and (is_budget or not words)
    return is_budget, is_of_year, is_budget and len(words) == 1


def _understood(setting: Setting) -> Understood:
    """Return a function that counts how many different columns of a budget a row names."""
    known = known_headings(setting.payers)

    def count_roles(cells: Iterable[str]) -> int:
        roles = {role_of(cell, known, setting.year) for cell in cells if cell}
        return len(roles - {UNDECIDED})

    return count_roles


def fit_rows(rows: Sequence[Row]) -> Rows:
    """Return the rows as texts, all of one width. Refuse more rows or columns than a budget can have."""
    width = max(place for _number, cells in rows for place, cell in enumerate(cells, 1) if cell)
    if len(rows) > MOST_ROWS or width > MOST_COLUMNS:
        most = {"rows": MOST_ROWS, "columns": MOST_COLUMNS}
        raise InputError(
            _("A budget can have up to %(rows)s rows and %(columns)s columns. Copy only the budget table.", **most)
        )
    fitted = []
    for number, cells in rows:
        texts = [_plain(str(cell)) for cell in cells[:width]]
        padding = [""] * (width - len(texts))
        fitted.append((number, texts + padding))
    return fitted


def _plain(cell: str) -> str:
    """Return a cell without the stars of bold text, and without the apostrophe that keeps it from being a formula."""
    if cell.startswith(("'=", "'+", "'-", "'@")):
        cell = cell[1:]
    return cell.strip("* ")


def as_text(rows: Rows) -> str:
    """Return the rows as pasted cells."""
    out = io.StringIO()
    writer = csv.writer(out, delimiter="\t", lineterminator="\n")
    last = 0
    for number, cells in rows:
        # Empty rows are written too, so that a fault names the row that the treasurer sees in the sheet.
        out.write("\t\n" * min(number - last - 1, MOST_ROWS))
        writer.writerow(cells)
        last = number
    return out.getvalue()


def find_large_unit(rows: Rows) -> str:
    """Return the first cell that speaks of thousands or millions, as "EUR '000" does, or ""."""
    for _number, cells in rows:
        for cell in cells:
            # Swiss amounts such as 5'000 name no unit.
            if _LARGE_UNIT.search(re.sub(r"\d['\u2019]", "0", cell)):
                return cell
    return ""
