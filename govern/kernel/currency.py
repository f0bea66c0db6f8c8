"""Money: integer minor units with an ISO 4217 currency. There is no float and no Decimal in the books. Pure."""

from dataclasses import dataclass
from fractions import Fraction

# ISO 4217 exponents that are not 2; every other currency has two decimals.
_EXPONENTS = {
    **dict.fromkeys(("BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "VND", "VUV"), 0),
    **dict.fromkeys(("XAF", "XOF", "XPF"), 0),
    **dict.fromkeys(("BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND"), 3),
}
NOT_IN_HUNDREDTHS = tuple(_EXPONENTS)


def exponent(currency: str) -> int:
    """Decimal places of ``currency``: 2 unless ISO 4217 says 0 or 3."""
    return _EXPONENTS.get(currency, 2)


@dataclass(frozen=True, slots=True)
class Money:
    """``minor`` integer minor units of ``currency``."""

    minor: int
    currency: str


def major_text(minor: int, currency: str) -> str:
    """``53042_00`` EUR -> ``"53042.00"``: plain digits with a dot, for files and formulas."""
    places = exponent(currency)
    sign = "-" if minor < 0 else ""
    digits = str(abs(minor)).rjust(places + 1, "0")
    return f"{sign}{digits[:-places]}.{digits[-places:]}" if places else sign + digits


def grouped(minor: int, currency: str) -> str:
    """``2160_00`` EUR -> ``2,160.00``: for sentences."""
    whole, dot, decimals = major_text(abs(minor), currency).partition(".")
    return f"{'-' if minor < 0 else ''}{int(whole):,}{dot}{decimals}"


def round_half_up(amount: Fraction) -> int:
    """Nearest whole minor unit, halves away from zero: how tariffs round."""
    sign = -1 if amount < 0 else 1
    return sign * int((abs(amount) * 2 + 1) // 2)
