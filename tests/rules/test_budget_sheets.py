"""A treasurer's sheet: its total is the sheet's own, or it is refused with the row."""

import io
import random
import re
import time
import zipfile

import pytest
from openpyxl import Workbook

from govern.budgets.rules.sheets import MOST_ROWS, Setting, as_text, find_rows, read_budget
from govern.kernel.errors import InputError

SETTING = Setting(2027, "EUR", {"tourism": {"Department of Tourism", "tourism"}, "health": {"Department of Health"}})


def read(sheet, **chosen):
    """``sheet``: a file, or rows with | between their cells and / between them."""
    content = sheet if isinstance(sheet, bytes) else sheet.replace(" / ", "\n").replace("|", "\t").encode()
    return read_budget(find_rows(content, SETTING), SETTING, chosen)


def book(rows, percent=()):
    made, out = Workbook(), io.BytesIO()
    for row in rows:
        made.active.append(row)
    for cell in percent:
        made.active[cell].number_format = "0%"
    made.save(out)
    return out.getvalue()


def named_rows(reading):
    return [int(found[1]) for fault in reading.faults if (found := re.match(r"Row (\d+)", str(fault)))]


GROUPS = (
    "Code|Title|Kind of cost|Own share|Department of Health|Department of Tourism / 1|Promotion||30,000||30,000 / "
    "1.1|Fairs|promotion|12,000||12,000 / 1.2|Campaign|promotion|18,000||18,000 / 2|Administration||40,000|| / "
    "2.1|Office|administration|38,000|| / 2.2|Audit|administration|2,000|| / |Total||70,000||30,000"
)


@pytest.mark.parametrize(
    ("sheet", "euros", "stated", "left_out"),
    [
        (GROUPS, [24000, 36000, 38000, 2000], 100000, [2, 5, 8]),
        ("Code|Title|Amount / A|Fairs|10 / B|Print|7 / S1|Subtotal promotion|17 / C|Office|4", [10, 7, 4], None, [4]),
        (
            "Item|2026|2027 / INCOME / Dues|1|65 / Total|1|65 / EXPENDITURE / Fairs|1|65 / Total|1|65",
            [65],
            65,
            [2, 3, 4, 5, 7],
        ),
        (
            "Rubrica|Valor / Feiras|1.200,00 € / Sede|- € / Total das despesas|1.200,00 € / Receitas / Quotas|900",
            [1200],
            1200,
            [3, 4, 5, 6],
        ),
        ("Title|Amount / Dues|90 / Total income|90 / Income tax|5 / General expenses|8", [5, 8], None, [2, 3]),
        ("Promotion|30 / Fairs|12 / Campaign|18 / Staff|4 / Office|4 / Total|34", [12, 18, 4], 34, [1, 4, 6]),
        ("Title|Amount / Office|30 / Fairs|12 / Campaign|18 / |60", [30, 12, 18], 60, [5]),
        ("Concepto|Cantidad / Cuotas|+ 50,00 € / Seguro|- 20,00 € / Banco|-5,00 € / Balance|25", [20, 5], None, [2, 5]),
        ("Use|Cost|Notes / Servers|40|old ones / Total budget|40| / In pounds|35|", [40], 40, [3, 4]),
        (
            "Achats|Quantité|Coût unitaire|Coût total / Papier||| / Salle|11|40|440 / Total|11|40|440",
            [440],
            440,
            [2, 4],
        ),
        ("Feiras|20 / Item|Qtd|Preço unitário|Preço / Stand|4|10|40 / ||Total|40", [40], 40, [1, 4]),
        ("Kind|Line items|2027 Budget|a|b|c|d|e|f|0 / Promotion|Fairs|-12 / Staff|Wages|-9", [12, 9], None, []),
    ],
)
def test_groups_sums_and_income_are_no_lines(sheet, euros, stated, left_out):
    found = read(sheet)
    assert found.faults == []
    assert [sum(line.shares.values()) for line in found.lines] == [each * 100 for each in euros]
    assert (found.stated, [each.row for each in found.left_out]) == (stated and stated * 100, left_out)


@pytest.mark.parametrize(
    ("sheet", "row"),
    [
        (GROUPS.replace("|2,000|", "|2,500|"), 5),
        ("Title|Own share|tourism / Fairs|10|5 / Total|5|10", 3),
        ("Title|Amount / A|1 / B|5 / Subtotal|6 / C|2 / D|9 / Total|11", 7),
        ("Title|Amount / Office|30 / Fairs|12 / Campaign|18", 2),
        ("Title|Amount / Dues|+50 / Bank|-20 / Post|-5 / Balance|26", 5),
        ("Title|Amount / Fairs|10 / Office|TBD", 3),
        ("Title|Amount / Fairs|10 / Office|4 / Refund|-3", 4),
        ("Title|Amount / Fairs|10.50 / Office|1.500", 3),
        ("Title|Amount|tourism / Fairs|10|12", 2),
        ("Title|Total|Own share|tourism / Fairs|100|50%|40%", 2),
        ("Title|Own share|tourism / Fairs|50%|50%", 2),
        ("Title|Own share|tourism / Fairs|5|6 / Title|tourism|Own share / Print|1|2", 3),
    ],
)
def test_what_does_not_add_up_is_refused_with_its_row(sheet, row):
    found = read(sheet)
    assert (named_rows(found)[0], found.lines) == (row, ())


