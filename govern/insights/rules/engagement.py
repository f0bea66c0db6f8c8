"""How far a member takes part, in points that anybody can add up again."""

from dataclasses import dataclass
from fractions import Fraction
from typing import NamedTuple

FEW = 50
"""Whoever has fewer points is falling back, unless it was worse a year earlier."""
DROP = 20
"""So many points less than a year earlier are a fall, whatever is left."""
FEWEST_OCCASIONS = 3
"""Fewer votes and meetings than this say too little to call anybody about."""


class Frequency(NamedTuple):
    """How often, and how often it could have been."""

    done: int
    given: int


NEVER = Frequency(0, 0)
WEIGHTS = {"votes": 40, "meetings": 25, "dues": 20, "tasks": 15}
"""The points of a member that never missed anything."""


class PointsRow(NamedTuple):
    """A kind of taking part: how often, and the points it brings."""

    name: str
    often: Frequency
    reached: int
    most: int


@dataclass(frozen=True, slots=True)
class TakingPart:
    """A year of a member. ``dues``: of four days, a quarter apart, those on which nothing was overdue."""

    votes: Frequency = NEVER
    meetings: Frequency = NEVER
    dues: Frequency = NEVER
    tasks: Frequency = NEVER

    @property
    def rows(self) -> list[PointsRow]:
        """Return the points for each kind of taking part."""
        rows = []
        for name, weight in WEIGHTS.items():
            often = getattr(self, name)
            if often.given:
                reached = _round_half_up(Fraction(often.done * weight, often.given))
                rows.append(PointsRow(name=name, often=often, reached=reached, most=weight))
            else:
                # What nobody asked of the member counts neither for it nor against it.
                rows.append(PointsRow(name=name, often=often, reached=0, most=0))
        return rows

    @property
    def sums(self) -> tuple[int, int]:
        """Return the points that were reached, and those that could have been."""
        return sum(row.reached for row in self.rows), sum(row.most for row in self.rows)


def _round_half_up(points: Fraction) -> int:
    return int(points + Fraction(1, 2))


def points_of(year: TakingPart) -> int | None:
    """Return what a member reached of what it could, out of 100."""
    if not year.votes.given and not year.meetings.given:
        # Dues and tasks alone say too little of whether a member takes part.
        return None
    reached, most = year.sums
    return _round_half_up(Fraction(100 * reached, most))


def says_enough(year: TakingPart) -> bool:
    """Return whether a member had enough votes and meetings for missing them to be a habit."""
    return year.votes.given + year.meetings.given >= FEWEST_OCCASIONS


def is_falling(points: int | None, before: int | None) -> bool:
    """Return whether somebody should talk with a member, given its points now and a year ``before``."""
    if points is None:
        return False
    if before is None:
        return points < FEW
    stays_low = points < FEW and points <= before
    has_dropped = before - points >= DROP
    return stays_low or has_dropped
