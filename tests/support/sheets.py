"""Read a table that Govern sends, as a spreadsheet would."""

import csv
import io
from datetime import datetime, time
from decimal import Decimal

import openpyxl


def read_csv(content):
    return list(csv.reader(io.StringIO(content.decode("utf-8-sig"), newline="")))


def read_xlsx(content):
    """The cells as a CSV file would write them; amounts with the decimals that their format shows."""
    sheet = openpyxl.load_workbook(io.BytesIO(content)).active
    return [[_shown(cell) for cell in row] for row in sheet.iter_rows()]


def _shown(cell):
    assert cell.data_type != "f", f"{cell.value} is a formula"
    if cell.value is None:
        return ""
    if isinstance(cell.value, datetime):
        is_day = cell.value.time() == time() and "h" not in cell.number_format
        return f"{cell.value:%Y-%m-%d}" if is_day else f"{cell.value:%Y-%m-%d %H:%M}"
    if cell.data_type == "n":
        places = len(cell.number_format.partition(".")[2])
        return f"{Decimal(str(cell.value)):.{places}f}"
    return cell.value


def read_sheet(client, address, workbook=None):
    """The rows of a table by heading. The CSV file and the workbook must say the same."""
    plain = client.get(address)
    book = client.get(workbook or f"{address}{'&' if '?' in address else '?'}file=xlsx")
    assert (plain.status_code, book.status_code) == (200, 200)
    head, *rows = read_xlsx(book.data)
    # An apostrophe keeps a spreadsheet from taking a text of a CSV file for a formula.
    assert [[cell.removeprefix("'") for cell in row] for row in read_csv(plain.data)] == [head, *rows]
    return [dict(zip(head, row, strict=True)) for row in rows]


def columns(rows, *headings):
    return [tuple(row[heading] for heading in headings) for row in rows]
