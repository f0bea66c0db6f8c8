"""What is proposed for a country."""

from datetime import date

import pytest

from govern.kernel.conventions import currency_of


@pytest.mark.parametrize(("day", "currency"), [(date(2025, 12, 31), "BGN"), (date(2026, 1, 1), "EUR")])
def test_bulgaria_has_the_euro_from_2026(day, currency):
    assert currency_of("BG", day) == currency


def test_no_currency_that_was_withdrawn_since_2020_is_proposed():
    # Zimbabwe has two, so the founder chooses.
    expected = {"BG": "EUR", "CU": "CUP", "CW": "XCG", "HR": "EUR", "SL": "SLE", "SX": "XCG", "ZW": ""}
    assert {country: currency_of(country, date(2026, 11, 20)) for country in expected} == expected
