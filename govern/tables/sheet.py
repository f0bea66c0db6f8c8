"""Read a table out of a CSV or XLSX file as people send them. Pure: bytes in, cells out."""

import csv
import io
import re
import unicodedata
import warnings
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass
from datetime import date, datetime
from functools import lru_cache
from itertools import islice, product
from typing import Any, NamedTuple

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable
from govern.tables.days import day_parts
from govern.tables.decoding import readings
from govern.tables.headings import Understood
from govern.tables.packing import trim_workbook

MOST_ROWS, MOST_COLUMNS, MOST_CELLS = 50_000, 1000, 3_000_000
"""Of one table. Empty rows, and empty columns at its end, do not count."""
LAST_ROW = 1_048_576
"""Of any spreadsheet."""
LONGEST_LINE = 1_000_000
LARGEST_UNPACKED = 64 * 1024 * 1024
"""Bytes of XML in a spreadsheet: 50,000 rows of members need a third of it, a file made to fill the memory far more."""
DELIMITERS = (";", "\t", "|", ",")
TITLES, FIRST_CHARACTERS = 60, 20_000
"""Rows that may stand above the headings, and how far into a file its delimiter is looked for."""
ZIP, OLD_EXCEL = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
OPEN_DOCUMENT = b"mimetypeapplication/vnd.oasis.opendocument"
"""The name and the text of the first part of such a file, which is never compressed."""
Cell = str | date
_SUMS = (
    "total, totals, sum, subtotal, sub total, grand total, summe, gesamt, gesamtsumme, zwischensumme, insgesamt, "
    "somme, total général, sous total, suma, total general, soma, total geral, totale, subtotale, totaal, subtotaal, "
    "ukupno, zbroj, razem, celkem, összesen"
)
SUMS = frozenset(_SUMS.split(", "))
"""What the row of a sum is called."""
SHORT = 4
"""Names of so few capitals are rather a member's than a heading's."""
_FIGURE = re.compile(r"[-+(]?[\d\s.,'\u2019%\u20ac$\u00a3]*\d[\d\s.,'\u2019%\u20ac$\u00a3A-Z)]*")


Row = tuple[int, tuple[Cell, ...]]
"""The number of a row in the file, and its cells."""


@dataclass(frozen=True, slots=True)
class Written:
    """What a person says of how a file is written; "" and 0 where the file tells."""

    encoding: str = ""
    delimiter: str = ""
    decimal: str = ""
    skip: int = 0
    country: str = ""
    percents: bool = False
    """Whether a cell that a spreadsheet shows as 50% is read so, and not as 0.5."""


AS_FOUND = Written()


def written_in(given: Mapping[str, Any]) -> Written:
    """What a map says of how the file is written."""
    skip = given.get("skip", 0)
    if not isinstance(skip, int) or skip < 0:
        raise InputError(_("The map says skip; it is a number of lines."))
    encoding, delimiter, decimal = (str(given.get(name) or "") for name in ("encoding", "delimiter", "decimal"))
    return Written(encoding, delimiter, decimal, skip, str(given.get("country", "")))


class LeftOut(NamedTuple):
    """A row between the others that is none of them: its number, what it says, and why it was left out."""

    row: int
    text: str
    why: str


@dataclass(frozen=True, slots=True)
class Sheet:
    """A table; ``above``: what stands over its headings, ``left_out``: sums, and headings between the rows.

    A column without a heading has its number for one: "column 3".
    """

    headers: tuple[str, ...]
    rows: tuple[Row, ...]
    above: tuple[Row, ...] = ()
    left_out: tuple[LeftOut, ...] = ()


@lru_cache(maxsize=1)
def read_sheet(content: bytes, understood: Understood, written: Written = AS_FOUND) -> Sheet:
    """The table of a CSV or XLSX file without what is no row; InputError when it is neither, empty, or too long.

    The last one is kept: an import looks at its file when it is checked, mapped and written.
    """
    found = find_table(content, understood, written)
    left_out = find_left_out(found.rows)
    away = {each.row for each in left_out}
    return Sheet(found.headers, tuple(row for row in found.rows if row[0] not in away), found.above, left_out)


