"""Every other parameter of a tariff, one figure each by hand: what the rules of real clusters vary."""

import json
from datetime import date
from pathlib import Path

import pytest
from markdown_it import MarkdownIt

from govern.kernel.errors import InputError
from govern.tariffs import instalments_of, over_the_cap
from tests.rules.tariffs.material import amounts, document, joining, run


def simple(component, **given):
    rule = {key: given.pop(key) for key in ("cap", "floor", "rounding", "sites", "after_cap") if key in given}
    return document(rules=[{"components": component if isinstance(component, list) else [component], **rule}], **given)


@pytest.mark.parametrize(
    ("component", "row", "amount"),
    [
        ({"per_unit": "beds", "amount": 3, "free": 10}, "10", "0"),
        ({"per_unit": "beds", "amount": 3, "free": 10}, "12", "6"),
        ({"per_unit": {"unit": "beds", "amount": 300, "per": 1000, "count": "started"}}, "1001", "600"),
        ({"per_unit": {"unit": "beds", "amount": 300, "per": 1000, "count": "completed"}}, "1999", "300"),
        ({"per_unit": {"unit": "beds", "amount": 300, "per": 1000, "count": "exact"}}, "1500", "450"),
        (
            {"bands": "beds", "mode": "sliced", "steps": [{"to": 100, "rate": 5}, {"to": 300, "rate": 3}, {"rate": 1}]},
            "100",
            "500",
        ),
        (
            {
                "bands": "beds",
                "mode": "marginal",
                "steps": [{"to": 100, "rate": 5}, {"to": 300, "rate": 3}, {"rate": 1}],
            },
            "301",
            "1101",
        ),
        ({"bands": "beds", "steps": [{"below": 100, "rate": 5}, {"amount": 100, "rate": 3}]}, "100", "400"),
        ({"percent": "0.05", "of": "turnover"}, "1234567", "617.28"),
        ({"percent": "0.05%", "of": "turnover", "min": 700, "max": 900}, "1234567", "700"),
        ({"percent": "0.05", "of": "turnover", "max": 500}, "1234567", "500"),
        ({"formula": "600 + 11 * beds"}, "7", "677"),
        ("if(beds > 200, 8400, beds > 100, 4200, 2100)", "200", "4200"),
        ({"formula": "100 * sqrt(beds)"}, "2", "141.42"),
        ({"formula": "100 * beds ^ (2/3)"}, "27", "900"),
        ({"formula": "max(0, min(beds, 50) - 10) * 2.5"}, "60", "100"),
        ({"fixed": 100, "times": "beds", "when": "beds >= 2"}, "3", "300"),
        ([{"fixed": 100}, {"discount": 10, "when": "beds > 1"}], "2", "90"),
        ([{"fixed": "1,200"}, {"surcharge": "2.5%"}], "2", "1230"),
    ],
)
def test_components(component, row, amount):
    assert amounts(simple(component), "code,beds,turnover", f"A,{row},{row}") == {"A": amount}


def test_cap_and_floor():
    tariff = simple({"per_unit": "beds", "amount": 10}, cap=500, floor=100)
    found = amounts(tariff, "code,beds", *(f"B{n},{n}" for n in (0, 9, 10, 11, 49, 50, 51)))
    assert list(found.values()) == ["100", "100", "100", "110", "490", "500", "500"]


@pytest.mark.parametrize(
    ("rule", "joined", "amount"),
    [
        ("month", "2026-01-31", "1200"),
        ("month", "2026-02-01", "1100"),
        ("month", "2026-12-31", "100"),
        ({"by": "month", "started": False}, "2026-12-02", "0"),
        ({"by": "month", "until_day": 15}, "2026-06-15", "700"),
        ({"by": "month", "until_day": 15}, "2026-06-16", "600"),
        ("quarter", "2026-03-31", "1200"),
        ("quarter", "2026-04-01", "900"),
        ("half_year", "2026-06-30", "1200"),
        ("half_year", "2026-07-01", "600"),
        ({"by": "half_year", "after": "07-01"}, "2026-07-01", "1200"),
        ({"by": "half_year", "from": "07-01"}, "2026-07-01", "600"),
        ("day", "2026-07-02", "601.64"),
        ({"by": "day", "rounding": "up to 5"}, "2026-07-02", "605"),
        ("none", "2026-12-31", "1200"),
        ({"steps": [{"after": "07-01", "share": "1/2"}, {"from": "10-01", "share": "none"}]}, "2026-09-30", "600"),
        ({"steps": [{"after": "07-01", "share": "1/2"}, {"from": "10-01", "share": "none"}]}, "2026-10-01", "0"),
    ],
)
def test_proration(rule, joined, amount):
    tariff = simple({"fixed": 1200}, proration=rule)
    assert amounts(tariff, "code,joined", f"A,{joined}", "OLD,2020-01-01") == {"A": amount, "OLD": "1200"}


