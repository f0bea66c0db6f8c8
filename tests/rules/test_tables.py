"""Files that are broken, or made to do harm, are refused in a sentence and at once."""

import io
import os
import zipfile
from datetime import date

import pytest
from openpyxl import Workbook

from govern.kernel.errors import InputError
from govern.tables.days import read_day, rough_day
from govern.tables.sheet import LARGEST_UNPACKED
from govern.tables.sheet import read_sheet as read_any
from tests.support.books import ods, ods_row, xls

KNOWN = {"name", "type", "beds", "code", "member since", "no.", "organisation"}
SHEET, BOOK = "xl/worksheets/sheet1.xml", "xl/workbook.xml"


def understood(cells):
    return sum(cell.casefold() in KNOWN for cell in cells)


def read_sheet(content):
    return read_any(content, understood)


def spreadsheet(change=lambda _name, part: part):
    """A spreadsheet of one member, each of its parts changed by ``change``."""
    book, plain, out = Workbook(), io.BytesIO(), io.BytesIO()
    book.active.append(["code", "name"])
    book.active.append(["M01", "Sorriso Dental Centre"])
    book.save(plain)
    with zipfile.ZipFile(plain) as source, zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as target:
        for name in source.namelist():
            target.writestr(name, change(name, source.read(name)))
    return out.getvalue()


def test_a_sound_spreadsheet_is_read():
    sheet = read_sheet(spreadsheet())
    assert (sheet.headers, sheet.rows) == (("code", "name"), ((2, ("M01", "Sorriso Dental Centre")),))


def test_a_name_holds_no_control_character():
    # In a file of a few bytes, a control character would show that it is no text.
    typed = "name\nGrand\x07 Promenade\x0bHotel" + "\n" * 100
    for content in (typed.encode(), typed.encode("utf-16"), typed.replace(" ", "\x0c").encode()):
        found = read_sheet(content)
        assert (found.headers, found.rows) == (("name",), ((2, ("Grand Promenade Hotel",)),))
    written = b"Grand_x0007_ Promenade_x000B_Hotel"
    book = spreadsheet(lambda _name, part: part.replace(b"Sorriso Dental Centre", written))
    assert read_sheet(book).rows == ((2, ("M01", "Grand Promenade Hotel")),)


