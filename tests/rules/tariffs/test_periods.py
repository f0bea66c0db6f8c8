"""Fee scales by the month, quarter or half-year."""

import json
from datetime import date

import pytest

from govern.kernel.errors import InputError
from govern.tariffs import as_json, read_tariff
from tests.rules.tariffs.material import amounts, document, joining, run

HEADER = "name,joined,left"
STAYER = "Stayer,2020-01-15,"


def scale(fee="166.67", **terms):
    return document(**{"period": "month", "due": "01-15", "rules": [{"components": [{"fixed": fee}]}]} | terms)


def instalments(tariff, row):
    (member,) = json.loads(as_json(run(tariff, HEADER, row, year=2027)))["members"]
    return [(part["due"], part["amount"]) for part in member["instalments"]]


@pytest.mark.parametrize(
    ("row", "months"),
    [
        (STAYER, range(1, 13)),
        ("Joiner,2027-07-01,", range(7, 13)),
        ("Late joiner,2027-07-31,", range(7, 13)),
        ("Leaver,2020-01-15,2027-06-30", range(1, 7)),
        ("Late leaver,2020-01-15,2027-07-01", range(1, 8)),
        ("Visitor,2027-03-20,2027-04-02", range(3, 5)),
    ],
)
def test_a_member_pays_the_usual_amount_for_each_of_its_months(row, months):
    assert instalments(scale(), row) == [(f"2027-{month:02}-15", "166.67") for month in months]


@pytest.mark.parametrize(
    ("terms", "days"),
    [
        ({"period": "quarter", "due": "02-28"}, ["02-28", "05-28", "08-28", "11-28"]),
        ({"period": "quarterly", "due": "10-31"}, ["01-31", "04-30", "07-31", "10-31"]),
        ({"period": "half_year", "due": None}, ["01-01", "07-01"]),
        ({"period": "year"}, ["01-15"]),
    ],
)
def test_each_period_is_due_at_the_same_place(terms, days):
    assert instalments(scale(**terms), STAYER) == [(f"2027-{day}", "166.67") for day in days]


def test_the_fee_of_a_period_is_capped_and_rounded_before_it_is_multiplied():
    rule = {"components": [{"per_unit": "beds", "amount": "0.333"}], "cap": 20}
    found = amounts(scale(rules=[rule]), "code,beds", "small,10", "large,100")
    assert found == {"small": "39.96", "large": "240"}


def test_the_lines_of_a_bill_add_up_and_name_the_periods():
    (fee,) = run(scale(period="quarter"), HEADER, "Joiner,2027-05-02,", year=2027).fees
    assert [step.minor for step in fee.steps] == [None, 500_01]
    assert fee.steps[-1].text.values["first"] == date(2027, 4, 1)
    assert fee.steps[-1].text.endswith("3 quarters x 166.67 = 500.01")


def test_votes_and_joining_fees_go_by_the_year():
    votes = {"bands": [{"below": 400, "votes": 1}, {"votes": 2}]}
    tariff = scale(40, votes=votes, joining_fee={"annual_fees": "1/2"})
    assert run(tariff, HEADER, STAYER, year=2027).votes == (2,)
    assert joining(tariff, "code,joined", "new,2027-12-01", year=2027) == {"new": "240"}


def test_free_months_remove_the_first_instalments():
    tariff = scale(40, reliefs=[{"name": "Welcome", "for": "all", "months": 3, "share": 0}])
    assert instalments(tariff, "Joiner,2027-08-01,") == [("2027-11-15", "40.00"), ("2027-12-15", "40.00")]


@pytest.mark.parametrize(
    ("terms", "place"),
    [
        ({"period": "week"}, "period"),
        ({"instalments": [{"due": "02-01"}, {"due": "08-01"}]}, "instalments"),
        ({"early_payment": {"until": "01-31", "percent": 5}}, "early_payment"),
        ({"proration": "day"}, "proration.by"),
        ({"rules": [{"components": [40], "proration": "none"}]}, "rules[1].proration.by"),
        ({"reliefs": [{"for": "all", "months": 6, "share": "1/2"}]}, "reliefs[1].months"),
        ({"rules": [{"components": [{"share_of": 1000}]}]}, "share_of"),
    ],
)
def test_terms_that_would_make_the_periods_unequal_are_refused(terms, place):
    with pytest.raises(InputError) as refused:
        read_tariff(scale(**terms))
    assert [fault.partition(": ")[0] for fault in refused.value.faults] == [place]
