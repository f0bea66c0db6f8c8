"""A treasurer's sheet: its total is the sheet's own, or the treasurer is asked."""

import io
import random
import re
import time
import zipfile
from collections import Counter

import pytest
from flask import Flask
from flask_babel import Babel
from openpyxl import Workbook

from govern.budgets.forms.grid import list_shortened, sheet_rows
from govern.budgets.rules.groups import join_title, split_title
from govern.budgets.rules.marks import LOWERS, OF_ROWS
from govern.budgets.rules.sheet_files import MOST_ROWS, Setting, as_text, find_rows, find_sheets
from govern.budgets.rules.sheets import read_budget
from govern.kernel.errors import InputError
from tests.support.books import ods, ods_row, xls
from tests.support.selection import examples

SETTING = Setting(2027, "EUR", {"tourism": {"Department of Tourism", "tourism"}, "health": {"Department of Health"}})


def read(sheet, **chosen):
    """``sheet``: a file, or rows with | between their cells and / between them."""
    content = sheet if isinstance(sheet, bytes) else sheet.replace(" / ", "\n").replace("|", "\t").encode()
    rows = find_rows(content, SETTING)
    found = read_budget(rows, SETTING, chosen)
    # Each negative row is put on the first line that is offered.
    while any(each.key.startswith(LOWERS) and not each.answer for each in found.questions):
        question = next(each for each in found.questions if each.key.startswith(LOWERS) and not each.answer)
        chosen[question.key] = next(iter(question.options))
        found = read_budget(rows, SETTING, chosen)
    return found


def book(rows, percent=()):
    made, out = Workbook(), io.BytesIO()
    for row in rows:
        made.active.append(row)
    for cell in percent:
        made.active[cell].number_format = "0%"
    made.save(out)
    return out.getvalue()


def named_rows(reading):
    said = [*reading.faults, *reading.differences]
    return [int(found[1]) for text in said if (found := re.match(r"Row (\d+)", str(text)))]


GROUPS = (
    "Code|Title|Kind of cost|Own share|Department of Health|Department of Tourism / 1|Promotion||30,000||30,000 / "
    "1.1|Fairs|promotion|12,000||12,000 / 1.2|Campaign|promotion|18,000||18,000 / 2|Administration||40,000|| / "
    "2.1|Office|administration|38,000|| / 2.2|Audit|administration|2,000|| / |Total||70,000||30,000"
)