def find_table(content: bytes, understood: Understood, written: Written = AS_FOUND, *, ragged: bool = False) -> Sheet:
    """The table with every row under its headings.

    Of several sheets, of several ways to read a text, and of several rows that could be headings, the one is taken of
    which most headings are ``understood``. ``ragged``: rows may be longer than the headings, and quotes be careless.
    """
    rows = read_rows(content, understood, written, careless=ragged)
    return _under_headings(rows, _headings_in(rows, understood)[1], ragged=ragged)


def read_rows(content: bytes, understood: Understood, written: Written = AS_FOUND, *, careless: bool) -> list[Row]:
    """Every row of that table that holds something, headings too; InputError where there is none."""
    rows = [row for row in _table_in(content, understood, written, careless=careless) if row[0] > written.skip]
    if not rows:
        raise InputError(_("The file is empty."))
    return rows


def text_of(content: bytes, understood: Understood, written: Written = AS_FOUND) -> str:
    """The file as CSV text: of a spreadsheet the sheet that ``read_sheet`` takes, so that the numbers of rows stay."""
    if not content.startswith(ZIP):
        return _way_of(content, understood, written)[0]
    out, last = io.StringIO(), 0
    writer = csv.writer(out, lineterminator="\n")
    for number, cells in _table_in(content, understood, written, careless=False):
        out.write("\n" * (number - last - 1))
        writer.writerow(cells)
        last = number
    return out.getvalue()


def _table_in(content: bytes, understood: Understood, written: Written, *, careless: bool) -> list[Row]:
    if content.startswith(OLD_EXCEL):
        raise InputError(_("This is an old Excel file (.xls). Save it as .xlsx or .csv and try again."))
    if not content.startswith(ZIP):
        return _csv_rows(*_way_of(content, understood, written), careless=careless)
    best, sheets = read_workbook(content, understood, written)
    return sheets.get(best, [])


def read_workbook(
    content: bytes, understood: Understood, written: Written = AS_FOUND
) -> tuple[str, dict[str, list[Row]]]:
    """The name of the sheet of an XLSX file that is understood best, and the rows of each one that holds something."""
    if OPEN_DOCUMENT in content[:100]:
        raise InputError(_("This is an OpenDocument file (.ods). Save it as .xlsx or .csv and try again."))
    sheets = {name: rows for name, rows in _xlsx_tables(content, written).items() if rows}
    return max(sheets, key=lambda name: _headings_in(sheets[name], understood)[0], default=""), sheets


def _filled(table: Iterable[Sequence[Cell]]) -> list[Row]:
    """The rows that hold something, with their numbers; InputError as soon as they are too many or too wide."""
    rows: list[Row] = []
    count = 0
    for number, cells in enumerate(table, 1):
        if not any(cells):
            continue
        if any(cells[MOST_COLUMNS:]):
            raise _too_wide(number)
        rows.append((number, tuple(cells if len(cells) <= MOST_COLUMNS else cells[: _width(cells[:MOST_COLUMNS])])))
        count += len(rows[-1][1])
        _check_size(len(rows), count)
    return rows


def _width(cells: Sequence[Cell]) -> int:
    """Up to the last cell that holds something."""
    return next((place for place in range(len(cells), 0, -1) if cells[place - 1]), 0)


def _too_wide(row: int) -> InputError:
    told = _(
        "Row %(row)s has more than %(most)s columns. Delete what stands beside the table.", row=row, most=MOST_COLUMNS
    )
    return InputError(told)


def _check_size(rows: int, cells: int = 0) -> None:
    if rows > MOST_ROWS:
        raise InputError(
            _("The file has more than %(most_rows)s rows. Cut it into several files.", most_rows=MOST_ROWS)
        )
    if cells > MOST_CELLS:
        raise InputError(
            _("The table has more than %(most)s cells. Delete the columns you do not need.", most=MOST_CELLS)
        )


def _headings_in(rows: Sequence[Row], understood: Understood) -> tuple[int, int]:
    """How many headings are understood in the row that has most, and its place; titles may stand above it.

    Where fewer than two are understood anywhere: the first row as wide as a table, or the first of all.
    """
    counts = [understood([str(cell) for cell in cells]) for _number, cells in rows[:TITLES]]
    if max(counts, default=0) > 1:
        return max(counts), counts.index(max(counts))
    filled = [sum(cell != "" for cell in cells) for _number, cells in rows[:TITLES]]
    return 0, next((at for at, count in enumerate(filled) if count > 1 and count * 2 >= max(filled)), 0)


