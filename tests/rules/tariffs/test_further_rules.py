"""Rules like those of real bodies, amounts reckoned by hand; several of them once found a fault."""

import json
import re

import pytest
from click.testing import CliRunner

from govern.cli.dues import dues_group
from govern.kernel.errors import InputError
from govern.tariffs import joining_fee
from govern.tariffs.places import Faults, read_formula
from tests.rules.tariffs.material import amounts, document, run


def test_a_hospital_association_slices_beds_and_floors_by_site():
    steps = [{"to": 100, "rate": 12}, {"to": 400, "rate": "9.50"}, {"rate": 6}]
    rule = {
        "components": [{"bands": "beds", "mode": "marginal", "steps": steps}],
        "floor": "if(sites > 1, 1500 * sites, 800)",
    }
    found = amounts(document(rules=[rule]), "code,beds,sites", "A,100,1", "B,101,1", "C,450,1", "D,50,1", "E,120,2")
    # 1200; + 9.50; 1200 + 2850 + 300; 600 -> 800; 1390 -> 3000
    assert found == {"A": "1200", "B": "1209.50", "C": "4350", "D": "800", "E": "3000"}


def test_a_chamber_levies_a_quarter_percent_rounded_up_to_ten():
    part = {"percent": "0.25", "of": "turnover"}
    levy = document(rules=[{"components": [part], "floor": 150, "cap": 24_995, "rounding": "up to 10"}])
    rows = ["A,1000000", "B,1001", "C,60000", "D,60001", "E,10000001", "F,123456.78"]
    expected = {"A": "2500", "B": "150", "C": "150", "D": "160", "E": "24995", "F": "310"}
    assert amounts(levy, "code,turnover", *rows) == expected


def test_a_society_halves_the_first_two_years():
    steps = [
        {"to": 20_000, "amount": 60},
        {"to": 40_000, "amount": 120},
        {"to": 80_000, "amount": 195},
        {"amount": 260},
    ]
    relief = {"name": "First two years", "for": {"class": "individual"}, "annual_fees": 2, "share": "50%"}
    society = document(rules=[{"components": [{"bands": "income", "steps": steps}]}], reliefs=[relief])
    rows = ["A,individual,2020,20000", "B,individual,2026-03-01,20001", "C,individual,2025-12-31,80000"]
    found = amounts(
        society, "code,class,joined,income", *rows, "D,individual,2024-12-31,80000.01", "E,corporate,2026,55000"
    )
    assert found == {"A": "60", "B": "60", "C": "97.50", "D": "260", "E": "195"}


def test_municipalities_pay_per_head_rounded_half_even():
    part = {"per_unit": "inhabitants", "amount": "0.15"}
    network = document(rules=[{"components": [part], "rounding": {"mode": "half even", "to": 1}}])
    found = amounts(network, "code,inhabitants", "A,10", "B,30", "C,12345", "D,3")
    # 1.50, 4.50, 1851.75, 0.45
    assert found == {"A": "2", "B": "4", "C": "1852", "D": "0"}


def test_a_tourism_board_multiplies_by_the_factor_of_the_season():
    factor = "if(season == 'high', 1.4, season in ('low', 'spring'), 1, 0)"
    board = document(rules=[{"components": [{"per_unit": "nights", "amount": "2.50", "times": factor}]}])
    rows = ["A,high,100", "B,low,7", "C,closed,90"]
    assert amounts(board, "code,season,nights", *rows) == {"A": "350", "B": "17.50", "C": "0"}
    assert run(board, "code,season,nights", "D,high,-999").faults


def test_one_member_is_named_by_its_code():
    clinic = {"components": [{"bands": "turnover", "steps": [{"to": "50 m", "amount": 1000}, {"amount": 2000}]}]}
    tariff = document(rules=[{"for": {"code": "LVR"}, "components": [5000]}, clinic])
    rows = ["LVR,", 'A,"50,000,000"', 'B,"50,000,001"']
    assert amounts(tariff, "code,turnover", *rows) == {"LVR": "5000", "A": "1000", "B": "2000"}


def test_votes_by_a_power_of_the_dues():
    tariff = document(rules=[{"components": ["turnover"]}], votes="ceil(paid^0.7/1000)")
    found = run(tariff, "code,turnover", "A,1", "B,19306.97", "C,19306.98", "D,1000000")
    # 1000 ^ (1 / 0.7) = 19306.977...; 1000000 ^ 0.7 = 15848.9...
    assert list(found.votes) == [1, 1, 2, 16]


def test_short_numbers():
    for text, value in (("50 m", 50_000_000), ("1.5bn", 1_500_000_000), ("20 thousand", 20_000)):
        assert read_formula(text, "x", Faults()).number == value
        assert read_formula(f"1 + {text}", "x", Faults()).number == value + 1


