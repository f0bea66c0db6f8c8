"""Read a table out of a CSV, XLSX, ODS or XLS file as people send them. Pure: bytes in, cells out."""

import csv
import io
import re
import unicodedata
import warnings
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import lru_cache
from itertools import islice
from typing import Any, NamedTuple
lazy import zlib
lazy from zipfile import BadZipFile

lazy from openpyxl import load_workbook
lazy from openpyxl.utils.escape import unescape
lazy from openpyxl.utils.exceptions import InvalidFileException

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold, printable, without_direction_signs
from govern.tables.days import day_parts
from govern.tables.decoding import decode
from govern.tables.headings import Understood
from govern.tables.other_books import read_values, restore_day
from govern.tables.packing import trim_workbook
from govern.words import words_of

MOST_ROWS = 50_000
MOST_COLUMNS = 1000
MOST_CELLS = 3_000_000
"""The limits of one table. Empty rows, and empty columns at its end, do not count."""
LAST_ROW = 1_048_576
"""Of any spreadsheet."""
LONGEST_LINE = 1_000_000
LARGEST_UNPACKED = 64 * 1024 * 1024
"""Bytes of XML in a spreadsheet: 50,000 rows of members need a third of it, a file made to fill the memory far more."""
DELIMITERS = (";", "\t", "|", ",")
TITLES = 60
"""How many rows may stand above the headings."""
FIRST_CHARACTERS = 20_000
"""How far into a file its delimiter is looked for."""
ZIP = b"PK\x03\x04"
OLD_EXCEL = b"\xd0\xcf\x11\xe0"
OPEN_DOCUMENT = b"mimetypeapplication/vnd.oasis.opendocument"
"""The name and the text of the first part of such a file, which is never compressed."""
WORKBOOKS = (ZIP, OLD_EXCEL)
"""How a file begins that is no text."""
Cell = str | date
SUMS = words_of("sheets")["total"] | words_of("sheets")["subtotal"]
"""What the row of a sum is called."""
SHORT = 4
"""Names of so few capitals are rather a member's than a heading's."""
_FIGURE = re.compile(r"[-+(]?[\s.,'\u2019%\u20ac$\u00a3]*\d[\d\s.,'\u2019%\u20ac$\u00a3A-Z)]*")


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
    errors: str = "strict"
    """What becomes of bytes that are no letters, as in ``bytes.decode``."""
    percents: bool = False
    """Whether a cell that a spreadsheet shows as 50% is read so, and not as 0.5."""
    first_rows: int = 0
    """After how many rows a sheet is read no further, for a caller whose own limit is lower."""


AS_FOUND = Written()


def written_in(given: Mapping[str, Any]) -> Written:
    """Return what a map says of how the file is written."""
    skip = given.get("skip", 0)
    if not isinstance(skip, int) or skip < 0:
        raise InputError(_("In the mapping, “skip” must be a number of lines."))
    return Written(
        encoding=str(given.get("encoding") or ""),
        delimiter=str(given.get("delimiter") or ""),
        decimal=str(given.get("decimal") or ""),
        skip=skip,
        country=str(given.get("country", "")),
    )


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
    """Return the table of a file without its sums and group headings. Refuse one that holds no table.

    The last result is cached, because an import looks at its file when it is checked, mapped and written.
    """
    table = find_table(content, understood, written)
    left_out = find_left_out(table.rows)
    dropped = {skipped.row for skipped in left_out}
    rows = tuple((number, cells) for number, cells in table.rows if number not in dropped)
    return replace(table, rows=rows, left_out=left_out)


def find_table(content: bytes, understood: Understood, written: Written = AS_FOUND, *, ragged: bool = False) -> Sheet:
    """Return the table with every row under its headings.

    Of several sheets, of several delimiters, and of several rows that could be headings, the one is taken of
    which most headings are ``understood``. With ``ragged``, rows may be longer than the headings, and quotes careless.
    """
    rows = read_rows(content, understood, written, careless=ragged)
    return _under_headings(rows, _headings_in(rows, understood).place, ragged=ragged)


def read_rows(content: bytes, understood: Understood, written: Written = AS_FOUND, *, careless: bool) -> list[Row]:
    """Return every row of a file's table that holds something, the headings too. Refuse a file without any."""
    table = _table_in(content, understood, written, careless=careless)
    rows = [(number, cells) for number, cells in table if number > written.skip]
    if not rows:
        raise InputError(_("The file is empty."))
    return rows


