"""Currencies as bank files name them: by code, by sign, by word."""

import re


def _codes(words: str) -> frozenset[str]:
    return frozenset(words.split())


CURRENCIES = _codes(
    "AED ALL ARS AUD BAM BGN BHD BRL CAD CHF CLP CNY COP CZK DEM DKK EGP EUR GBP HKD HRK HUF IDR ILS INR "
    "ISK JOD JPY KES KRW KWD LYD MAD MXN MYR NGN NOK NZD OMR PEN PHP PLN QAR RON RSD RUB SAR SEK SGD THB "
    "TND TRY TWD UAH USD VND XAF XOF ZAR"
)
DOLLAR = "$"
SHARED = {
    DOLLAR: _codes("ARS AUD BBD BSD BZD CAD CLP COP FJD HKD JMD MXN NAD NZD SGD TTD TWD USD UYU XCD"),
    "Rs": _codes("INR LKR MUR NPR PKR"),
}
"""Signs that several currencies write."""
SIGNS = {
    "€": "EUR",
    "£": "GBP",
    "¥": "JPY",
    "₺": "TRY",
    "₹": "INR",
    "zł": "PLN",
    "Kč": "CZK",
    "Ft": "HUF",
    "TL": "TRY",
    "₩": "KRW",
    "원": "KRW",
    "฿": "THB",
    "บาท": "THB",
    "₫": "VND",
    "₪": "ILS",
    "₱": "PHP",
    "JD": "JOD",
    "RM": "MYR",
    "Rp": "IDR",
    "Rs.": "Rs",
    "Rs": "Rs",
    "R$": "BRL",
    "US$": "USD",
    DOLLAR: DOLLAR,
}
"""Signs in the order they are looked for: the dollar's, which stands in others, last."""


def same_currency(stated: str | None, currency: str) -> bool:
    """Whether what a file states can be ``currency``: it may name none, or write $, as many countries do."""
    return stated in {None, currency} or currency in SHARED.get(stated or "", ())


def currency_of(cell: str) -> str | None:
    """The currency that a cell names and nothing else."""
    plain = cell.strip(" .")
    if plain.casefold() in {"euro", "euros"}:
        return "EUR"
    return plain.upper() if re.fullmatch(r"[A-Za-z]{3}", plain) else SIGNS.get(plain)


def currency_in(heading: str) -> str | None:
    """The currency a heading such as "Betrag (EUR)" or "Amount CZK" names."""
    for found in re.finditer(r"\b[A-Z]{3}\b", heading):
        if found[0] in CURRENCIES:
            return found[0]
    words = re.findall(r"\w+", heading)
    return next((code for sign, code in SIGNS.items() if sign in (words if sign.isalpha() else heading)), None)