def test_a_year_that_begins_in_april():
    tariff = simple({"fixed": 1200}, proration="month", year_start="04-01")
    found = amounts(tariff, "code,joined", "A,2026-04-01", "B,2027-01-15", "C,2026-03-31", "D,2027-04-01")
    assert found == {"A": "1200", "B": "300", "C": "1200"}


def test_a_year_shared_after_the_cap():
    tariff = simple({"per_unit": "beds", "amount": 10}, cap=500, proration={"by": "half_year", "apply": "after_cap"})
    assert amounts(tariff, "code,beds,joined", "A,80,2026-08-01") == {"A": "250"}
    before = tariff | {"proration": {"by": "half_year"}}
    assert amounts(before, "code,beds,joined", "A,80,2026-08-01") == {"A": "400"}


def test_each_part_is_halved_and_rounded_half_up_before_the_cap_and_the_joining_fee_is_whole():
    tariff = simple(
        [{"fixed": "1000.01"}, {"per_unit": "beds", "amount": "0.33"}],
        cap="500.50",
        joining_fee={"annual_fees": 1},
        proration={"by": "half_year", "after": "1 July"},
    )
    found = run(tariff, "code,beds,joined", "A,3,2026-07-15")
    steps = [(step.text, step.minor) for step in found.fees[0].steps]
    assert steps[:2] == [
        ("Fixed part 1,000.01, of which 1/2 = 500.01", 50001),
        ("3 beds x 0.33 = 0.99, of which 1/2 = 0.50", 50),
    ]
    assert found.fees[0].amount_minor == 50050
    uncapped = tariff | {"rules": [tariff["rules"][0] | {"cap": 5000}]}
    assert amounts(uncapped, "code,beds,joined", "A,3,2026-07-15") == {"A": "500.51"}
    assert joining(uncapped, "code,beds,joined", "A,3,2026-07-15") == {"A": "1001"}


@pytest.mark.parametrize(
    ("rounding", "amount"),
    [
        ("half up", "1234.57"),
        ("up to 5", "1235"),
        ("down to 100", "1200"),
        ({"mode": "half_even", "to": 10}, "1230"),
        ("half up to 1", "1235"),
    ],
)
def test_rounding(rounding, amount):
    assert amounts(simple({"fixed": "1234.565"}, rounding=rounding), "code", "A") == {"A": amount}


@pytest.mark.parametrize(
    ("rises", "year", "amount"),
    [
        ({"from_year": 2024, "percent": 2.5}, 2023, "1000"),
        ({"from_year": 2024, "percent": 2.5}, 2026, "1025"),
        ({"from_year": 2024, "percent": 2, "every_year": True}, 2026, "1061.21"),
        ({"from_year": 2024, "percent": 2, "every_year": True, "rounding": "half up to 10"}, 2026, "1060"),
        ([{"from_year": 2024, "percent": 10}, {"from_year": 2026, "factor": "1.1"}], 2026, "1210"),
        ({"table": {"2020": 100, "2024": "112.5", "2026": 120}, "base": 2020}, 2025, "1125"),
    ],
)
def test_indexation(rises, year, amount):
    assert amounts(simple({"fixed": 1000}, indexation=rises), "code", "A", year=year) == {"A": amount}


def test_sites():
    tariff = simple({"fixed": 400}, sites={"count": "sites", "first": 1, "others": "50%"}, cap=1000)
    assert amounts(tariff, "code,sites", "A,1", "B,2", "C,4", "D,5") == {
        "A": "400",
        "B": "600",
        "C": "1000",
        "D": "1000",
    }