def _table_in(content: bytes, understood: Understood, written: Written, *, careless: bool) -> list[Row]:
    """Return the rows of a CSV file, or of the best understood sheet of a workbook."""
    if not content.startswith(WORKBOOKS):
        text = _read_text(content, written)
        delimiter = written.delimiter or _find_delimiter(text, understood)
        return _csv_rows(text, delimiter, written.first_rows, careless=careless)
    best, sheets = read_workbook(content, understood, written)
    return sheets.get(best, [])


def read_workbook(
    content: bytes, understood: Understood, written: Written = AS_FOUND
) -> tuple[str, dict[str, list[Row]]]:
    """Return the name of the best understood sheet of a workbook, and the rows of each that holds something."""
    if content.startswith(OLD_EXCEL) or is_open_document(content):
        tables = _other_tables(content, written)
    else:
        tables = _xlsx_tables(content, written)
    sheets = {name: rows for name, rows in tables.items() if rows}
    best = max(sheets, key=lambda name: _headings_in(sheets[name], understood).understood, default="")
    return best, sheets


def is_open_document(content: bytes) -> bool:
    """Return whether a file is an OpenDocument, such as an ODS file. It is a ZIP, but none of files."""
    return content.startswith(ZIP) and OPEN_DOCUMENT in content[:100]


def _filled(table: Iterable[tuple[int, Sequence[Cell]]], first_rows: int) -> list[Row]:
    """Return the rows that hold something, with their numbers. Refuse as soon as they are too many or too wide."""
    rows: list[Row] = []
    count = 0
    for number, cells in table:
        if not any(cells):
            continue
        if any(cells[MOST_COLUMNS:]):
            raise _too_wide(number)
        width = len(cells)
        if width > MOST_COLUMNS:
            # Spreadsheets save empty cells up to their last column, and these do not count.
            width = _width(cells[:MOST_COLUMNS])
        rows.append((number, tuple(cells[:width])))
        count += width
        _check_size(len(rows), count)
        if len(rows) == first_rows:
            break
    return rows


class _Headings(NamedTuple):
    """The row of headings: how many of them are understood, and its place among the rows."""

    understood: int
    place: int


def _width(cells: Sequence[Cell]) -> int:
    """Return the number of cells up to the last one that holds something."""
    return next((place for place in range(len(cells), 0, -1) if cells[place - 1]), 0)


def _too_wide(row: int) -> InputError:
    fault = _(
        "Row %(row)s has more than %(most)s columns. Delete anything beside the table.", row=row, most=MOST_COLUMNS
    )
    return InputError(fault)


def _check_size(rows: int, cells: int = 0) -> None:
    if rows > MOST_ROWS:
        raise InputError(
            _("The file has more than %(most_rows)s rows. Split it into several files.", most_rows=MOST_ROWS)
        )
    if cells > MOST_CELLS:
        raise InputError(
            _("The table has more than %(most)s cells. Delete the columns you do not need.", most=MOST_CELLS)
        )


def _headings_in(rows: Sequence[Row], understood: Understood) -> _Headings:
    """Find the row in which most headings are understood. Titles may stand above it."""
    counts = [understood([str(cell) for cell in cells]) for _number, cells in rows[:TITLES]]
    best = max(counts, default=0)
    if best > 1:
        return _Headings(best, counts.index(best))
    # One known word may be chance. The table then begins at the first row that is at least half as wide as any.
    widths = [len(cells) - cells.count("") for _number, cells in rows[:TITLES]]
    for place, width in enumerate(widths):
        if width > 1 and width * 2 >= max(widths):
            return _Headings(0, place)
    return _Headings(0, 0)


def _under_headings(rows: Sequence[Row], at: int, *, ragged: bool) -> Sheet:
    """Return the table whose headings are in the row at ``at``, with all rows of one width."""
    _number, first = rows[at]
    if any(isinstance(cell, date) or day_parts(cell) for cell in first):
        # No heading is a day, so this table has none and the row is its first.
        headings: Sequence[Cell] = ()
        below = rows[at:]
    else:
        headings = first
        # Long exports repeat their headings on each page.
        below = [(number, cells) for number, cells in rows[at + 1 :] if cells != first]
    width = len(first)
    too_wide = [number for number, cells in below if any(cell != "" for cell in cells[width:])]
    if too_wide and not ragged:
        raise InputError(
            _(
                "row %(value)s has more cells than the first row has headings. Give each column a heading.",
                value=too_wide[0],
            )
        )
    if too_wide:
        width = max(len(cells) for _number, cells in below)
    _check_size(len(below), len(below) * width)
    headers = [str(heading) or f"column {place}" for place, heading in enumerate(_fit(headings, width), 1)]
    fitted = [(number, _fit(cells, width)) for number, cells in below]
    return Sheet(tuple(headers), tuple(fitted), tuple(rows[:at]))


