"""What a payer has paid and used of its grants. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class GrantFigures:
    """All that a payer has paid, was repaid and has used up to a day, in minor units.

    ``used``: its share of booked costs. A grant for no share in a budget line is used as far as it is income.
    """

    department_id: int
    name: str
    paid: int
    repaid: int
    used: int

    @property
    def unspent(self) -> int:
        return max(0, self.paid - self.repaid - self.used)

    @property
    def owed(self) -> int:
        return max(0, self.used + self.repaid - self.paid)


@dataclass(frozen=True, slots=True)
class GrantSummary:
    """A payer's figures beside ``agreed``: by year, its shares in the budget that are agreed."""

    figures: GrantFigures
    agreed: Mapping[int, int]
    held: int
    """Its further shares, which a review or an objection holds."""
    suspended: Sequence[str]
    """The numbers of the suspended decisions whose shares are in none of these figures."""
