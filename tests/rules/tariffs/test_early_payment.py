"""Less for who pays early: offered by a tariff, earned by what comes in, whatever the order in which it is recorded."""

import json
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.finance.dues.rules.discounts import Claim, Offer, find_earned_discounts
from govern.kernel.errors import InputError
from govern.tariffs import as_json, as_text, offers_of, read_tariff
from govern.tariffs.words import early_in_words
from tests.rules.tariffs.material import document, run

TARIFF = document(
    rules=[{"components": [999.90]}],
    due="02-28",
    early_payment=[
        {"until": "15 December", "percent": 5},
        {"until": "01-31", "percent": 2},
        {"days": 14, "amount": 30},
    ],
)


def days(*rows):
    return [(date.fromisoformat(day), minor) for day, minor in rows]


def test_what_is_offered_falls_and_is_rounded_half_up():
    tariff = read_tariff(json.dumps(TARIFF))
    # 5 % of 999.90 is 49.995; 15 December comes after the due date of February, so it is the one before.
    assert offers_of(tariff, 999_90, 2027, date(2026, 12, 1)) == days(("2026-12-15", 50_00), ("2027-01-31", 20_00))
    assert offers_of(tariff, 999_90, 2027, date(2027, 1, 20)) == days(("2027-02-03", 30_00))
    assert offers_of(tariff, 20_00, 2027, date(2027, 2, 20)) == []
    found = run(TARIFF, "code", "A", year=2027)
    assert json.loads(as_json(found))["members"][0]["early_payment"][1] == {"until": "2027-01-31", "amount": "979.90"}
    assert "if paid in full by 2026-12-15: 949.90" in as_text(found)
    assert early_in_words(tariff.early[0], tariff) == "5 % less for who pays everything by 15 December"


@pytest.mark.parametrize("row", [{"percent": 5}, {"until": "01-31"}, {"until": "01-31", "percent": 100}])
def test_an_offer_says_until_when_and_how_much(row):
    with pytest.raises(InputError, match="give either"):
        read_tariff(json.dumps(document(rules=[{"components": [1]}], early_payment=row)))


CLAIMS = [
    Claim(date(2026, 1, 10), 1000, [Offer(1, date(2026, 1, 31), 50), Offer(2, date(2026, 2, 15), 20)]),
    Claim(date(2026, 1, 20), 500, [Offer(3, date(2026, 2, 28), 10)]),
]


@pytest.mark.parametrize(
    ("received", "found"),
    [
        ([("2026-01-31", 950)], {1: "2026-01-31"}),
        ([("2026-01-31", 949)], {}),
        ([("2026-02-01", 980)], {2: "2026-02-01"}),
        ([("2025-12-01", 950), ("2026-02-28", 490)], {1: "2026-01-10", 3: "2026-02-28"}),
        ([("2026-02-20", 1490)], {3: "2026-02-20"}),
    ],
)
def test_a_discount_is_earned_when_all_up_to_its_invoice_is_paid(received, found):
    assert find_earned_discounts(CLAIMS, days(*received)) == {
        key: date.fromisoformat(day) for key, day in found.items()
    }


@given(st.lists(st.tuples(st.dates(date(2026, 1, 1), date(2026, 3, 1)), st.integers(1, 900)), max_size=6), st.randoms())
def test_the_order_of_recording_does_not_matter(received, chance):
    other = list(received)
    chance.shuffle(other)
    assert find_earned_discounts(CLAIMS, received) == find_earned_discounts(CLAIMS, other)
