"""Schedules as associations print them (sources beside each), amounts reckoned by hand or taken from their examples."""

from tests.rules.tariffs.material import amounts, document, joining, run
from tests.support.tariffs import BY_STAFF, HOME_CARE, NEW_MEMBERS


def test_a_base_and_a_rate_for_what_lies_above_it():
    found = amounts(HOME_CARE, "code,revenue", "A,100000", "B,1000000", "C,5000000", "D,10000000", "E,99000000")
    # its own examples: 2,626; 5,252 + 984; 7,036 + 502.50
    assert found == {"A": "572", "B": "2626", "C": "6236", "D": "7539", "E": "7772"}
    (step, *_rest) = run(HOME_CARE, "code,revenue", "C,5000000").fees[0].steps
    assert step.text.endswith("5,252.00 + 3,000,000 x 0.000328 above 2,000,000 = 6,236.00")


def test_part_time_staff_counts_in_parts_between_bands_as_they_are_printed():
    rows = ["A,,,2020,9,1,0,0", "B,city,,2020,,,,", "C,,supporting,2020,,,,", "D,,,2026-04-10,20,1,1,1"]
    found = amounts(BY_STAFF, "code,kind,class,joined,full_time,to_30_hours,to_20_hours,minor", *rows)
    # 9.75 is not yet 10; nine of twelve months of 1,000
    assert found == {"A": "650", "B": "0", "C": "650", "D": "750"}


def test_slices_from_one_number_to_the_next():
    hotel = {
        "bands": "rooms",
        "mode": "sliced",
        "steps": [{"from": 1, "to": 20, "amount": 460}, {"from": 21, "rate": "18.50"}],
    }
    shop = {
        "bands": "employees",
        "mode": "sliced",
        "steps": [{"from": 1, "to": 5, "rate": 90}, {"from": 6, "to": 55, "rate": "16.50"}, {"from": 56, "rate": 13}],
    }
    chamber = document(
        source="northamptonchamber.com, how dues are calculated",
        rules=[{"for": {"kind": "hotel"}, "components": [hotel]}, {"components": [shop]}],
    )
    found = amounts(chamber, "code,kind,rooms,employees", "A,hotel,20,", "B,hotel,45,", "C,shop,,3", "D,shop,,65")
    # 460; 460 + 25 x 18.50; 3 x 90; 5 x 90 + 50 x 16.50 + 10 x 13
    assert found == {"A": "460", "B": "922.50", "C": "270", "D": "1405"}


def test_rates_for_every_started_thousand_above_a_limit():
    steps = [
        {"to": "1 m", "amount": 500},
        {"to": "10 m", "amount": 500, "rate": "0.40"},
        {"amount": 4100, "rate": "0.10"},
    ]
    part = {"bands": "payroll", "mode": "excess", "per": 1000, "steps": steps}
    found = amounts(document(rules=[{"components": [part]}]), "code,payroll", "A,1000000", "B,1000001", "C,12000000")
    assert found == {"A": "500", "B": "500.40", "C": "4300"}
    exact = document(rules=[{"components": [part | {"count": "exact"}]}])
    assert amounts(exact, "code,payroll", "B,1001500") == {"B": "500.60"}


HOUSES = [(0, 3, "25.00"), (4, 10, "35.60"), (11, 20, "59.70"), (21, 35, "96.10")]
HOUSE = [*({"from": low, "to": high, "amount": fee} for low, high, fee in HOUSES), {"from": 36, "amount": "133.60"}]


def test_a_second_house_at_half_its_own_fee_with_prices_that_follow_an_index():
    inns = document(
        source="dehoga-hamburg.de, Beitragsordnung",
        units={"staff": {"fractions": True}, "staff_of_second": {"fractions": True, "default": 0}},
        rules=[
            {
                "components": [
                    {"bands": "staff", "steps": HOUSE, "times": 12},
                    {"bands": "staff_of_second", "steps": HOUSE, "times": 6, "when": "staff_of_second > 0"},
                ],
                "joining_fee": 38,
            }
        ],
        indexation={"table": {"2024": 100, "2025": "102.2"}, "rounding": "half up to 0.10"},
    )
    rows = ["A,2020,3.5,", "B,2025-05-01,25,8"]
    # 25.55 -> 25.60 x 12; 98.2142 -> 98.20 x 12 + 36.3832 -> 36.40 x 6
    found = amounts(inns, "code,joined,staff,staff_of_second", *rows, year=2025)
    assert found == {"A": "307.20", "B": "1396.80"}
    assert joining(inns, "code,joined,staff,staff_of_second", *rows, year=2024) == {"A": "0"}


def test_income_groups_with_two_thirds_for_a_country_with_several_institutes():
    rule = {
        "components": [{"table": "income_group", "amounts": {"low": 500, "middle": 1500, "high": 3000}}],
        "after_cap": [{"discount": "100/3", "when": "class == 'associate' or institutes > 1"}],
        "rounding": "half up to 1",
    }
    network = document(source="ianphi.org, proposal of 2010", currency="USD", rules=[rule])
    found = amounts(
        network, "code,class,income_group,institutes", "A,full,high,1", "B,associate,middle,1", "C,full,low,2"
    )
    assert found == {"A": "3000", "B": "1000", "C": "333"}


def test_a_start_up_pays_more_each_year():
    slide = [
        {"name": f"Year {nth}", "when": "start_up", "annual_fees": nth, "share": f"{25 * nth}%"} for nth in (1, 2, 3)
    ]
    tariff = document(rules=[{"components": [600, {"per_unit": "beds", "amount": 10}]}], reliefs=slide)
    rows = ["A,2026-01-01,yes,40", "B,2025-03-01,yes,40", "C,2024-03-01,yes,40", "D,2023-01-01,yes,40"]
    assert amounts(tariff, "code,joined,start_up,beds", *rows) == {"A": "250", "B": "500", "C": "750", "D": "1000"}


def test_a_table_printed_from_the_largest_down():
    steps = [{"from": 500, "amount": 3000}, {"from": 200, "to": 499, "amount": 2000}, {"below": 200, "amount": 1000}]
    tariff = document(rules=[{"components": [{"bands": "beds", "steps": steps}]}])
    assert amounts(tariff, "code,beds", "A,500", "B,499", "C,200", "D,199") == {
        "A": "3000",
        "B": "2000",
        "C": "2000",
        "D": "1000",
    }


START_UPS = document(rules=[{"components": [2000]}], start_up={"annual_fees": 3, "amount": 600})


def test_reliefs_for_everybody_and_for_start_ups_need_no_condition():
    found = amounts(NEW_MEMBERS, "code,joined", "A,2026-02-01", "B,2025-02-01", "C,2020")
    assert found == {"A": "500", "B": "750", "C": "900"}
    assert amounts(START_UPS, "code,start_up,joined", "A,yes,2026", "B,no,2026") == {"A": "600", "B": "2000"}


def test_a_yes_and_a_number_are_compared_with_texts_as_they_are_written():
    rules = [
        {"when": "teaching == 'yes' and tier == '1'", "components": [100]},
        {"when": "teaching == 'true' or tier in ('2', '3')", "components": [200]},
        {"components": [300]},
    ]
    rows = ["A,yes,1", "B,yes,9", "C,no,3", "D,no,1"]
    found = amounts(document(rules=rules), "code,teaching,tier", *rows)
    assert found == {"A": "100", "B": "200", "C": "200", "D": "300"}