def test_instalments_and_weights():
    tariff = simple(
        {"per_unit": "beds", "amount": "0.01"},
        instalments={
            "from_amount": "0.05",
            "parts": [{"share": "1/3", "due": "02-28"}, {"share": "2/3", "due": "31 August"}],
        },
        due="02-15",
        votes={"bands": [{"below": 1000, "votes": 1}, {"votes": 4}], "category_cap": "1/2"},
    )
    found = run(tariff, "code,category,beds", "A,HOS,100", "B,CLI,100000", "C,HOS,99999")
    assert instalments_of(found.tariff, 100, 2026) == [(date(2026, 2, 28), 33), (date(2026, 8, 31), 67)]
    assert instalments_of(found.tariff, 4, 2026) == [(date(2026, 2, 15), 4)]
    assert found.votes == (1, 4, 1)
    assert found.warnings == ("CLI would have 4 of 6 votes; no category may have more than 1/2 of them, here 3.",)
    assert over_the_cap(found.tariff, [("A", 1), ("B", 1)]) == []


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (
            {"rules": [{"components": [{"fixed": 1, "captain": 5}]}]},
            r"rules\[1\].components\[1\]: 'captain' is not recognised",
        ),
        ({"rulez": []}, "'rulez' is not recognised; did you mean 'rules'"),
        (
            {"rules": [{"components": [{"fixed": "600 +"}]}]},
            r"rules\[1\].components\[1\].fixed: .*is incomplete \(at character 6\)",
        ),
        ({"rules": [{"components": [{"fixed": True}]}]}, "must be a number or a formula, not true"),
        (
            {"rules": [{"components": [{"bands": "beds", "steps": [{"to": 5, "amount": 1}, {"to": 3, "amount": 2}]}]}]},
            "upper limit is below its lower limit",
        ),
        ({"rules": [{"components": [{"fixed": None}]}]}, r"components\[1\]: 'fixed' is missing"),
        ({"rules": [{"components": [{"fixed": 5}], "cap": 5, "floor": 6}]}, "is lower than the minimum"),
        ({"format": "govern-tariff/9"}, "must be 'govern-tariff/1'"),
        ({"instalments": [{"share": "1/2", "due": "02-28"}]}, "add up to 1"),
        ({"proration": "weekly"}, "one of none, day, month"),
        ({"due": "31 February"}, "a day and month such as"),
    ],
)
def test_what_cannot_work_is_refused_with_its_place(change, words):
    with pytest.raises(InputError, match=words):
        run(simple({"fixed": 5}) | change, "code", "A")


@pytest.mark.parametrize("bomb", ["9^99^99", "(" * 60 + "1" + ")" * 60, "1/0", "beds ^ 0.123456789", "(-1)^0.5"])
def test_formulas_that_never_end_are_refused(bomb):
    try:
        found = run(simple({"formula": bomb}), "code,beds", "A,7")
    except InputError:
        return
    assert found.faults


@pytest.mark.parametrize(
    ("formula", "amount"),
    [
        ("(4/9) ^ (3/2) * 27", "8"),
        ("if(2^0.5 * 2^0.5 == 2, 1, 2)", "1"),
        ("if((beds ^ 0.1) ^ 10 > beds, 1, 2)", "2"),
        ("ceil(sqrt(beds) * sqrt(beds))", "7"),
        ("floor(1000000 * 2^0.5)", "1414213"),
    ],
)
def test_roots_are_exact(formula, amount):
    assert amounts(simple({"formula": formula}), "code,beds", "A,7") == {"A": amount}


def test_what_begins_with_an_underscore_or_is_a_comment_is_the_writers_own():
    tariff = simple({"fixed": 5, "_why": "old"}, _mine=1, comment="x", notes=["y"])
    assert amounts(tariff, "code", "A") == {"A": "5"}


@pytest.mark.parametrize("text", ["1.200", "12.000"])
def test_a_count_that_can_be_two_stops_the_run(text):
    (fault,) = run(simple({"per_unit": "beds", "amount": 1}), "code,beds", f"A,{text}").faults
    assert f"is ambiguous: '{text}' could be read in two ways" in fault
    assert amounts(simple({"percent": 10, "of": "fte"}), "code,fte", "A,12.500") == {"A": "1.25"}


def test_a_fraction_of_what_is_counted_whole_says_how_the_tariff_allows_it():
    (fault,) = run(simple({"formula": "grant * 75%"}), "code,grant", "A,1234.56").faults
    assert 'allow "fractions" for the unit grant' in fault
    units = {"grant": {"fractions": True}}
    assert amounts(simple({"formula": "grant * 75%"}, units=units), "code,grant", "A,1234.56") == {"A": "925.92"}


def test_the_example_in_the_manual_can_be_used_as_it_stands():
    page = Path(__file__).parents[3] / "docs/reference/tariff.md"
    blocks = [token.content for token in MarkdownIt().parse(page.read_text()) if token.type == "code_block"]
    example = next(block for block in blocks if block.startswith("{"))
    assert amounts(json.loads(example), "code,employees", "A,10", "B,1200", year=2027) == {"A": "710", "B": "7200"}
