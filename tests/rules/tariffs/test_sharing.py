"""A budget that members share by what they count: the parts sum to it, whoever joins late or has a relief."""

import json
from fractions import Fraction

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from govern.kernel.errors import InputError
from govern.tariffs import compute_all, figures_read, read_roster, read_tariff
from govern.tariffs.rounding import apportion
from tests.rules.tariffs.material import amounts, document, joining, run
from tests.support.selection import examples
from tests.support.tariffs import BUDGET

VOTES = document(
    name="By votes",
    rules=[
        {"for": "A", "components": [{"share_of": "if(year < 2027, 1000, 1100)", "by": "votes"}], "votes": 2},
        {"components": [{"share_of": "if(year < 2027, 1000, 1100)", "by": "votes"}], "votes": 1},
    ],
)
HEADER = "code,category,beds,chairs,joined,start_up"


def test_the_parts_sum_to_the_total():
    rows = ["A,HOS,100,,2019-01-01,", "B,HOS,50,,2019-01-01,", "C,CLI,,25,2019-01-01,", "D,CLI,,50,2019-01-01,"]
    assert amounts(BUDGET, HEADER, *rows) == {"A": "3433.33", "B": "1766.67", "C": "1716.67", "D": "3383.33"}
    found = run(BUDGET, HEADER, *rows)
    assert sum(fee.amount_minor for fee in found.fees) == 10000_00 + 2 * 100_00 + 100_00
    assert [step.text for step in found.fees[1].steps][1] == (
        "Running costs: 50 of 300 beds that share 10,000.00 = 1,666.67"
    )
    assert found.fees[2].steps[1].text == "1 of 2 members that share 100.00 = 50.00"


def test_who_joins_late_or_starts_up_counts_for_less_and_the_others_bear_it():
    rows = ["A,HOS,100,,2019-01-01,", "B,HOS,100,,2026-08-01,", "C,HOS,100,,2025-01-01,yes"]
    fees = run(BUDGET, HEADER, *rows).fees
    assert [fee.steps[1].minor for fee in fees] == [5000_00, 2500_00, 2500_00]
    assert fees[1].steps[1].text == "Running costs: 100 beds for 1/2, so 50 of 200 beds that share 10,000.00 = 2,500.00"
    assert joining(BUDGET, HEADER, *rows)["B"] == "5100", "an annual fee on joining is a whole one"


def test_who_is_assessed_later_pays_by_the_same_measure():
    made = read_tariff(json.dumps(BUDGET))
    roster, _left_out = read_roster(f"{HEADER}\nA,HOS,100,,,\nB,HOS,100,,,\nC,HOS,50,,,".encode())
    (late,), faults = compute_all(made, roster[2:], 2026, among=roster[:2])
    assert (late.steps[1].minor, faults) == (2500_00, [])


def test_a_total_is_shared_by_votes_that_the_rules_give():
    assert amounts(VOTES, "code,category", "X,A", "Y,B") == {"X": "666.67", "Y": "333.33"}
    assert amounts(VOTES, "code,category", "X,A", "Y,B", year=2027) == {"X": "733.33", "Y": "366.67"}
    assert figures_read(read_tariff(json.dumps(VOTES))) == []


def test_one_missing_figure_is_named_once_and_stops_the_run():
    found = run(BUDGET, HEADER, "A,HOS,100,,2019-01-01,", "B,HOS,,,2019-01-01,", "C,CLI,,3,2019-01-01,")
    assert [fault.partition(".")[0] for fault in found.faults] == ["B: the number of beds for 2026 is missing"]
    empty = run(BUDGET, HEADER, "A,HOS,0,,2019-01-01,")
    assert empty.faults == ("Nobody counts anything by which Running costs could be shared.",)


@pytest.mark.parametrize(
    ("rule", "fault"),
    [
        ({"components": [{"share_of": "beds * 2"}]}, "the same for all members"),
        ({"components": [{"share_of": 10, "cap": 5}]}, "cannot have its own rounding, cap or floor"),
        ({"components": [{"share_of": 10}, {"share_of": 11}]}, "can have only one total"),
        ({"components": [{"share_of": 10}], "sites": "sites"}, "cannot be charged per site"),
        ({"components": [{"share_of": 10}], "proration": {"by": "day", "apply": "after_cap"}}, "before the cap"),
        ({"components": [{"share_of": 10, "by": "votes"}]}, '"votes": 1'),
        ({"components": [1], "after_cap": [{"share_of": 10}]}, 'only allowed in the "components" of a rule'),
    ],
)
def test_what_would_leave_a_rest_is_refused(rule, fault):
    with pytest.raises(InputError, match=fault):
        read_tariff(json.dumps(document(rules=[rule])))


@pytest.mark.slow
@settings(max_examples=examples(200))
@given(st.integers(0, 10**12), st.lists(st.fractions(0, 10**6), min_size=1, max_size=40).filter(any))
def test_parts_sum_to_the_whole_and_nobody_is_off_by_a_unit(minor, weights):
    parts = apportion(minor, weights)
    exact = [Fraction(minor) * weight / sum(weights) for weight in weights]
    assert sum(parts) == minor
    assert all(abs(part - one) < 1 for part, one in zip(parts, exact, strict=True))
