"""Files as banks hand them out: Excel tables, and a ZIP with a file for each day."""

import io
from datetime import date
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from openpyxl import Workbook

from govern.bankfiles import archive
from govern.bankfiles.reading import read_bank_file
from govern.kernel.errors import InputError
from govern.tables import sheet
from tests.support.camt import balance, entry, statement


def packed(**files):
    out = io.BytesIO()
    with ZipFile(out, "w", ZIP_DEFLATED) as made:
        for name, content in files.items():
            made.writestr(name.replace("_", "."), content)
    return out.getvalue()


def day(number, opening, closing):
    found = statement(balance("OPBD", opening), entry("10.00"), balance("CLBD", closing))
    return found.replace(b"2027-03-01", f"2027-03-0{number}".encode())


def test_all_statements_of_a_zip_are_read_oldest_first():
    found = read_bank_file(packed(b_xml=day(1, "1.00", "11.00"), a_xml=day(2, "11.00", "21.00"), a_pdf=b"%PDF"))
    assert found.format == "camt.053.001.08"
    assert [(s.opening_minor, s.closing_minor, s.chain_ok) for s in found.statements] == [
        (100, 1100, True),
        (1100, 2100, True),
    ]


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (packed(a_pdf=b"%PDF"), "does not contain any bank files"),
        (packed(a_xml=day(1, "1.00", "11.00"), b_xml=b"<D/>"), "b.xml: line 1, element D: this is not a camt"),
        (packed(a_txt=b" " * (32 * 1024 * 1024 + 1)), "more than 1000 files or 32 MB"),
        (packed(a_zip=packed(a_xml=b"<D/>")), "a.zip: The file cannot be read as an XLSX"),
        (packed(a_xml=day(1, "1.00", "11.00"))[:-30], "not a readable XLSX|is damaged"),
    ],
)
def test_a_zip_that_cannot_be_trusted_is_refused_whole(content, reason):
    with pytest.raises(InputError, match=reason):
        read_bank_file(content)


def test_too_many_files_are_refused(monkeypatch):
    monkeypatch.setattr(archive, "MOST_FILES", 1)
    with pytest.raises(InputError, match="more than 1 files"):
        read_bank_file(packed(a_xml=b"", b_xml=b""))


def book(*rows):
    made, out = Workbook(), io.BytesIO()
    made.active.append(["Read me"])
    movements = made.create_sheet("Movements")
    for row in rows:
        movements.append(row)
    made.save(out)
    return out.getvalue()


ROWS = (
    ["Account", "DE89370400440532013000"],
    [],
    ["Date", "Details", "Amount", "Balance", "Currency"],
    [date(2027, 3, 4), "Dues M05", 1234.5, 1334.5, "EUR"],
    [date(2027, 3, 5), "Rent", -800, 534.5, "EUR"],
)


@pytest.mark.parametrize("given", [{}, {"decimal": ",", "delimiter": ",", "amount": "Amount", "date": "Date"}])
def test_the_sheet_with_the_movements_is_read(given):
    (found,) = read_bank_file(book(*ROWS), given).statements
    assert [(e.date.isoformat(), e.amount_minor) for e in found.entries] == [
        ("2027-03-04", 123450),
        ("2027-03-05", -80000),
    ]
    assert (found.account, found.opening_minor, found.chain_ok) == ("DE89370400440532013000", 10000, True)


def test_a_workbook_is_refused_with_its_row_and_above_its_size(monkeypatch):
    with pytest.raises(InputError, match="line 4, column 'Amount': 'soon' is not an amount"):
        read_bank_file(book(*ROWS[:3], [date(2027, 3, 4), "Dues", "soon", 1, "EUR"]))
    monkeypatch.setattr(sheet, "MOST_ROWS", 3)
    with pytest.raises(InputError, match="more than 3 rows"):
        read_bank_file(book(*ROWS))
    monkeypatch.setattr(sheet, "LARGEST_UNPACKED", 100)
    with pytest.raises(InputError, match="too large when unpacked"):
        read_bank_file(book(*ROWS))


def test_too_many_transactions_are_refused_before_one_is_read():
    """Also where each file alone would do."""
    half = b":20:1\n:25:X\n" + b":61:nothing that could be read\n" * 60_000
    for content in (half * 2, archive.pack([("a.sta", half), ("b.sta", half)]), b":20:1\n" + b"\n" * 2_000_000):
        with pytest.raises(InputError, match="too many transactions"):
            read_bank_file(content)
