"""Tables for spreadsheets: CSV and XLSX. No cell is ever a formula, whatever a member is called."""

import codecs
import csv
import io
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from decimal import Decimal
from itertools import chain, islice
from typing import IO, Any

lazy import xlsxwriter

from govern.kernel.messages import gettext as _
from govern.kernel.writing import number_pattern

Cell = str | int | date | Decimal
"""A ``datetime`` is shown as the clock of its own zone says it."""
FORMULA = ("=", "+", "-", "@", "\t", "\r")
"""What a spreadsheet takes for the beginning of a formula in a CSV file."""
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
WIDEST = 40
MOST_DECIMALS = 3
"""Of a currency."""
NAME_LENGTH = 31
"""Longest name of a sheet."""
MOST_ROWS = 1_048_575
"""Of a sheet, below its head."""
LONGEST_TEXT = 32_767
"""Of a cell."""


def csv_file(head: Sequence[str], rows: Iterable[Sequence[Cell]]) -> bytes:
    out = io.BytesIO()
    write_csv(out, head, rows)
    return out.getvalue()


def write_csv(out: IO[bytes], head: Sequence[str], rows: Iterable[Sequence[Cell]]) -> None:
    """UTF-8 with a mark that spreadsheets look for; ISO days, plain numbers, text behind an apostrophe where needed."""
    writer = csv.writer(codecs.getwriter("utf-8-sig")(out))
    writer.writerow(map(str, head))
    writer.writerows([_plain(cell) for cell in row] for row in rows)


def _plain(cell: Cell) -> str:
    if isinstance(cell, str):
        said = str(cell)  # of a message: the reader's words
        return "'" + said if said.startswith(FORMULA) else said
    return f"{cell:%Y-%m-%d %H:%M}" if isinstance(cell, datetime) else str(cell)


def xlsx_file(title: str, head: Sequence[str], rows: Iterable[Sequence[Cell]]) -> bytes:
    out = io.BytesIO()
    write_xlsx(out, title, head, rows)
    return out.getvalue()


def write_xlsx(
    out: IO[bytes], title: str, head: Sequence[str], rows: Iterable[Sequence[Cell]], *, scratch: str = ""
) -> None:
    """Write a workbook with days as days and amounts as numbers. Rows that a sheet cannot hold go on in the next.

    With a folder as ``scratch``, the rows wait there and not in memory.
    """
    options: dict[str, Any] = {"strings_to_formulas": False, "strings_to_urls": False, "strings_to_numbers": False}
    if scratch:
        options |= {"constant_memory": True, "tmpdir": scratch, "use_zip64": True}
    else:
        options |= {"in_memory": True}
    remaining = iter(rows)
    with xlsxwriter.Workbook(out, options) as book:
        _add_sheet(book, title[:NAME_LENGTH], head, islice(remaining, MOST_ROWS))
        for number, first_row in enumerate(remaining, 2):
            _add_sheet(book, f"({number})", head, chain([first_row], islice(remaining, MOST_ROWS - 1)))


def _add_sheet(book: Any, title: str, head: Sequence[str], rows: Iterable[Sequence[Cell]]) -> None:
    sheet = book.add_worksheet(title)
    bold = book.add_format({"bold": True})
    day, moment = (book.add_format({"num_format": how}) for how in ("yyyy-mm-dd", "yyyy-mm-dd hh:mm"))
    amounts = [book.add_format({"num_format": number_pattern(places)}) for places in range(MOST_DECIMALS + 1)]
    sheet.write_row(0, 0, [str(name) for name in head], bold)
    sheet.freeze_panes(1, 0)
    widths = [len(str(name)) for name in head]
    for number, row in enumerate(rows, 1):
        for column, cell in enumerate(row):
            widths[column] = max(widths[column], len(str(cell)))
            if isinstance(cell, datetime):
                sheet.write_datetime(number, column, cell.replace(tzinfo=None), moment)
            elif isinstance(cell, date):
                sheet.write_datetime(number, column, cell, day)
            elif isinstance(cell, str):
                sheet.write_string(number, column, _fitted(str(cell)))
            elif isinstance(cell, Decimal):
                sheet.write_number(number, column, cell, amounts[-int(cell.as_tuple().exponent)])
            else:
                sheet.write_number(number, column, cell)
    for column, width in enumerate(widths):
        sheet.set_column(column, column, min(width, WIDEST) + 2)


def _fitted(text: str) -> str:
    """Return a text as a cell can hold it."""
    if len(text) > LONGEST_TEXT:
        note = str(_("[Cut off here. The CSV file contains the full text.]"))
        return text[: LONGEST_TEXT - len(note)] + note
    if text.startswith("<r>") and text.endswith("</r>"):
        # XlsxWriter would take it for markup of its own, and copy it into the file unescaped.
        return _fitted(f"{text} ")
    return text