def _fit(cells: Sequence[Cell], width: int) -> tuple[Cell, ...]:
    """Return the cells cut or padded to a width."""
    return (*cells[:width], *[""] * (width - len(cells)))


def _read_text(content: bytes, written: Written) -> str:
    text = decode(content, encoding=written.encoding, country=written.country, errors=written.errors)
    if "\x00" in text:
        raise InputError(
            _("The file is neither CSV nor a spreadsheet, or is damaged. Save it as CSV in UTF-8 and try again.")
        )
    return printable(text)


def _find_delimiter(text: str, understood: Understood) -> str:
    """Return the delimiter with which the beginning of a CSV text is understood best."""
    lines = text[:FIRST_CHARACTERS].splitlines(keepends=True)
    # Where nothing is understood, the delimiter wins that cuts the first line with any delimiter into most parts.
    first_line = next((line for line in lines if any(mark in line for mark in DELIMITERS)), "")

    def quality(delimiter: str) -> tuple[int, int]:
        rows = [(0, tuple(row)) for row in islice(_reader(lines, delimiter), TITLES)]
        parts: list[str] = next(_reader([first_line], delimiter), [])
        return _headings_in(rows, understood).understood, len(parts)

    return max(DELIMITERS, key=quality)


def _reader(lines: Iterable[str], delimiter: str, *, strict: bool = False) -> Any:
    try:
        return csv.reader(lines, delimiter=delimiter, strict=strict, skipinitialspace=delimiter != "\t")
    except TypeError:
        raise InputError(
            _("The mapping gives '%(delimiter)s' as the delimiter; it must be a single character.", delimiter=delimiter)
        ) from None


def _csv_rows(text: str, delimiter: str, first_rows: int, *, careless: bool, strict: bool = True) -> list[Row]:
    """Return the rows of a CSV text. With ``careless``, a quote inside a cell is read as it stands."""
    reader = _reader(_lines(text), delimiter, strict=strict)
    try:
        cleaned = ([cell and _clean(cell) for cell in row] for row in reader)
        return _filled(enumerate(cleaned, 1), first_rows)
    except csv.Error as error:
        # Only this fault is forgiven. A cell without its closing quote would swallow the rows below it.
        if careless and "expected after" in str(error):
            return _csv_rows(text, delimiter, first_rows, careless=False, strict=False)
        raise InputError(
            _(
                "line %(line_num)s: %(error)s. Check the quotation marks on this line.",
                line_num=reader.line_num,
                error=error,
            )
        ) from None


def _lines(text: str) -> Iterator[str]:
    """Yield the lines of a text. Refuse an overlong one before the CSV reader makes cells of it."""
    for number, line in enumerate(io.StringIO(text, newline=""), 1):
        if len(line) > LONGEST_LINE:
            raise _too_wide(number)
        yield line


def _xlsx_tables(content: bytes, written: Written) -> dict[str, list[Row]]:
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
    trimmed = trim_workbook(content, LARGEST_UNPACKED, _check_size)
    with closing(load_workbook(trimmed, read_only=True, data_only=True, keep_links=False)) as book:
        return {sheet.title: _sheet_rows(sheet, written) for sheet in book.worksheets}


def _sheet_rows(sheet: Any, written: Written) -> list[Row]:
    """Return the rows of a worksheet, all as wide as the widest."""
    sheet.reset_dimensions()  # the size that a file states reaches to its last coloured cell, or is simply wrong
    found = sheet.iter_rows()
    shown = (row and [_displayed_value(cell, written) for cell in row] for row in islice(found, LAST_ROW))
    rows = _filled(enumerate(shown, 1), written.first_rows)
    is_cut = 0 < written.first_rows == len(rows)
    if not is_cut and next(found, None) is not None:
        raise ValueError("a row below the last one that a spreadsheet has")
    return _of_one_width(rows)


def _other_tables(content: bytes, written: Written) -> dict[str, list[Row]]:
    """Return the rows of each sheet of an ODS or XLS file. Calamine gives values, but not their formats."""
    sheets = read_values(content, LARGEST_UNPACKED, written.first_rows or MOST_ROWS, MOST_CELLS)
    for values in sheets.values():
        _check_size(len(values))
    tables = {}
    for name, values in sheets.items():
        shown = []
        for number, cells in values:
            shown.append((number, [_plain_value(restore_day(cell), written) for cell in cells]))
        tables[printable(name)] = _of_one_width(_filled(shown, written.first_rows))
    return tables


