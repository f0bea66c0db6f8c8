"""The small amount that a new cluster is offered. Pure."""

from govern.kernel.currency import exponent

USUAL = 20
"""About what a bank keeps of a transfer from abroad, in euros or dollars."""
IN_OTHER_CURRENCIES = {
    100: "AED BRL CNY DKK ILS MYR PEN PLN QAR RON SAR",
    200: "HKD MAD NOK SEK",
    400: "CZK MXN ZAR",
    800: "DOP EGP MZN PHP THB TRY TWD UYU",
    2000: "CVE INR ISK JPY KES RSD",
    8000: "CRC HUF",
    20_000: "AOA ARS CLP KRW",
    80_000: "COP IDR PYG VND",
}


def usual_small_amount(currency: str) -> int:
    """Return the proposal in minor units. It need only be of the right size."""
    major = next((major for major, codes in IN_OTHER_CURRENCIES.items() if currency in codes.split()), USUAL)
    return int(major * 10 ** exponent(currency))