def test_shares_are_per_cent_of_the_total_or_the_rest_of_it():
    rows = [("Code", "Title", "Total", "Own share", "Department of Tourism"), ("A1", "Fairs", 24000, 0.5, 0.5)]
    found = read(book([*rows, ("A2", "Office", 38000, 1, 0)], ["D2", "E2", "D3", "E3"]))
    assert [line.shares for line in found.lines] == [{"own": 12_000_00, "tourism": 12_000_00}, {"own": 38_000_00}]
    assert read("Title|Amount|tourism / Fairs|24|10").lines[0].shares == {"own": 14_00, "tourism": 10_00}
    assert read("Title|Amount|Tourism % / Fairs|0.03|50").lines[0].shares == {"own": 2, "tourism": 1}


def test_results_of_formulas_are_rounded_so_that_the_total_stays():
    found = read(book([("Title", "Amount"), *((name, 40000 / 3) for name in "XYZ"), ("Total", 40000)]))
    assert [line.shares["own"] for line in found.lines] == [13_333_33, 13_333_34, 13_333_33]
    assert read("Title|Amount / Fairs|13,333.333").total == 13_333_33


def test_a_column_of_figures_that_nobody_knows_is_asked_for():
    sheet = "Title|Amount|City of Aurel|Notes / Fairs|24|10|two of them"
    assert [column.role for column in read(sheet).columns] == ["title", "total", "", "skip"]
    assert read(sheet).lines == ()
    assert read(sheet, **{"column-2-city-of-aurel": "city"}).lines[0].shares == {"own": 14_00, "city": 10_00}


def drawn(rng):
    """A sheet in one of the usual layouts as rows of (code, title, own, tourism) in cents, and its lines."""
    style, rows, lines = rng.choice(["flat", "coded", "below", "above", "bare"]), [], []
    for group in range(1, rng.randint(2, 4)):
        part = [
            (
                f"{group}.{at}" if style == "coded" else "",
                f"Work {group}{at}x",
                rng.randint(1, 40) * rng.choice([7, 50_000]),
                rng.choice([0, 100_000]),
            )
            for at in range(1, rng.randint(3, 6))
        ]
        sums = [sum(line[at] for line in part) for at in (2, 3)]
        head = [(str(group) if style == "coded" else "", f"Area {group}x", *sums)]
        layouts = {"flat": part, "below": [*part, ("", "Subtotal", *sums)], "bare": [*part, ("", "", *sums)]}
        rows += layouts.get(style, [*head, *part])
        lines += part
    income = [("", "Income", None, None), ("", "Dues", 9_999_900, None), ("", "Expenditure", None, None)]
    return [
        *income * rng.randint(0, 1),
        *rows,
        ("", "Total", *(sum(line[at] for line in lines) for at in (2, 3))),
    ], lines


def written(rng, rows):
    signs = str.maketrans(*rng.choice([("", ""), (",.", ".,"), (",.", " ,")]))
    cells = [
        (
            *row[:2],
            *("" if cents is None else f"{cents / 100:,.2f}".translate(signs) if cents else "-" for cents in row[2:]),
        )
        for row in rows
    ]
    between = rng.choice("\t;")
    return "\n".join(map(between.join, [("Code", "Title", "Own share", "Department of Tourism"), *cells])).encode()


def test_the_total_is_the_sheets_own_or_a_row_is_named():
    taken = 0
    for seed in range(300):
        rng = random.Random(seed)  # noqa: S311 - seeded
        rows, lines = drawn(rng)
        if is_spoiled := seed % 2:
            at = rng.choice([at for at, row in enumerate(rows) if row[2] and row[1] != "Dues"])
            rows[at] = (*rows[at][:2], rows[at][2] + rng.choice([1, 50_000]), rows[at][3])
        content = written(rng, rows)
        found = read(content)
        if found.faults:
            assert named_rows(found), seed
            assert found.lines == (), seed
        else:
            assert found.total == found.stated == sum(rows[-1][2:]), seed
            assert is_spoiled or len(found.lines) == len(lines), seed
            assert len(found.lines) + len(found.left_out) == len(rows), seed
            assert read(as_text(find_rows(content, SETTING)).encode()) == found, seed
            taken += not is_spoiled
    assert taken >= 145


def test_a_damaged_file_is_read_or_refused_at_once():
    whole = book([row.split("|") for row in GROUPS.split(" / ")])
    with zipfile.ZipFile(io.BytesIO(whole)) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}

    def damaged(rng, content):
        at = rng.randrange(len(content))
        return (
            content[:at]
            + rng.choice([b"", rng.randbytes(3), b"9" * 5000, b'"', b"%"])
            + content[at + rng.randint(0, 9) :]
        )

    begun, refused = time.process_time(), 0
    for seed in range(150):
        rng, out = random.Random(seed), io.BytesIO()  # noqa: S311 - seeded
        spoiled = rng.choice(["xl/worksheets/sheet1.xml", "xl/styles.xml", "xl/workbook.xml"])
        with zipfile.ZipFile(out, "w") as archive:
            for name, content in parts.items():
                archive.writestr(name, damaged(rng, content) if name == spoiled else content)
        text = GROUPS.replace(" / ", "\n").replace("|", "\t").encode()
        try:
            found = read([out.getvalue(), damaged(rng, whole), damaged(rng, text)][seed % 3])
        except InputError:
            refused += 1
        else:
            assert found.faults or found.stated in {None, found.total}, seed
    assert refused > 30
    assert time.process_time() - begun < 20


def test_a_sheet_beyond_the_limits_is_refused():
    for sheet in (" / ".join(["Fairs|1"] * (MOST_ROWS + 1)), "Fairs" + "|1" * 30):
        with pytest.raises(InputError, match="300 rows and 30 columns"):
            read(sheet)