def _of_one_width(rows: Sequence[Row]) -> list[Row]:
    """Return the rows, all as wide as the widest."""
    width = max((_width(cells) for _number, cells in rows), default=0)
    _check_size(len(rows), len(rows) * width)
    return [(number, _fit(cells, width)) for number, cells in rows]


def _displayed_value(cell: Any, written: Written) -> Cell:
    """Return the value of a cell as the spreadsheet shows it."""
    value = cell.value
    decimal = written.decimal or "."
    if written.percents and type(value) in {int, float} and "%" in cell.number_format:
        return f"{value * 100:.12g}%".replace(".", decimal)
    if type(value) is int and re.fullmatch("0{2,}", cell.number_format):
        # 42 under the format 0000 is shown as 0042, and that is the member's code.
        return f"{value:0{len(cell.number_format)}}"
    return _plain_value(value, written)


def _plain_value(value: object, written: Written) -> Cell:
    """Return a value as a spreadsheet shows it without any format."""
    if type(value) is float and not value.is_integer():
        text = f"{value:.12g}"
        if re.fullmatch(r"-?\d+\.\d{3}", text):
            # With a fourth decimal, the mark in 1.125 cannot be taken for one between thousands.
            text += "0"
        return text.replace(".", written.decimal or ".")
    return _cell(value)


def _cell(value: object) -> Cell:
    """Return the value of a spreadsheet's cell as text, or as a day without its time."""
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
    text = str(value)
    if "_x" in text:
        text = unescape(text)
    return _clean(printable(text))


class _SeveralLines(str):
    """A cell that was typed on several lines. It reads as one line, as headings and names must."""

    __slots__ = ("lines",)

    lines: list[str]


def _clean(text: str) -> str:
    text = unicodedata.normalize("NFC", without_direction_signs(text))
    one_line = " ".join(text.split())
    if "\n" not in text and "\r" not in text:
        return one_line
    cell = _SeveralLines(one_line)
    cell.lines = [" ".join(line.split()) for line in text.strip().splitlines()]
    return cell


def with_line_breaks(cell: Cell) -> str:
    """Return the text of a cell on the lines on which it was typed, as an address needs it."""
    if isinstance(cell, _SeveralLines):
        return "\n".join(cell.lines)
    return str(cell)


def find_left_out(rows: Sequence[Row]) -> tuple[LeftOut, ...]:
    """Return the rows that are sums, or the headings of groups."""
    texts = {number: [str(cell) for cell in cells if cell != ""] for number, cells in rows}
    known = {text.casefold() for row in texts.values() for text in row}
    figure_columns = _columns_of_figures([cells for number, cells in rows if len(texts[number]) != 1])
    # In a list that is all capitals, or has one column, a lone name is a row like the others.
    may_have_groups = any(len(row) > 1 and not row[0].isupper() for row in texts.values())
    left_out = []
    for number, cells in rows:
        row = texts[number]
        if _is_sum(row, known):
            left_out.append(LeftOut(number, row[0], _("it is a total")))
        elif may_have_groups and len(row) == 1:
            is_out_of_place = any(cells[place] != "" for place in figure_columns)
            if _is_loud(row[0]) or is_out_of_place:
                left_out.append(LeftOut(number, row[0], _("it is a heading between the rows")))
    return tuple(sorted(left_out))


def _columns_of_figures(rows: Sequence[Sequence[Cell]]) -> set[int]:
    """Return the columns with nothing but figures, such as running numbers. A name alone there heads a group."""
    filled = [[str(cell) for cell in column if cell != ""] for column in zip(*rows, strict=False)]
    return {at for at, cells in enumerate(filled) if len(cells) > 1 and all(map(_FIGURE.fullmatch, cells))}


def _is_sum(cells: Sequence[str], known: Container[str]) -> bool:
    """Return whether a row is a word for a sum with only figures beside it. A firm of that name has an address.

    "Total Hospitals" is one where the table says Hospitals elsewhere (``known``: what its cells say).
    """
    words = [cell for cell in cells if not _FIGURE.fullmatch(cell)]
    if len(words) != 1:
        return False
    name = words[0].casefold()
    first, _blank, rest = name.partition(" ")
    return " ".join(re.findall(r"[^\W\d_]+", fold(name))) in SUMS or (fold(first) in SUMS and rest in known)


def _is_loud(text: str) -> bool:
    """Return whether a text looks like a heading: it ends with a colon, or is in capitals."""
    return text.endswith(":") or (text.isupper() and len(text) > SHORT)