def euros(reading):
    return [sum(line.shares.values()) // 100 for line in reading.lines]


def corrected(sheet, corrections=""):
    """Read a sheet with corrections such as "row-3=sum accept". It must need no further answer."""
    chosen = dict(each.split("=") for each in corrections.split() if each != "accept")
    found = read(sheet, **chosen)
    if "accept" in corrections:
        assert found.is_stopped
        found = read(sheet, **chosen, accept=found.acceptance)
    assert not found.is_stopped, (found.faults, found.differences)
    return found


def is_flagged(reading):
    return bool(reading.is_stopped or reading.guessed or reading.is_column_guessed)


@pytest.mark.parametrize(
    ("sheet", "lines", "income"),
    [
        (GROUPS, [24000, 36000, 38000, 2000], None),
        ("Item|2026|2027 / INCOME / Dues|1|65 / Total|1|65 / EXPENDITURE / Fairs|1|65 / Total|1|65", [65], 65),
        (
            "Rubrica|Valor / Feiras|1.200,00 € / Sede|- € / Total das despesas|1.200,00 € / Receitas / Quotas|900",
            [1200],
            900,
        ),
        ("Promotion|30 / Fairs|12 / Campaign|18 / Staff|4 / Office|4 / Total|34", [12, 18, 4], None),
        ("Title|Amount / Office|30 / Fairs|12 / Campaign|18 / |60", [30, 12, 18], None),
        ("Achats|Quantité|Coût unitaire|Coût total / Papier||| / Salle|11|40|440 / Total|11|40|440", [440], None),
        ("What|Hours|Rate|Xx / Talks|11|40|440 / Films|2|50|100 / Total|13||540", [440, 100], None),
        ("Item|Budget 2025/26|Actual 2025/26|Budget 2026/27 / Office|40|41|45 / Total|40|41|45", [45], None),
        ("Title|Amount / Rent|70 / Expenses|20 / Post|5 / Total|95", [70, 20, 5], None),
        ("Title|Amount / Rent|70 / Total quality management course|20 / Post|5 / Total|95", [70, 20, 5], None),
        ("Title|Amount / Rent|70 / Chairs|Free / Post|5 / Total|75", [70, 5], None),
        ("Title|Amount / Rent|-70 / Post|-5 / Total|75", [70, 5], None),
        ("Title|Amount / Income / Dues|90 / Fairs|27 / Total fairs|27 / Post|5 / Total costs|32", [27, 5], 90),
        ("Xx|Yy / Rent|1203 / Post|51 / Zz|1254", [1203, 51], None),
        ("Item|Amount|Paid so far / Rent|70|12 / Post|5|1 / Total|75|13", [70, 5], None),
        ("Item|Income|Expenditure / Dues|50 / Fair|12|15 / Sponsors|8 / Office||30 / Total|70|45", [15, 30], 70),
        ("Recettes||Dépenses / Dons|14|Prix|9 / ||Buffet|4 / Total recettes|14|Total dépenses|13", [9, 4], 14),
        ("Rent|70 / |paid for 12 months / |by transfer / |as agreed / Post|5 / Total||75", [70, 5], None),
        ("No|Item|Amount / 1|Rent|70 / 2|Post|5 / |Total|75 / Income / Dues|60 / Total income|60", [70, 5], 60),
        ("Title|Amount / Dues|90 / Total income|90 / Rent|70 / Post|5 / Total costs|75 / Balance|15", [70, 5], 90),
    ],
)
def test_what_the_sheet_proves_is_not_asked(sheet, lines, income):
    found = corrected(sheet)
    assert (euros(found), found.stated, found.income) == (lines, sum(lines) * 100, income and income * 100)


SUPPORT = (
    "Item|Budget / Support and Revenue / Dues|60 / Grants|42 / Total Support and Revenue|102 / "
    "Functional Expenses / Office|45 / Campaign|35 / Training|20 / Total Functional Expenses|100"
)
NO_TOTAL_OF_INCOME = (
    "Item|Amount / Income / Dues|60 / Grants|42 / Administration / Office|45 / Phone|2 / "
    "Travel costs / Flights|3 / Hotels|1 / Total travel costs|4"
)
LESS = (
    "Item|Amount / Income / Dues|50 / Less: discount|-2 / Total income|48 / "
    "Costs / Staff|30 / Fair|20 / Less: recharged|-4 / Total costs|46"
)
MONTHS = "Item|Jan|Feb|Mar|Total / Office|10|10|10|30 / Travel|5|5|6|16 / Total|15|15|16|46"


@pytest.mark.parametrize(
    ("sheet", "corrections", "lines", "income"),
    [
        (SUPPORT, "", [45, 35, 20], 102),
        (NO_TOTAL_OF_INCOME, "accept", [45, 2, 3, 1], 102),
        ("Title|Amount / Dues|90 / Total income|90 / Income tax|5 / General expenses|8", "", [5, 8], 90),
        ("Concepto|Cantidad / Cuotas|+ 50 € / Seguro|- 20 € / Banco|-5 € / Balance|25", "", [20, 5], 50),
        ("Kind|Title|Amount / income|Dues|50 / promotion|Fairs|20 / |Total|70", "accept", [20], 50),
        ("Use|Cost / Servers|40 / Total budget|40 / In pounds|35", "row-4=out", [40], None),
        ("Rate|20 / Item|Cost / Stand|40 / Hall|7 / Total|47", "", [40, 7], None),
        ("Title|Amount / Fairs|12 / Campaign|18 / Xx|30", "", [12, 18], None),
        ("Title|Amount / Fairs|12 / Campaign|18 / Xx|30", "row-4=cost", [12, 18, 30], None),
        ("Title|Amount / Office|30 / Fairs|12 / Campaign|18", "", [30, 12, 18], None),
        ("Title|Amount / Fairs|10 / Office|TBD", "accept", [10], None),
        ("Title|Amount / Fairs|10 / Office|4 / Total|15", "accept", [10, 4], None),
        ("Title|Amount / Rent|70 / Total costs|70 / Income / Dues|55 / Gifts|30 / Xx|15", "row-7=sum", [70], 85),
        ("Item|Cost / Grants|9 / Office / Rent|7", "", [7], 9),
        ("|FY27|Actual 26 / Dues|9|8 / Total income|9|8 / Rent|7|5 / Total costs|7|5 / P/L|2|3", "", [7], 9),
        ("Item|Amount / Rent|70 / Total costs|70 / Dues|90 / Total income|90 / Total|20", "", [70], 90),
        ("Item||2027|2027 / ||Aa|Bb / Rent|(1)|70|3 / Post||5|9 / Total||75|12", "amounts=part", [73, 14], None),
        ("Item|Price|Qty|Total / Web|18|12|216 / Name|8|1|8", "", [216, 8], None),
        ("Item|Amount / Rent|70 / Post|5 / Total|75 / Total|150", "row-5=out", [70, 5], None),
        ("Item|Income|Costs / Dues|50 / Gifts|9 / Aid|TBD / Rent||30", "income-4=out", [30], 59),
        (MONTHS, "", [30, 16], None),
        ("Item|Xx|Yy|Total / Office|10|20|30 / Post|5|11|16 / Total|15|31|46", "shares=skip", [30, 16], None),
        ("Item|Income|Costs / Dues|50 / Gifts|9 / Rent||30 / Total|60|30", "accept", [30], 59),
        ("Item|Income|Costs / Dues|50 / Fair|9|4 / Rent||30", "row-3=cost-out", [30], 59),
        ("Xx|Yy|Zz|Ww / Rent|30|Dues|50 / Post|4|Aid|9", "column-3-ww=income", [30, 4], 59),
        ("Item|Amount / Income / Dues|9 / Costs / Rent|7 / Post|1 / Bank / Savings|50", "row-7=below-out", [7, 1], 9),
        ("Item|Jan|Feb / Office|10|12 / Travel|6|5 / Total|16|17", "amounts=part", [22, 11], None),
        ("Item|Draft|Final / Office|10|12 / Post|6|5 / Total|16|17", "amounts=column-1-draft", [10, 6], None),
        ("Item|2026|2027 / Office|10|12 / Post|6|5 / Total|16|17", "amounts=column-1-2026", [10, 6], None),
        ("Item|Hours|Xx / Talks|11|440 / Films|2|100 / Total|13|541", "amounts=column-2-xx accept", [440, 100], None),
        ("Xx|Yy / In / Aa|50 / Bb|7 / Out / Cc|12 / Dd|5", "row-2=rows-income", [12, 5], 57),
        ("Xx|Yy / In / Aa|50 / Bb|7 / Out / Cc|12 / Dd|5", "row-2=rows-out row-4=cost", [7, 12, 5], None),
        ("Xx|Yy / Cc|12 / Dd|5 / Aa|50 / Bb|7", "row-4=below-income", [12, 5], 57),
        ("Xx||Yy / Aa||12 / |of which Bb|5 / Cc||50 / |of which Dd|7", "row-2=level", [12, 50], None),
        ("Plan|2027 / |EU / Income / Aa|9 / Bb|4 / |13 / Costs / Cc|7 / Dd|1 / |8", "", [7, 1], 13),
        (LESS, "", [30, 16], 48),
        (LESS.replace("-", ""), "", [30, 16], 48),
        (LESS.replace("Less:", ""), "", [30, 16], 48),
        (LESS.replace("Less:", "").replace("-", ""), "row-4=less row-9=less", [30, 16], 48),
        ("Item|Amount / Costs / Rent|-70 / Refund|9 / Post|-5 / Total costs|-66", "", [61, 5], None),
        ("Item|Amount / Rent|70 / Less waste|9 / Total|79", "", [70, 9], None),
        ("Kalem|Tutar (bin TL) / Fuar|450 / Kira|300 / Toplam|750", "unit=1000", [450_000, 300_000], None),
    ],
)
def test_a_sheet_goes_in_with_few_corrections(sheet, corrections, lines, income):
    found = corrected(sheet, corrections)
    assert (euros(found), found.income) == (lines, income and income * 100)


@pytest.mark.parametrize(
    ("sheet", "row"),
    [
        (GROUPS.replace("|2,000|", "|2,500|"), 5),
        ("Title|Own share|tourism / Fairs|10|5 / Total|5|10", 3),
        ("Title|Amount / A|1 / B|5 / Subtotal|6 / C|2 / D|8 / Total|11", 7),
        ("Title|Amount / Income / Dues|50 / Costs / Bank|20 / Post|5 / Total|25 / Balance|26", 8),
        ("Item|Income|Expenditure / Dues|5.0E+04 / Rent||30 / Total|5.0E+04|30", 2),
        ("Title|Amount / Fairs|10.50 / Office|1.500", 3),
        ("Title|Amount|tourism / Fairs|10|12 / Total|10|12", 2),
        ("Title|Total|Own share|tourism / Fairs|100|50%|40% / Total|100", 2),
        ("Title|Own share|tourism / Fairs|50%|50%", 2),
        ("Title|Own share|tourism / Fairs|5|6 / Title|tourism|Own share / Print|1|2", 3),
    ],
)
def test_what_does_not_add_up_is_named_with_its_row(sheet, row):
    found = read(sheet)
    assert (named_rows(found)[0], found.is_stopped) == (row, True)


def test_no_more_is_subtracted_than_there_is():
    found = read("Title|Amount / Fairs|10 / Refund|13", **{"row-3": "less"})
    assert (named_rows(found), found.lines) == ([3], ())


def test_accepting_one_difference_accepts_no_other():
    sheet = "Title|Amount / Fairs|10 / Office|4 / Total|15"
    assert read(sheet, **corrected(sheet, "accept").marks, **{"row-3": "out"}).is_stopped


@pytest.mark.parametrize(
    "unit", ["bin TL", "BİN TL", "予算額(千円)", "thousands", "tis. Kč", "k€", "em milhares", "en miles"]
)
def test_thousands_need_an_answer(unit):
    sheet = "Title|Amount ({}) / Rent|70 / A million steps|5 / Bin collection / Total|75"
    assert read(sheet.format(unit)).is_stopped
    assert corrected(sheet.format(unit), "unit=1").total == corrected(sheet.format("EUR")).total == 75_00


def test_any_row_can_be_unticked_or_marked():
    sheet = "Title|Amount / Rent|70 / Gala|20 / Post|5 / Total|95"
    unticked = read(sheet, **{"row-3": "out"})
    assert (euros(unticked), unticked.stated) == ([70, 5], 95_00)
    assert read(sheet, **{"row-3": "income"}).income == 20_00
    assert named_rows(read(sheet, **{"row-3": "sum"}))[0] == 3
    headed = read(
        "Title|Amount / Berlin|2027 / Stand|5 / Madrid|2028 / Stand|4 / Total|9",
        **{"row-2": "heading", "row-4": "heading"},
    )
    assert [line.title for line in headed.lines] == [join_title("Berlin", "Stand"), join_title("Madrid", "Stand")]


@pytest.mark.parametrize(
    "sheet",
    [
        "Item|Amount / Berlin / Travel|2 / Gala / Stand|5 / |7 / Madrid / Travel|3 / Stand|6 / |9 / Total|16",
        "Item|Amount / Berlin|7 / Travel|2 / Stand|5 / Madrid|9 / Travel|3 / Stand|6 / Total|16",
        "Item|Amount / Costs / Travel|2 / Stand|5 / Total Berlin|7 / Travel|3 / Stand|6 / Total Madrid|9 / Total|16",
        "No|Item|Sum / 1|Berlin / 1.1|Travel|2 / 1.2|Stand|5 / 2|Madrid / 2.1|Travel|3 / 2.2|Stand|6 / |Total|16",
        "Item|Amount / Gala / Travel|2 / Stand|5 / Total Berlin|7 / Travel|3 / Stand|6 / Total Madrid|9 / Total|16",
        "Group|Item|Amount / Berlin|Travel|2 / |Stand|5 / Madrid|Travel|3 / |Stand|6 / |Total|16",
    ],
)
def test_a_line_keeps_its_group(sheet):
    assert [split_title(line.title) for line in corrected(sheet).lines] == [
        ("Berlin", "Travel"),
        ("Berlin", "Stand"),
        ("Madrid", "Travel"),
        ("Madrid", "Stand"),
    ]


def test_a_title_that_is_too_long_is_shortened_and_its_row_named():
    lines = read(f"Title|Amount / | / | / {'Long ' * 50}|7 / Total|7").lines
    app = Flask(__name__)
    Babel(app)
    with app.app_context():  # the amounts are written in the reader's language
        (row,) = sheet_rows(lines, [], [], "EUR")
    assert (list_shortened(lines), len(row["title"])) == ([4], 200)


def test_a_workbook_without_formats_writes_half_as_a_fraction():
    rows = [("Title", "Amount", "tourism"), ("Fairs", 240, 0.5), ("Total", 240)]
    for content in (xls(rows), ods(*map(ods_row, rows))):
        assert read(content).lines[0].shares == {"own": 120_00, "tourism": 120_00}


def test_shares_are_per_cent_of_the_total_or_the_rest_of_it():
    rows = [("Code", "Title", "Total", "Own share", "Department of Tourism"), ("A1", "Fairs", 24000, 0.5, 0.5)]
    found = corrected(book([*rows, ("A2", "Office", 38000, 1, 0)], ["D2", "E2", "D3", "E3"]))
    assert [line.shares for line in found.lines] == [{"own": 12_000_00, "tourism": 12_000_00}, {"own": 38_000_00}]
    assert corrected("Title|Amount|tourism / Fairs|24|10").lines[0].shares == {"own": 14_00, "tourism": 10_00}
    assert corrected("Title|Amount|Tourism % / Fairs|0.03|50").lines[0].shares == {"own": 2, "tourism": 1}


def test_results_of_formulas_are_rounded_so_that_the_total_stays():
    found = read(book([("Title", "Amount"), *((name, 40000 / 3) for name in "XYZ"), ("Total", 40000)]))
    assert [line.shares["own"] for line in found.lines] == [13_333_33, 13_333_34, 13_333_33]
    assert corrected("Title|Amount / Fairs|13,333.333").total == 13_333_33


def test_a_column_that_sounds_like_a_payer_is_asked_for():
    sheet = "Title|Amount|City of Aurel|Notes / Fairs|24|10|two of them / Total|24|10"
    assert [question.key for question in read(sheet).questions] == ["shares"]
    assert read(sheet).is_stopped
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
        ("", "Total costs", *(sum(line[at] for line in lines) for at in (2, 3))),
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


@pytest.mark.slow
def test_the_total_is_the_sheets_own_or_something_is_asked():
    taken = 0
    for seed in range(examples(300)):
        rng = random.Random(seed)  # noqa: S311 - seeded
        rows, lines = drawn(rng)
        if is_spoiled := seed % 2:
            at = rng.choice([at for at, row in enumerate(rows) if row[2] and row[1] != "Dues"])
            rows[at] = (*rows[at][:2], rows[at][2] + rng.choice([1, 50_000]), rows[at][3])
        content = written(rng, rows)
        found = read(content)
        if not found.is_stopped:
            assert found.total == found.stated == sum(rows[-1][2:]), seed
            assert is_spoiled or len(found.lines) == len(lines), seed
            assert len(found.table.kinds) == len(rows) + 1, seed
            assert read(as_text(find_rows(content, SETTING)).encode()) == found, seed
            taken += not is_spoiled
    assert taken >= examples(140)


def in_unknown_words(rng, sheet, share):
    """Replace this share of the words of a sheet, each by one that no language has. Payers keep their names."""
    words = sorted(set(re.findall(r"[^\W\d_]{2,}", sheet)) - {"Department", "of", "Tourism", "Health", "tourism"})
    unknown = {word: "".join(rng.choices("qxzjkw", k=7)) for word in words if rng.random() < share}
    return re.sub(r"[^\W\d_]{2,}", lambda word: unknown.get(word[0], word[0]), sheet)


def drawn_with_words(rng):
    """A sheet with some of: income, headings, sub-totals, last year, a result. Round amounts invite chance."""
    step = rng.choice([1, 1000])
    has_last_year = rng.random() < 0.3

    def row(title, amount):
        return f"{title}|{amount * 2}|{amount}" if has_last_year else f"{title}|{amount}"

    def lines(name, most):
        amounts = [rng.randint(1, 9 if step > 1 else 4000) * step for _ in range(rng.randint(1, most))]
        return [row(f"{name} {'abcde'[at] * 2}", amount) for at, amount in enumerate(amounts)], sum(amounts)

    costs = ["Expenses"] * rng.randint(0, 1)
    spent = 0
    has_headings, has_sums = rng.random() < 0.5, rng.random() < 0.5
    for group in ("Fairs", "Office", "Staff")[: rng.randint(1, 3)]:
        part, amount = lines(group, 4)
        costs += [*[group] * has_headings, *part, *[row(f"Total {group}", amount)] * has_sums]
        spent += amount
    costs.append(row("Total expenses", spent))
    blocks = [costs]
    result = []
    if rng.random() < 0.7:
        part, earned = lines("Dues", 3)
        blocks.append(["Income", *part, *[row("Total income", earned)] * rng.randint(0, 1)])
        result = [row("Balance", earned - spent)] * rng.randint(0, 1)
    rng.shuffle(blocks)
    head = "Item|Last year|Budget" if has_last_year else "Item|Budget"
    return " / ".join([head, *(text for block in blocks for text in block), *result]), spent


@pytest.mark.slow
def test_unknown_words_give_the_same_result_or_are_pointed_out():
    def result(reading):
        return [(line.row, line.shares) for line in reading.lines], reading.income

    outcomes = Counter()
    for seed in range(examples(300)):
        rng = random.Random(seed)  # noqa: S311 - seeded
        sheet, spent = (GROUPS, 100_000) if seed < 20 else drawn_with_words(rng)
        known = read(sheet)
        assert is_flagged(known) or known.total == spent * 100, sheet
        for share in (1, 0.4):
            renamed = in_unknown_words(rng, sheet, share)
            unknown = read(renamed)
            assert is_flagged(unknown) or unknown.total == spent * 100, renamed
            assert is_flagged(unknown) or is_flagged(known) or result(unknown) == result(known), renamed
            outcomes[is_flagged(known), is_flagged(unknown)] += 1
    assert min(outcomes[False, False], outcomes[False, True]) > examples(50), "both must happen"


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
    for seed in range(examples(150)):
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
            assert found.is_stopped or found.stated in {None, found.total}, seed
    assert refused > examples(30)
    assert time.process_time() - begun < 20


def test_a_sheet_beyond_the_limits_is_refused():
    for sheet in (" / ".join(["Fairs|1"] * (MOST_ROWS + 1)), "Fairs" + "|1" * 60):
        with pytest.raises(InputError, match=r"2,?000 rows and 60 columns"):
            read(sheet)


# In Swahili, whose words for sums and income the reader does not know.
NAMELESS_SUMS = (
    "Xx|Yy / Mapato / Ada|4800 / Sponsor|20500 / Jumla Mapato|25300 / Matumizi / Watumishi / Mshahara|10000 / "
    "Posho|2251 / Jumla Ndogo|12251 / Ofisi / Kodi|3600 / Kalamu|400 / Jumla Ndogo|4000 / Jumla Matumizi|16251"
)


def test_income_in_unknown_words_does_not_pass_as_costs_and_one_heading_corrects_it():
    assert read(NAMELESS_SUMS).is_stopped
    found = corrected(NAMELESS_SUMS, "row-2=rows-income")
    assert (found.total, found.income) == (16_251_00, 25_300_00)
    assert corrected(NAMELESS_SUMS, "row-2=rows-income row-13=out accept").total == 15_851_00


@pytest.mark.slow
def test_after_any_corrections_every_amount_is_in_the_draft_or_a_total_or_listed_as_left_out():
    taken = 0
    for seed in range(examples(400)):
        rng = random.Random(seed)  # noqa: S311 - seeded
        beside = "Item|Income|Costs / Dues|50 / Fair|12|15 / Aid|-8|-3 / Office||30 / Total|54|42"
        sheet = rng.choice([LESS, beside, *[drawn_with_words(rng)[0]] * 4])
        sheet = in_unknown_words(rng, sheet, rng.choice([0, 0, 0.4, 1]))
        rows = dict(enumerate((row.split("|") for row in sheet.split(" / ")), 1))
        keys = [f"{part}-{row}" for row in rows for part in ("row", "row", "income")]
        chosen = {key: rng.choice(sorted(OF_ROWS)) for key in rng.sample(keys, rng.randint(0, 6))}
        chosen["amounts"] = rng.choice(["", rng.choice(read(sheet).columns[1:]).key])
        found = read(sheet, **chosen)
        if found.faults:
            continue
        expected = Counter()
        roles = {column.place: column.role for column in found.columns}
        for row, cells in list(rows.items())[1:]:
            for place, cell in enumerate(cells[1:], 1):
                minor = abs(int(cell or 0)) * 100
                if not minor or roles[place] == "skip":
                    continue
                table = found.beside if roles[place] == "income" else found.table
                kind = table.kinds[row]
                if kind in {"income", "cost"}:
                    expected[kind] += minor
                elif kind == "less":
                    expected[table.sides[row].kind] -= minor
                elif kind == "sum":
                    assert abs(table.ours[row]) == minor or row in named_rows(found), seed
                else:
                    assert row in found.left_out, seed
                if table is found.table and chosen.get(f"row-{row}") in {"income", "cost", "less", "out"}:
                    assert kind == chosen[f"row-{row}"], seed
        assert (found.total, found.income or 0) == (expected["cost"], expected["income"]), seed
        assert found.totals.ours == {side: expected[side] for side in ("income", "cost")}, seed
        taken += 1
    assert taken > examples(280)


@pytest.mark.slow
def test_unticking_any_line_lowers_the_total_by_just_that_line_or_says_so():
    outcomes = Counter()
    for seed in range(examples(120)):
        rng = random.Random(seed)  # noqa: S311 - seeded
        sheet = in_unknown_words(rng, drawn_with_words(rng)[0], rng.choice([0, 0.4, 1]))
        before = read(sheet)
        for line in before.lines:
            after = read(sheet, **{**before.marks, f"row-{line.row}": "out"})
            assert is_flagged(after) or after.total == before.total - sum(line.shares.values()), (sheet, line.row)
            outcomes[after.total != before.total - sum(line.shares.values())] += 1
    assert outcomes[False] > max(examples(400), 10 * outcomes[True])


def test_a_row_that_spoils_a_sum_can_be_unticked():
    named = read("Title|Amount / Rent|70 / Rate|3 / Gala|20 / Post|5 / Total|95", **{"row-3": "out", "row-4": "out"})
    assert euros(named) == [70, 5]
    nameless = "Xx|Yy / Rent|1203 / Rate|7 / Post|51 / Zz|1254"
    chosen = {"row-2": "below-cost", "row-3": "out"}
    assert read(nameless, **chosen).guessed == {5}
    assert euros(read(nameless, **chosen, **{"row-5": "sum"})) == [1203, 51]


@pytest.mark.parametrize("last", ["Jumlah Belanja", "Jumlah Semua"])
def test_the_heading_of_all_costs_names_no_group(last):
    sheet = (
        "Uraian|Xx / BELANJA / Gaji|3000 / Sewa|1501 / Jumlah Operasional|4501 / Pameran|2000 / Brosur|503 / "
        f"Jumlah Promosi|2503 / Cadangan|1000 / {last}|8004"
    )
    groups = [split_title(line.title).group for line in read(sheet).lines]
    assert groups == ["Operasional", "Operasional", "Promosi", "Promosi", ""]


def test_a_guess_among_columns_is_pointed_out():
    assert read("Item|Total|Total / Office|10|12 / Post|6|5 / Total|16|17").is_column_guessed


def test_a_column_is_the_kind_of_cost_only_if_its_words_are_in_the_list():
    sheet = "Category|Title|Amount / {}|Fairs|7 / {}|Office|5 / |Total|12"
    listed = corrected(sheet.format("promotion", "administration")).lines
    assert [(line.title, line.cost) for line in listed] == [("Fairs", "promotion"), ("Office", "administration")]
    other = corrected(sheet.format("Field", "Lab")).lines
    assert [(*split_title(line.title), line.cost) for line in other] == [("Field", "Fairs", ""), ("Lab", "Office", "")]


def test_a_total_that_adds_income_to_costs_proves_nothing_about_the_income():
    sheet = "Title|Amount / Mitgliedsbeiträge|5000 / Grants|2100 / Rent|3000 / IT|1000 / Total|11100"
    assert euros(corrected(sheet, "accept")) == [3000, 1000]
    assert euros(corrected(sheet, "row-3=cost accept")) == [2100, 3000, 1000]
    assert corrected(sheet.replace("Total", "Total costs")).income is None


@pytest.mark.parametrize(
    "sheet",
    [
        "Item|2026|2027 / Rent|9|9 / Gala|12| / Staff|60|62 / Fairs|20|24 / Total|101|95",
        "Item|2026|2027 / Gala|12| / Staff|60|62 / Fairs|20|24 / Subtotal|92|86 / Rent|9|9 / Total|101|95",
        "Item|Amount / Rent|9 / Gala / Staff|62 / Fairs|24 / Total|95",
        "Who|Item|Amount / Ana|Rent|9 / Rui|Staff|62 / |Fairs|24 / |Total|95",
    ],
)
def test_a_line_without_an_amount_is_no_group(sheet):
    assert sorted(line.title for line in corrected(sheet).lines) == ["Fairs", "Rent", "Staff"]


def test_a_marked_line_with_its_amount_in_another_column_is_told_the_way_out():
    sheet = "Item|Notes|Amount / Rent|70 / see the lease / Post|5 / Total||75"
    chosen = {"row-2": "line", "row-4": "line"}
    assert named_rows(read(sheet, **chosen)) == [2, 4, 5]
    assert euros(read(sheet, **chosen, **{"column-1-notes": "part"})) == [70, 5]


def test_a_workbook_opens_on_the_sheet_that_is_called_the_budget():
    made, out = Workbook(), io.BytesIO()
    made.create_sheet("Payments").append(["No", "Description", "Amount"])
    for name in ("Budget 2026", "Budget notes", "Budget"):
        made.create_sheet(name).append([name, 7])
    made.save(out)
    [(_row, cells)], _others = find_sheets(out.getvalue(), SETTING)
    assert cells[0] == "Budget"


@pytest.mark.parametrize("ending", ["|{0}", "|{0} / |{0}", "Net Ordinary Income|{0}"])
def test_a_result_without_its_usual_name_raises_a_question_only_if_it_is_wrong(ending):
    sheet = "Item|Amount / Income / Dues|50 / Gifts|20 / |70 / Costs / Fairs|60 / Rent|35 / |95 / "
    reading = read(sheet + ending.format(-25))
    assert (reading.total, reading.income) == (95_00, 70_00)
    assert corrected(sheet + ending.format(-26), "accept").total == 95_00


@pytest.mark.parametrize(("figure", "stated"), [(95, 95_00), (5, None)])
def test_a_total_in_another_column_is_found(figure, stated):
    reading = read(f"Item|Quantity|Cost / Fairs|2|60 / Rent|3|35 / Total of the project|{figure}|")
    assert (reading.total, reading.stated) == (95_00, stated)


@pytest.mark.parametrize(("column", "titles"), [(1, ["Fairs", "Rent"]), (4, ["Rent", "Audit"])])
def test_amounts_have_the_titles_of_their_own_table(column, titles):
    reading = read("Fairs|60||Rent|70 / Rent|35||Audit|9 / Total|95||Total|79", amounts=f"column-{column}")
    assert [line.title for line in reading.lines] == titles


def test_a_row_that_looks_like_a_note_is_not_dropped_once_it_is_marked_as_a_line():
    sheet = "Title|Amount / Office|900 / Fairs, about three hundred| / Audit|100"
    assert named_rows(read(sheet)) == []
    marked = read(sheet, **{"row-3": "cost"})
    assert marked.is_stopped
    assert named_rows(marked) == [3]


def test_an_empty_column_is_not_asked_about():
    found = read("Title|Spare|Own share / Fairs||12,000 / Office||38,000")
    assert [column.heading for column in found.columns] == ["Title", "Own share"]
    assert euros(found) == [12_000, 38_000]
