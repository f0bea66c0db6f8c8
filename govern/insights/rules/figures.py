"""A figure is a list that was counted. Figures are exact: whole numbers and fractions."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

PERCENT = 100
"""Thresholds of shares are kept in hundredths of a percent."""
_WHOLE = re.compile(r"([0-9]{1,12})")
_SHARE = re.compile(r"(100|[0-9]{1,2}(?:[.,][0-9]{1,2})?) ?%?")


class Measure(StrEnum):
    """What is told of a list: how many count, how much money, which share of them, or how different they are."""

    COUNT = "count"
    MONEY = "money"
    SHARE = "share"
    MONEY_SHARE = "money_share"
    VARIETY = "variety"

    @property
    def is_share(self) -> bool:
        return self not in {Measure.COUNT, Measure.MONEY}

    @property
    def is_money(self) -> bool:
        return self in {Measure.MONEY, Measure.MONEY_SHARE}


@dataclass(frozen=True, slots=True)
class Item:
    """A line of a list: ``part`` of ``whole`` counts. ``kind`` and ``key`` name what it is about."""

    title: str
    part: int = 1
    whole: int = 1
    kind: str = ""
    key: int | str | None = None

    @property
    def line_year(self) -> str:
        """Return the year of a budget line, whose key is "year/code"."""
        year, _slash, _code = str(self.key).partition("/")
        return year

    @property
    def line_code(self) -> str:
        _year, _slash, code = str(self.key).partition("/")
        return code


@dataclass(frozen=True, slots=True)
class Amount:
    """``part`` of ``whole``; what counts where there is no whole."""

    part: int
    whole: int

    @property
    def share(self) -> Fraction | None:
        """Return the part as a fraction of the whole, or None where there is no whole."""
        return Fraction(self.part, self.whole) if self.whole else None


NOTHING = Amount(0, 0)


def add_up(measure: Measure, items: Iterable[Item]) -> Amount:
    """Return the figure of a list."""
    items = list(items)
    whole = sum(item.whole for item in items)
    if measure is Measure.VARIETY:
        # Variety is the chance that two members drawn by lot are of different categories.
        all_pairs = whole**2
        pairs_alike = sum(item.part**2 for item in items)
        return Amount(all_pairs - pairs_alike, all_pairs)
    return Amount(sum(item.part for item in items), whole)


def read_threshold(measure: Measure, typed: str) -> int:
    """Return a typed count such as "15", or a share such as "12,5 %" in hundredths of a percent. Refuse all else."""
    pattern = _SHARE if measure.is_share else _WHOLE
    match = pattern.fullmatch(typed.strip())
    if match is None:
        raise InputError(_("Enter a whole number, or a percentage up to 100 with at most two decimal places."))
    number = Fraction(match[1].replace(",", "."))
    if measure.is_share:
        number *= PERCENT
    return int(number)


def is_reached(measure: Measure, amount: Amount, least: int) -> bool:
    if not measure.is_share:
        return amount.part >= least
    return amount.share is not None and amount.share * PERCENT * PERCENT >= least