@pytest.mark.parametrize("part", [SHEET, BOOK])
def test_a_spreadsheet_with_half_a_part_is_refused(part):
    with pytest.raises(InputError, match="cannot be read as an XLSX"):
        read_sheet(spreadsheet(lambda name, text: text[: len(text) // 2] if name == part else text))


@pytest.mark.slow
def test_a_small_file_that_unpacks_to_a_huge_one_is_refused_before_it_is_read():
    row = b"<row>" + b" " * LARGEST_UNPACKED + b"</row></sheetData>"
    bomb = spreadsheet(lambda name, text: text.replace(b"</sheetData>", row) if name == SHEET else text)
    assert len(bomb) < 100_000
    with pytest.raises(InputError, match="too large when unpacked"):
        read_sheet(bomb)


@pytest.mark.parametrize("mark", [";", ",", "\t"])
def test_a_title_above_the_headings_is_no_heading(mark):
    rows = [
        "Members as of 1 December 2026",
        "",
        mark.join(("No.", "Organisation", "Type")),
        mark.join(("1", "Spa", "Hotel")),
    ]
    found = read_sheet(("\n".join(rows) + "\n").encode())
    assert (found.headers, found.rows) == (("No.", "Organisation", "Type"), ((4, ("1", "Spa", "Hotel")),))
    assert read_sheet(b"name\nSpa\nClinic\n").headers == ("name",)


def book(**sheets):
    made, out = Workbook(), io.BytesIO()
    made.remove(made.active)
    for title, rows in sheets.items():
        sheet = made.create_sheet(title)
        for row in rows:
            sheet.append(row)
    return made, out


def test_the_row_whose_headings_are_understood_best_is_the_heading():
    """Group headings in merged cells stand above: "Organisation" covers three columns and names none."""
    rows = ["Organisation,,Size", "No.,Name,Beds", "1,Lakeside Clinic,40", "2,Hotel Aurora,90"]
    found = read_sheet("\n".join(rows).encode())
    assert (found.headers, [row for row, _cells in found.rows]) == (("No.", "Name", "Beds"), [3, 4])


def test_the_sheet_that_holds_the_table_is_read():
    made, out = book(
        Notes=[["Please keep the columns"], ["Ana", "Rui"]], List=[["Name", "Beds"], ["Lakeside Clinic", 40]]
    )
    made.save(out)
    assert read_sheet(out.getvalue()).rows == ((2, ("Lakeside Clinic", "40")),)


def test_a_code_is_read_as_the_sheet_shows_it():
    made, out = book(List=[["Code", "Name"], [42, "Lakeside Clinic"], [7, "Hotel Aurora"]])
    for row in (2, 3):
        made["List"].cell(row, 1).number_format = "0000"
    made.save(out)
    assert [cells[0] for _row, cells in read_sheet(out.getvalue()).rows] == ["0042", "0007"]


@pytest.mark.parametrize("word", ["Total", "TOTAL:", "Summe", "Gesamt", "Somme", "Sub-total", "Total général"])
def test_a_sum_is_no_row_and_is_told(word):
    found = read_sheet(f"Name,Beds,Member since\nLakeside Clinic,40,2019\n{word},1 240.50,\n".encode())
    assert [cells[0] for _row, cells in found.rows] == ["Lakeside Clinic"]
    assert [(each.row, each.text, each.why) for each in found.left_out] == [(3, word, "it is a total")]


def test_the_sum_of_a_group_is_no_row():
    text = "Name,Type,Beds\nLakeside Clinic,Clinics,40\nTotal Clinics,,40\nTotal Care,,12\n"
    assert [cells[0] for _row, cells in read_sheet(text.encode()).rows] == ["Lakeside Clinic", "Total Care"]


@pytest.mark.parametrize("text", ["since 2018", "Mitglied seit 01.2018", "desde 2018"])
def test_a_year_of_joining_is_read_behind_its_word(text):
    assert rough_day(text) == date(2018, 1, 1)
    assert read_day(f"since {date(2018, 5, 31):%d.%m.%Y}") == date(2018, 5, 31)


def test_a_firm_called_total_is_a_row():
    assert len(read_sheet(b"Name,Type,Beds\nTotal,Energy,40\nLakeside Clinic,Clinic,40\n").rows) == 2


def test_headings_between_the_rows_are_no_rows():
    text = "Name,Type,Beds\nHOSPITALS,,\nLakeside Clinic,Clinic,40\nHotels:,,\nHotel Aurora,Hotel,90\nSpa Vita,,\n"
    found = read_sheet(text.encode())
    assert [cells[0] for _row, cells in found.rows] == ["Lakeside Clinic", "Hotel Aurora", "Spa Vita"]
    assert [each.text for each in found.left_out] == ["HOSPITALS", "Hotels:"]


def test_a_name_alone_among_running_numbers_heads_a_group():
    text = "No.,Name,Type\nKrankenhäuser,,\n1,Lake Clinic,Clinic\n2,Clinic North,Clinic\nHotels,,\n1,Spa Vita,Hotel\n"
    found = read_sheet(text.encode())
    assert [cells[1] for _row, cells in found.rows] == ["Lake Clinic", "Clinic North", "Spa Vita"]
    assert [each.text for each in found.left_out] == ["Krankenhäuser", "Hotels"]


def test_a_list_in_capitals_or_of_one_column_keeps_its_names():
    assert len(read_sheet(b"Name,Beds\nLAKESIDE CLINIC,\nHOTEL AURORA,90\n").rows) == 2
    assert len(read_sheet(b"Name\nLAKESIDE CLINIC\nHotel Aurora\n").rows) == 2


def test_a_table_without_headings_names_its_columns_by_number():
    found = read_sheet(b"2026-09-18;Lakeside Clinic;250,00\n2026-09-19;Hotel Aurora;90,00\n")
    assert (found.headers, len(found.rows)) == (("column 1", "column 2", "column 3"), 2)
    assert read_sheet(b"Name,,Beds\nLakeside Clinic,x,40\n").headers == ("Name", "column 2", "Beds")


def test_headings_repeated_on_every_page_are_no_rows():
    assert len(read_sheet(b"Name,Beds\nLakeside Clinic,40\nName,Beds\nHotel Aurora,90\n").rows) == 2


def test_a_quote_that_never_ends_is_named_before_it_swallows_rows():
    with pytest.raises(InputError, match="Check the quotation marks"):
        read_sheet(b'Name,Beds\n"Lakeside Clinic,40\nHotel Aurora,90\n')


def with_rows(rows, corner=b"B2"):
    """The spreadsheet of one member with ``rows`` below, saying that it reaches to ``corner``."""

    def change(name, text):
        more = text.replace(b"</sheetData>", rows + b"</sheetData>").replace(b'"A1:B2"', b'"A1:%b"' % corner)
        return more if name == SHEET else text

    return spreadsheet(change)


@pytest.mark.parametrize(
    "rows",
    [
        b'<row r="1048576"><c r="XFD1048576" s="0"/></row>',
        b"".join(b'<row r="%d"><c r="XFD%d" s="0"></c></row>' % (at, at) for at in range(3, 60_000)),
        b"".join(b'<row r="%d"><c r="A%d" t="str"><f>""</f><v/></c></row>' % (at, at) for at in range(3, 60_000)),
    ],
    ids=["far corner", "coloured column", "formulas without a result"],
)
def test_empty_cells_are_no_rows_and_no_columns(rows):
    assert read_sheet(with_rows(rows, b"XFD1048576")) == read_sheet(spreadsheet())


def test_rows_keep_their_numbers_and_cells_their_columns_whatever_size_the_file_states():
    placed = b'<row r="70000"><c r="A70000" s="0"/><c r="B70000"><v>7</v></c></row>'
    following = b'<row r="70000"><c r="A70000" s="0"/><c><v>7</v></c></row>'
    for book in (with_rows(placed), with_rows(following)):
        assert read_sheet(book).rows[-1] == (70_000, ("", "7"))


def test_empty_lines_and_columns_of_a_text_are_none_either():
    found = read_sheet(b"code;name" + b";" * 16_000 + b"\n" + b";\n" * 60_000 + b"M01;Sorriso\n")
    assert (found.headers, found.rows) == (("code", "name"), ((60_002, ("M01", "Sorriso")),))


@pytest.mark.parametrize(
    ("make", "told"),
    [
        (lambda: with_rows(b'<row r="3"><c r="XFD3"><v>1</v></c></row>'), "Row 3 has more than 1000 columns"),
        (lambda: with_rows(b"<row>" + b"<c/>" * 400_000 + b"</row>"), "too large when unpacked"),
        (lambda: with_rows(b'<row r="99999999999"><c r="A3"><v>1</v></c></row>'), "cannot be read as an XLSX"),
        (lambda: b"code;name" + b";" * 900 + b"\n" + b"M01\n" * 5000, "more than 3,000,000 cells"),
        (lambda: b"code;name\n" + b"a;" * 600_000, "Row 2 has more than 1000 columns"),
    ],
)
def test_a_table_that_would_fill_the_memory_is_refused(make, told):
    with pytest.raises(InputError, match=told):
        read_sheet(make())


def test_ods_and_xls_are_read_as_a_text_is():
    rows = [(), ("", "Name", "Beds"), ("", "Clínica São João", 40), (), ("", "Hotel Aurora", 1.5)]
    text = read_sheet("\n,Name,Beds\n,Clínica São João,40\n\n,Hotel Aurora,1.5\n".encode())
    assert read_sheet(ods(*map(ods_row, rows))) == read_sheet(xls(rows)) == text
    day = date(2026, 9, 18)
    assert read_sheet(ods(ods_row(["Name", "Joined"]), ods_row(["Aurora", day]))).rows == ((2, ("Aurora", day)),)


def test_a_damaged_ods_or_xls_file_is_refused():
    for content in (ods(ods_row(["Name"]))[:150], xls([["Name"]])[:700]):
        with pytest.raises(InputError, match="cannot be read as an ODS or XLS"):
            read_sheet(content)


@pytest.mark.parametrize(
    ("make", "told"),
    [
        (lambda: b"code;name\n" + b"M01;Caf\xe9\n" * 800_000, "more than 50,000 rows"),
        (lambda: with_rows(b"<row><c><v>1</v></c><c><v>2</v></c></row>" * 400_000), "more than 50,000 rows"),
        (lambda: with_rows((b'<row r="3">' + b'<c r="A3"><v>1</v></c>' * 40 + b"</row>") * 40_000), "too large"),
        (lambda: ods(ods_row(["M01", 1], repeated=400_000)), "more than 50,000 rows"),
        (lambda: ods(ods_row([1] * 900, repeated=1_000_000)), "too many cells"),
        (lambda: xls([[1]] * 60_000), "more than 50,000 rows"),
    ],
    ids=["csv", "xlsx", "xlsx cells", "ods", "ods cells", "xls"],
)
def test_a_limit_is_enforced_when_it_is_reached(make, told):
    content = make()
    # The first four are the processor time of this process and of its children.
    begun = sum(os.times()[:4])
    with pytest.raises(InputError, match=told):
        read_sheet(content)
    assert sum(os.times()[:4]) - begun < 2


@pytest.mark.parametrize(
    ("written", "day"), [("1st May 2019", 1), ("22ND MAY 2019", 22), ("May 3rd, 2019", 3), ("14th May 19", 14)]
)
def test_a_day_may_be_an_english_ordinal(written: str, day: int) -> None:
    assert read_day(written) == date(2019, 5, day)


@pytest.mark.parametrize(
    "written",
    [
        "2016-12-24 - 2019-04-30",
        "24.12.16 \u2013 30.04.19",
        "24 de mayo de 2016 al 30 de abril de 2019",
        "May 24, 2016 to 2019",
        "2016-12-24 ~ 2019-04-30",
        "2016-12-24, 2019-04-30",
        "24.12.2016 30.04.2019",
        "24.12.16 30.04.19",
        "24/12/16 10/04/19",
        "24 May 2016 30 April 2019",
        "May 24, 2016 April 30, 2019",
    ],
)
def test_a_period_is_not_read_as_its_first_day(written):
    with pytest.raises(InputError, match="is a date range"):
        read_day(written)


@pytest.mark.parametrize(
    "time", ["10.11.12", "- 20:15", "at 10:30", "10:30:00 -0300", "10.11.12.123456", "10:30:00 12345", "103000", "2015"]
)
def test_the_time_after_a_day_makes_no_period(time):
    assert read_day(f"24.12.2016 {time}") == date(2016, 12, 24)
