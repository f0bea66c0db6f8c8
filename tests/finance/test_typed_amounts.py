"""Amounts as a form reads them, by the language of the reader."""

from itertools import product

import pytest
from flask_babel import force_locale

from govern.kernel.errors import InputError
from govern.web import formats
from govern.web.amounts import amount_for_form, minor_typed, read_number

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("language", "text", "minor"),
    [
        ("pt_PT", "1 234,50", 123450),
        ("pt_PT", "1.234,50", 123450),
        ("pt_PT", "1234.50", 123450),
        ("pt_PT", "1.234", 123400),
        ("en", "1,234.50", 123450),
    ],
)
def test_an_amount_is_read_as_its_reader_writes_it(lite_app, language, text, minor):
    with lite_app.test_request_context(), force_locale(language):
        assert minor_typed(text, "EUR") == minor


@pytest.mark.parametrize("text", ["", " ", "muito", "1,234"])
def test_what_is_no_amount_is_refused_in_portuguese_too(lite_app, text):
    with lite_app.test_request_context(), force_locale("pt_PT"), pytest.raises(InputError):
        minor_typed(text, "EUR")


def test_an_empty_amount_is_asked_for_without_a_way_to_write_it(lite_app):
    with lite_app.test_request_context(), pytest.raises(InputError, match=r"^Enter the amount\.$"):
        minor_typed(" ", "EUR")


@pytest.mark.parametrize(
    ("language", "text", "number"),
    [
        ("pt_PT", "2.100", "2100"),
        ("pt_PT", "2 100,50", "2100.50"),
        ("pt_PT", "12,50", "12.50"),
        ("pt_PT", "0.125", "0.125"),
        ("pt_PT", "2.5", "2.5"),
        ("pt_PT", "max(beds, 10)", "max(beds, 10)"),
        ("pt_PT", "", ""),
        ("en", "2,100", "2100"),
        ("en", "1,25,000", "125000"),
        ("en", "1,00,00,000.50", "10000000.50"),
        ("pt_PT", "1,25,000", "125000"),
        ("en", "12,50", "12.50"),
        ("en", "2.500,-", "2500.00"),
        ("en", "0,125", "0.125"),
        ("en", "1.250,00 EUR", "1250.00"),
        ("en", "3'000.\N{EN DASH}", "3000.00"),
        ("en", "-1,500", "-1500"),
        ("en", "1.1250", "1.1250"),
        ("en", "1/2", "1/2"),
        ("en", "(5)", "(5)"),
        ("en", "min(1,250)", "min(1,250)"),
    ],
)
def test_a_number_of_a_tariff_is_read_as_its_reader_writes_it(lite_app, language, text, number):
    with lite_app.test_request_context(), force_locale(language):
        assert read_number(text, "EUR") == number


@pytest.mark.parametrize(
    ("language", "text", "currency", "minor"),
    [
        ("en", "12,500", "EUR", 12_500_00),
        ("en", " 1,250,000 ", "EUR", 1_250_000_00),
        ("en", "12,50", "EUR", 12_50),
        ("en", "60,00 Euro", "EUR", 60_00),
        ("en", "1,25,000", "INR", 125_000_00),
        ("en", "Rs. 1,25,000.50", "INR", 125_000_50),
        ("en", "45.000,00 TL", "TRY", 45_000_00),
        ("en", "$18,560.00", "MXN", 18_560_00),
        ("en", "500,000", "KRW", 500_000),
        ("pt_PT", "500,000원", "KRW", 500_000),
        ("en", "1.520", "KWD", 1520),
        ("pt_PT", "750,125", "JOD", 750_125),
    ],
)
def test_a_form_reads_what_a_file_may_say(lite_app, language, text, currency, minor):
    with lite_app.test_request_context(), force_locale(language):
        assert minor_typed(text, currency) == minor


@pytest.mark.parametrize("text", ["1.520", "12.000", "-1.250", "1,25.00", "12 5", "1e30", "٣", "45 TL", "1" + "0" * 13])
def test_what_can_be_two_amounts_or_is_none_in_euros_is_refused(lite_app, text):
    with lite_app.test_request_context(), force_locale("en"), pytest.raises(InputError):
        minor_typed(text, "EUR")


@pytest.mark.parametrize(
    ("language", "shown"), [("en", "2750.00"), ("pt_PT", "2750,00"), ("es", "2750,00"), ("tr", "2750,00")]
)
def test_an_amount_is_filled_in_as_its_reader_writes_it_and_read_back_unchanged(lite_app, language, shown):
    with lite_app.test_request_context(), force_locale(language):
        assert amount_for_form(2750_00, "EUR") == shown
        for currency, minor in product(("EUR", "JPY", "KWD"), (1, 100, 1000, 1250, 275_000, 1_250_000, 123_456_789)):
            assert minor_typed(amount_for_form(minor, currency), currency) == minor
            # The tables of a budget are filled in with thousands separators.
            assert minor_typed(formats.current().amount(minor, currency), currency) == minor
