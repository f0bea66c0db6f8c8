"""Check digits of accounts that are typed as free text."""

import pytest

from govern.finance.invoices.rules.check_digits import check_account_digits
from govern.kernel.errors import InputError


@pytest.mark.parametrize(
    ("country", "text"),
    [
        ("MX", "Cuenta 0118359722, CLABE: 032 180 00011835971 9"),
        ("MX", "032180000118359719"),
        ("AR", "2850590940090418135201"),
        ("ES", "1234-1234-16 1234567890"),
        ("PT", "NIB 0002 0123 1234 5678 9015 4"),
        ("PT", "Caixa PT50 0002 0123 1234 5678 9015 4"),
        ("TR", "Ziraat, IBAN: TR33 0006 1005 1978 6457 8413 26"),
        ("NO", "8601.11.17947"),
        ("US", "Account 123456789, routing number 021000021"),
    ],
)
def test_a_wrong_or_missing_digit_is_refused(country, text):
    check_account_digits(f"{text} for dues", country)
    slips = [text[:-1] + "5"]
    if country != "NO":
        slips.append(text[:-1])
    for slip in slips:
        with pytest.raises(InputError):
            check_account_digits(slip, country)


@pytest.mark.parametrize(
    ("country", "text"),
    [("PT", "DE89370400440532013000"), ("IN", "SBI 032180000118359718"), ("MX", "BBVA, cuenta 0118359722")],
)
def test_an_account_of_another_kind_passes(country, text):
    check_account_digits(text, country)