def _under_headings(rows: Sequence[Row], at: int, *, ragged: bool) -> Sheet:
    """The rows below the headings in the row at ``at``, or from there on where it has none but holds a day."""
    said = rows[at][1]
    headless = any(isinstance(cell, date) or day_parts(cell) for cell in said)
    below = rows[at:] if headless else [row for row in rows[at + 1 :] if row[1] != said]
    too_wide = [number for number, cells in below if any(cell != "" for cell in cells[len(said) :])]
    if too_wide and not ragged:
        raise InputError(
            _(
                "row %(value)s has more cells than the first row has headings. Give each column a heading.",
                value=too_wide[0],
            )
        )
    width = max(len(cells) for _number, cells in below) if too_wide else len(said)
    _check_size(len(below), len(below) * width)
    headings = ("",) * width if headless else (*(str(cell) for cell in said), *("",) * (width - len(said)))
    headers = tuple(heading or f"column {place}" for place, heading in enumerate(headings, 1))
    return Sheet(headers, tuple((n, (cells + ("",) * width)[:width]) for n, cells in below), tuple(rows[:at]))


def _way_of(content: bytes, understood: Understood, written: Written) -> tuple[str, str]:
    """The text of a CSV file and its delimiter: of all ways to read its beginning the one understood best."""

    def quality(way: tuple[str, str]) -> tuple[int, int]:
        text, delimiter = way
        lines = text[:FIRST_CHARACTERS].splitlines(keepends=True)
        rows = [(0, tuple(row)) for row in islice(_reader(lines, delimiter), TITLES)]
        # Where nothing is understood the first line with any delimiter tells, by its parts.
        parted = next((line for line in lines if any(mark in line for mark in DELIMITERS)), "")
        return _headings_in(rows, understood)[0], len(next(_reader([parted], delimiter), []))

    texts = readings(content, written.encoding, written.country)
    return max(product(texts, [written.delimiter] if written.delimiter else DELIMITERS), key=quality)


def _reader(lines: Iterable[str], delimiter: str, *, strict: bool = False) -> Any:
    try:
        return csv.reader(lines, delimiter=delimiter, strict=strict, skipinitialspace=delimiter != "\t")
    except TypeError:
        raise InputError(
            _("The map says delimiter '%(delimiter)s'; it is one character.", delimiter=delimiter)
        ) from None


def _csv_rows(text: str, delimiter: str, *, careless: bool, strict: bool = True) -> list[Row]:
    """``careless``: a quote inside a text is one; a text without its last quote would still swallow the rows below."""
    reader = _reader(_lines(text), delimiter, strict=strict)
    try:
        return _filled([cell and _clean(cell) for cell in row] for row in reader)
    except csv.Error as error:
        if careless and "expected after" in str(error):
            return _csv_rows(text, delimiter, careless=False, strict=False)
        raise InputError(
            _("line %(line_num)s: %(error)s. Check the quotes in this line.", line_num=reader.line_num, error=error)
        ) from None


def _lines(text: str) -> Iterator[str]:
    for number, line in enumerate(io.StringIO(text, newline=""), 1):
        if len(line) > LONGEST_LINE:
            raise _too_wide(number)
        yield line


def _xlsx_tables(content: bytes, written: Written) -> dict[str, list[Row]]:
    import zlib  # noqa: PLC0415 - only for spreadsheets
    from zipfile import BadZipFile  # noqa: PLC0415 - as above

    from openpyxl.utils.exceptions import InvalidFileException  # noqa: PLC0415 - heavy, and most files are CSV

    try:
        with warnings.catch_warnings():
            # What openpyxl leaves out (colours, drop-down lists) is nothing an import reads.
            warnings.simplefilter("ignore")
            return _book_tables(content, written)
    # Both XML readers that openpyxl may use, the standard library's and lxml, raise kinds of SyntaxError.
    except (
        BadZipFile,
        InvalidFileException,
        SyntaxError,
        zlib.error,
        EOFError,
        LookupError,
        TypeError,
        ArithmeticError,
        ValueError,
        OSError,
        RuntimeError,
    ):
        raise InputError(_("The file is not a readable XLSX file. Save it again, or save it as CSV.")) from None


