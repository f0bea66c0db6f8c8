"""What a year still needs is asked by name, member by member: nobody is asked for what its fee does not read."""

import json

from govern.tariffs import Payer, gaps_of, lacks_any, read_tariff
from tests.rules.tariffs.material import document

TARIFF = document(
    name="Beds and turnover",
    rules=[
        {"for": "HOS", "components": [{"per_unit": "beds", "amount": 10}, {"formula": "turnover / 1000"}]},
        {"for": "HOT", "components": [{"per_unit": "rooms", "amount": 5}]},
        {"for": "OLD", "components": [{"formula": "if(age < 3, 100, 200)"}]},
        {"components": [{"fixed": 100}]},
    ],
)


def gaps(*members):
    made = read_tariff(json.dumps(TARIFF))
    payers = [Payer(code, f"Member {code}", (category,), facts=facts) for code, category, facts in members]
    return [(gap.payer.code, gap.key) for gap in gaps_of(made, payers, 2027)]


def test_every_figure_that_a_fee_reads_is_asked():
    found = gaps(
        ("M1", "HOS", {}),
        ("M2", "HOS", {"beds": "20"}),
        ("M3", "HOT", {"beds": "20"}),
        ("M4", "HOT", {"rooms": "40"}),
        ("M5", "TRV", {}),
    )
    assert found == [("M1", "beds"), ("M1", "turnover"), ("M2", "turnover"), ("M3", "rooms")]


def test_what_cannot_be_meant_is_no_missing_figure():
    assert gaps(("M1", "HOS", {"beds": "-3", "turnover": "500"})) == []


def test_a_fee_by_age_asks_for_the_day_of_founding():
    assert gaps(("M1", "OLD", {})) == [("M1", "founded")]


def test_a_member_lacks_only_what_its_fee_reads_and_it_has_not_declared():
    made = read_tariff(json.dumps(TARIFF))
    silent = Payer("M1", "Member M1", ("HOS",))
    with_beds = Payer("M2", "Member M2", ("HOS",), facts={"beds": "20"})
    keys = ("beds", "turnover", "rooms")
    assert [lacks_any(made, silent, 2027, {key}) for key in keys] == [True, True, False]
    assert [lacks_any(made, with_beds, 2027, {key}) for key in keys] == [False, True, False]
