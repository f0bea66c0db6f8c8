"""How a tariff rounds, and how a sum is split without losing a minor unit. Pure; amounts: fractions of major units."""

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from math import floor

from govern.kernel.messages import gettext as _


@dataclass(frozen=True, slots=True)
class Rounding:
    """To the nearest multiple of ``step``; ``mode`` says what happens to what lies between (away from zero is up)."""

    mode: str
    step: Fraction

    def apply(self, amount: Fraction) -> Fraction:
        """Return the amount rounded. A negative one is rounded as its absolute value is."""
        return Fraction(self.count_steps(amount) * self.step.numerator, self.step.denominator)

    def count_steps(self, amount: Fraction) -> int:
        """Return the rounded amount as a number of steps, such as cents."""
        # In integers: a fee is rounded a dozen times, and most of those amounts are round already.
        divisor = amount.denominator * self.step.numerator
        whole, rest = divmod(abs(amount.numerator) * self.step.denominator, divisor)
        if rest and _rounds_up(self.mode, whole, Fraction(rest, divisor)):
            whole += 1
        return -whole if amount.numerator < 0 else whole

    def words(self) -> str:
        """Return the rounding in words, such as ``rounded half up to 5``."""
        return {
            "half_up": _("rounded half up to %(step)s", step=figure(self.step)),
            "half_even": _("rounded half even to %(step)s", step=figure(self.step)),
            "half_down": _("rounded half down to %(step)s", step=figure(self.step)),
            "up": _("rounded up to %(step)s", step=figure(self.step)),
            "down": _("rounded down to %(step)s", step=figure(self.step)),
        }[self.mode]


def _rounds_up(mode: str, whole: int, rest: Fraction) -> bool:
    """Return whether ``whole`` steps and a ``rest`` of one are rounded to one step more."""
    if mode == "down":
        return False
    if mode == "up":
        return True
    half = Fraction(1, 2)
    if rest != half:
        return rest > half
    if mode == "half_even":
        return whole % 2 == 1
    return mode == "half_up"


def split(minor: int, shares: Sequence[Fraction]) -> list[int]:
    """Divide an amount by shares that sum to 1, into whole minor units. The last part takes the rest."""
    parts = [minor * share.numerator // share.denominator for share in shares[:-1]]
    return [*parts, minor - sum(parts)]


def apportion(minor: int, weights: Sequence[Fraction]) -> list[int]:
    """Divide an amount by weights into whole minor units, by the largest remainders. On a tie the first gets one more.

    ValueError when nothing weighs anything.
    """
    total = sum(weights, Fraction(0))
    if total <= 0:
        raise ValueError("nothing weighs anything")
    exact = [minor * weight / total for weight in weights]
    parts = [floor(part) for part in exact]
    left_over = minor - sum(parts)
    largest_rest_first = sorted(range(len(parts)), key=lambda nth: (parts[nth] - exact[nth], nth))
    for nth in largest_rest_first[:left_over]:
        parts[nth] += 1
    return parts


def plain(number: Fraction) -> str:
    """Return a number as short as it can be written exactly: ``5``, ``0.05`` or ``1/3``."""
    if number.denominator == 1:
        return str(number.numerator)
    # A fraction has a finite decimal form only if its denominator is made of twos and fives.
    rest = number.denominator
    twos = 0
    while rest % 2 == 0:
        rest //= 2
        twos += 1
    fives = 0
    while rest % 5 == 0:
        rest //= 5
        fives += 1
    if rest != 1:
        return str(number)
    places = max(twos, fives)
    digits = str(abs(number.numerator) * 10**places // number.denominator).rjust(places + 1, "0")
    sign = "-" if number < 0 else ""
    return f"{sign}{digits[:-places]}.{digits[-places:]}"


def figure(number: Fraction, places: int = 0) -> Decimal | str:
    """Return a number for a sentence, with at least so many decimals; as ``1/3`` where they would have no end."""
    text = plain(number)
    if "/" in text:
        return text
    _whole, _point, decimals = text.partition(".")
    if len(decimals) < places:
        return Decimal(text).quantize(Decimal(1).scaleb(-places))
    return Decimal(text)