def _book_tables(content: bytes, written: Written) -> dict[str, list[Row]]:
    from openpyxl import load_workbook  # noqa: PLC0415 - heavy, and most files are CSV

    trimmed = trim_workbook(content, LARGEST_UNPACKED, _check_size)
    with closing(load_workbook(trimmed, read_only=True, data_only=True, keep_links=False)) as book:
        return {sheet.title: _sheet_rows(sheet, written) for sheet in book.worksheets}


def _sheet_rows(sheet: Any, written: Written) -> list[Row]:
    """Its rows, all as wide as the widest."""
    sheet.reset_dimensions()  # the size that a file states reaches to its last coloured cell, or is simply wrong
    found = sheet.iter_rows()
    rows = _filled(row and [_shown(cell, written) for cell in row] for row in islice(found, LAST_ROW))
    if next(found, None) is not None:
        raise ValueError("a row below the last one that a spreadsheet has")
    width = max((_width(cells) for _number, cells in rows), default=0)
    _check_size(len(rows), len(rows) * width)
    return [(number, (cells + ("",) * width)[:width]) for number, cells in rows]


def _shown(cell: Any, written: Written) -> Cell:
    """The value as the sheet shows it: 42 under the format 0000 is 0042, and so is the member's code.

    A fraction gets as many decimals that its mark is never taken for one between thousands.
    """
    value, decimal = cell.value, written.decimal or "."
    if written.percents and type(value) in {int, float} and "%" in cell.number_format:
        return f"{value * 100:.12g}%".replace(".", decimal)
    if type(value) is int and re.fullmatch("0{2,}", cell.number_format):
        return f"{value:0{len(cell.number_format)}}"
    if type(value) is float and not value.is_integer():
        text = f"{value:.12g}"
        return (text + "0" if re.fullmatch(r"-?\d+\.\d{3}", text) else text).replace(".", decimal)
    return _cell(value)


def _cell(value: object) -> Cell:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, datetime):
        return value.date()
    if isinstance(value, date):
        return value
    if isinstance(value, float) and value.is_integer():
        return str(int(value))
    from openpyxl.utils.escape import unescape  # noqa: PLC0415 - is loaded with the spreadsheet

    return _clean(printable(unescape(str(value))))


def _clean(text: str) -> str:
    return " ".join(unicodedata.normalize("NFC", text).split())


def find_left_out(rows: Sequence[Row]) -> tuple[LeftOut, ...]:
    """Sums, and the headings of groups between the rows."""
    said = {number: [str(cell) for cell in cells if cell != ""] for number, cells in rows}
    known = {cell.casefold() for cells in said.values() for cell in cells}
    sums = {number for number, cells in said.items() if _is_sum(cells, known)}
    found = [LeftOut(number, said[number][0], _("it is a sum")) for number in sorted(sums)]
    alone = {number for number, cells in said.items() if len(cells) == 1}
    counts = _columns_of_figures([cells for number, cells in rows if number not in alone])
    lone = [
        number
        for number, cells in rows
        if number in alone and (_is_loud(said[number][0]) or any(cells[place] != "" for place in counts))
    ]
    # In a list that is all capitals, or has one column, a lone name is a row like the others.
    plain = any(len(cells) > 1 and not cells[0].isupper() for cells in said.values())
    groups = [number for number in lone if plain and number not in sums]
    found += [LeftOut(number, said[number][0], _("it is a heading between the rows")) for number in groups]
    return tuple(sorted(found))


def _columns_of_figures(rows: Sequence[Sequence[Cell]]) -> set[int]:
    """Places where every row has a figure or nothing, such as running numbers: a name alone there heads a group."""
    filled = [[str(cell) for cell in column if cell != ""] for column in zip(*rows, strict=False)]
    return {at for at, cells in enumerate(filled) if len(cells) > 1 and all(map(_FIGURE.fullmatch, cells))}


def _is_sum(cells: Sequence[str], known: Container[str]) -> bool:
    """A word for a sum with nothing but figures beside it: a firm of that name has a type or an address.

    "Total Hospitals" is one where the table says Hospitals elsewhere (``known``: what its cells say).
    """
    words = [cell for cell in cells if not _FIGURE.fullmatch(cell)]
    if len(words) != 1:
        return False
    said = words[0].casefold()
    first, _blank, rest = said.partition(" ")
    return " ".join(re.findall(r"[^\W\d_]+", said)) in SUMS or (first in SUMS and rest in known)


def _is_loud(text: str) -> bool:
    return text.endswith(":") or (text.isupper() and len(text) > SHORT)
