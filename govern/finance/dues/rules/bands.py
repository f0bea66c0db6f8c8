"""Read the bands of a fee scale as statutes print them: "11 to 50 employees", "less than 2 million". Pure.

Whatever could be read in two ways is refused with its row.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import pairwise

from govern.bankfiles.currencies import CURRENCIES, currency_of
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.tariffs.rounding import figure
from govern.words import any_of, pattern_of, words_of

ReadNumber = Callable[[str], Fraction]
"""Reads digits and separators as the person writes them; InputError where they could be two numbers."""

WORDS = words_of("bands")
TIMES = {"billion": 10**9, "million": 10**6, "thousand": 10**3}
SIGNS = {
    "<=": "to",
    "\u2264": "to",
    ">=": "from",
    "\u2265": "from",
    "<": "below",
    ">": "above",
    "+": "from",
}
DIRECTIONS = {entry: key for key in ("to", "from", "below", "above") for entry in WORDS[key]} | SIGNS
DIRECTION = re.compile(rf"\b{any_of(DIRECTIONS.keys() - SIGNS)}\b|{any_of(SIGNS)}")
TIMES_WORD = any_of(entry for key in TIMES for entry in WORDS[key])
LONGEST_NUMBER = 30
BOTH_ENDS = 2


def number_pattern(*, with_blanks: bool) -> re.Pattern[str]:
    """Return a pattern for a number and a word such as "million". Only in a cell of its own can blanks group digits."""
    separators = " " if with_blanks else ""
    digits = rf"\d+(?:[{separators}\u00a0\u202f'\u2019]\d{{3}}(?!\d)|[.,]\d+)*"
    # A digit behind a letter, as in m2, belongs to the word.
    return re.compile(rf"(?<!\w)(?P<digits>{digits})(?:[ \u00a0]?(?P<times>{TIMES_WORD})\b)?")


@dataclass(frozen=True, slots=True)
class End:
    """Where a band begins or ends, and whether that number is still in it."""

    number: Fraction
    is_included: bool = True


@dataclass(frozen=True, slots=True)
class Limits:
    low: End | None = None
    high: End | None = None


class BandError(InputError):
    """A band that does not fit its neighbours; ``index`` counts from 0."""

    def __init__(self, index: int, message: str, cell: str = "limit") -> None:
        """Keep which band it is, and whether its "limit" or its "amount" is meant."""
        super().__init__(message)
        self.index = index
        self.cell = cell


def value_of(found: re.Match[str], read: ReadNumber, times: int = 1) -> Fraction:
    """Return a number that was found. ``times`` holds unless it has a word such as "million" of its own."""
    if len(found["digits"]) > LONGEST_NUMBER:
        raise not_a_number(found[0])
    return read(found["digits"]) * (times_of(found["times"]) if found["times"] else times)


def times_of(word: str) -> int:
    return next(times for key, times in TIMES.items() if _plain(word) in WORDS[key])


def _plain(words: str) -> str:
    return " ".join(fold(words).split())


def not_a_number(text: str) -> InputError:
    return InputError(_("%(text)s is not a number.", text=text.strip()[:40]))


def read_limits(text: str, read: ReadNumber, *, with_blanks: bool = True, times: int = 1) -> Limits:
    """Return the ends that a text gives to a band. A number alone is its upper end, and is included.

    ``times``: what a heading such as "Turnover (millions)" multiplies them by.
    """
    pattern = number_pattern(with_blanks=with_blanks)
    found = list(pattern.finditer(text))
    if not found or pattern_of("budget_units", "large").search(pattern.sub(" ", text)):
        raise not_a_number(text)
    for number in found:
        # A letter that sticks to a number is a slip, as in 1O.
        stuck = re.match(r"[^\W_]*", text[number.end() :])
        if stuck and stuck[0] and currency_of(stuck[0]) not in CURRENCIES:
            raise not_a_number(number[0] + stuck[0])
    if len(found) == 1:
        return _one_limit(value_of(found[0], read, times), directions_in(text))
    # "Up to 10" cannot be a lower end, so the second number is a further column.
    if len(found) > BOTH_ENDS or directions_in(text[: found[0].start()]) & {"to", "below"}:
        raise InputError(_("There are too many numbers. Enter only the limits of the band and one amount."))
    return _two_limits(found[0], found[1], read, times)


def directions_in(text: str) -> set[str]:
    """Return which of "to", "below", "from" and "above" a text says."""
    return {DIRECTIONS[_plain(words)] for words in DIRECTION.findall(text)}


def _one_limit(number: Fraction, directions: set[str]) -> Limits:
    if "below" in directions:
        return Limits(high=End(number, is_included=False))
    if "above" in directions:
        return Limits(low=End(number, is_included=False))
    if directions == {"from"}:
        return Limits(low=End(number))
    return Limits(high=End(number))


def _two_limits(first: re.Match[str], second: re.Match[str], read: ReadNumber, times: int) -> Limits:
    low = value_of(first, read, times)
    high = value_of(second, read, times)
    # In "2 to 10 million" both are millions, but not in "500,000 to 2 million".
    if second["times"] and not first["times"]:
        alike = value_of(first, read, times_of(second["times"]))
        low = alike if alike < high else low
    if low > high:
        raise InputError(_("The band's upper limit is below its lower limit."))
    directions = directions_in(first.string)
    return Limits(End(low, "above" not in directions), End(high, "below" not in directions))


def check_separators(amounts: Sequence[str]) -> None:
    """Refuse 600.00 among amounts such as 300.000. It has lost a zero, and would be read as six hundred."""
    for sign in ".,":
        has_thousands = any(re.search(rf"(?<!\d)0*[1-9]\d*[{sign}]\d{{3}}(?!\d)", amount) for amount in amounts)
        for index, amount in enumerate(amounts):
            if has_thousands and re.search(rf"\d[{sign}]\d\d?(?!\d)", amount):
                fault = _("Check this amount. The other amounts use “%(sign)s” as the thousands separator.", sign=sign)
                raise BandError(index, fault, cell="amount")


def upper_ends(bands: Sequence[Limits]) -> list[End | None]:
    """Return where each of these rising bands ends; None for an open last one. BandError where they do not meet."""
    if not bands:
        return []
    first = bands[0].low
    if first is not None and first.number > 1:
        gap = _(
            "No band covers values below %(number)s. Add a band, or start the first one at 0.",
            number=figure(first.number),
        )
        raise BandError(0, gap)
    ends: list[End | None] = []
    for index, (band, following) in enumerate(pairwise(bands)):
        end = band.high
        if end is None and following.low is not None:
            end = End(following.low.number, not following.low.is_included)
        if end is None:
            raise BandError(index, _("Enter a limit. You can leave it empty only for the last band."))
        if band.low is not None and end.number < band.low.number:
            raise BandError(index + 1, _("Each band must be higher than the one before."))
        _check_follows(end, following, index + 1)
        ends.append(end)
    return [*ends, bands[-1].high]


def _check_follows(end: End, band: Limits, index: int) -> None:
    """Refuse a band that does not begin where the one before it ends. "Up to 10" may be followed by 10 or by 11."""
    is_lower = band.high is not None and band.high.number <= end.number
    is_one_number = band.high == End(end.number) and not end.is_included
    if (is_lower and not is_one_number) or (band.low is not None and band.low.number < end.number):
        raise BandError(index, _("Each band must be higher than the one before."))
    if band.low is None:
        return
    if end == band.low == End(Fraction(0)):
        # Sharing a limit would leave the band before with nobody of its own. Its 0 is likely the number of a row.
        raise BandError(index, _("Each band must be higher than the one before."))
    may_skip = 1 if end.is_included and band.low.is_included else 0
    is_in_neither = not (end.is_included or band.low.is_included)
    if band.low.number > end.number + may_skip or is_in_neither:
        gap = _("There is a gap after the previous band, which ends at %(number)s.", number=figure(end.number))
        raise BandError(index, gap)
