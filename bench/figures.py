"""The arithmetic behind the table: percentiles, medians of paired ratios, verdicts. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from statistics import median
from typing import Literal

Sense = Literal["at least", "at most"]


def percentile(values: Sequence[float], share: float) -> float:
    """The smallest of ``values`` within which at least ``share`` of them lie (nearest rank); ValueError without any."""
    if not values:
        raise ValueError("nothing was measured")
    ordered = sorted(values)
    rank = -(-len(ordered) * round(share * 1000) // 1000)  # the ceiling, without a float's dust
    return ordered[max(rank, 1) - 1]


def paired(values: Sequence[float], floors: Sequence[float]) -> float:
    """The median of value / floor over repetitions taken side by side; ValueError when they are not pairs."""
    return median(value / floor for value, floor in zip(values, floors, strict=True))


@dataclass(frozen=True, slots=True)
class Figure:
    """A value and its target; ``unit`` stands behind both."""

    name: str
    value: float
    target: float
    unit: str = ""
    sense: Sense = "at most"

    @property
    def met(self) -> bool:
        """Whether the value is on the right side of the target, or on it."""
        return self.value >= self.target if self.sense == "at least" else self.value <= self.target


@dataclass(frozen=True, slots=True)
class Row:
    """One question of the table; ``detail`` is words for the reader. ``failed``: an error ended the measuring."""

    question: str
    figures: Sequence[Figure]
    detail: str = ""
    failed: bool = False

    @property
    def met(self) -> bool:
        """Whether all its targets are."""
        return not self.failed and all(figure.met for figure in self.figures)