def test_a_member_has_the_votes_of_its_own_rule_and_relief():
    rules = [{"for": "HOS", "components": [5000]}, {"components": [100], "votes": 1}]
    reliefs = [{"for": "CLI", "share": 1, "votes": 2}, {"for": "SPA", "share": 1, "votes": 3}]
    tariff = document(rules=rules, reliefs=reliefs, votes={"bands": [{"below": 1000, "votes": 1}, {"votes": 4}]})
    assert run(tariff, "code,category", "A,HOS", "B,CLI", "C,SPA", "D,REC").votes == (4, 2, 3, 1)


def test_who_joined_and_left_in_one_year_pays_the_time_between():
    def fee(by, *days, **given):
        shared = document(rules=[{"components": [1200]}], proration={"by": by, "on_leaving": True}, **given)
        return amounts(shared, "code,joined,left", f"A,{','.join(days)}")["A"]

    assert fee("month", "2026-04-10", "2026-06-30") == "300"
    assert fee("quarter", "2026-04-10", "2026-06-30") == "300"
    assert fee("day", "2026-04-01", "2026-04-10") == "32.88"  # 10 of 365 days
    assert fee("month", "2019-01-01", "2026-05-03", year_start="04-06") == "100", "the first month ends on 5 May"


def test_the_joining_fee_that_is_billed_is_the_one_that_was_shown():
    guests = {"name": "Guests", "months": 6, "for": "GST", "share": 0}
    tariff = document(rules=[{"components": [1200]}], reliefs=[guests], joining_fee={"annual_fees": 1})
    for own in ({}, {"joining_fee": {"amount": 50}}):
        found = run(tariff | {"reliefs": [guests | own]}, "code,category,joined", "A,GST,2026-03-01")
        (fee,) = found.fees
        assert joining_fee(found.tariff, fee.payer, 2026)[0] == fee.joining_minor == (50_00 if own else 1200_00)


def test_who_pays_nothing_is_asked_for_nothing():
    city = {"for": "GOV", "exempt": {"reason": "Public", "approved_by": "Assembly"}}
    young = {"name": "Young", "when": "turnover < 1000", "share": "half"}
    assert amounts(document(rules=[city, {"components": [5]}], reliefs=[young]), "code,category", "A,GOV") == {"A": "0"}


def test_a_part_is_rounded_before_the_next_is_added():
    parts = [{"percent": 1, "of": "turnover", "rounding": "up to 10"}, {"fixed": 3}]
    assert amounts(document(rules=[{"components": parts}]), "code,turnover", "A,1001") == {"A": "23"}


def test_comparisons_in_a_row_must_all_hold():
    tariff = document(rules=[{"components": [{"fixed": "if(10 < beds <= 50, 200, 100)"}]}])
    assert amounts(tariff, "code,beds", "A,10", "B,50", "C,51") == {"A": "100", "B": "200", "C": "100"}


@pytest.mark.parametrize(
    ("formula", "fault"),
    [("2 * (beds + 1", "')' is missing"), ("min(beds 4)", "')' is missing"), ("mean(beds)", "no function 'mean'")],
)
def test_a_slip_in_a_formula_is_named(formula, fault):
    with pytest.raises(InputError, match=re.escape(fault)):
        run(document(rules=[{"components": [{"fixed": formula}]}]), "code,beds", "A,1")


def test_nan_is_no_amount():
    with pytest.raises(InputError, match="NaN is not a number"):
        run(document(rules=[{"components": [float("nan")]}]), "code", "A")


def test_a_figure_that_only_the_votes_need_is_asked_of_the_member_who_lacks_it():
    found = run(document(rules=[{"components": [100], "votes": "beds"}]), "code,beds", "M1,2", "M2,")
    (fault,) = found.faults
    assert (fault.count("M2"), "beds" in fault, found.fees) == (1, True, ())


def test_the_command_prints_each_fee_or_ends_with_the_faults(tmp_path):
    tariff, members = tmp_path / "tariff.json", tmp_path / "members.csv"
    rules = [{"components": [{"per_unit": "beds", "amount": "if(year = 2031, 7, 9)"}]}]
    tariff.write_text(json.dumps(document(rules=rules, valid_from="2031-01-01")), encoding="utf-8-sig")
    command = ["preview", str(tariff), str(members)]
    members.write_text("code,beds\nM1,11\n", encoding="utf-8")
    assert "77.00" in CliRunner().invoke(dues_group, command).stdout
    assert "99.00" in CliRunner().invoke(dues_group, [*command, "--year", "2032"]).stdout
    members.write_text("code,beds\nM1,11\nM2,\n", encoding="utf-8")
    refused = CliRunner().invoke(dues_group, command)
    assert (refused.exit_code, refused.stdout) == (1, "")
    assert "M2" in refused.stderr
