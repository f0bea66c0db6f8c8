"""What members owe on a day, by how late it is."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from govern.finance.dues.queries.statements import list_open_items

STEPS = (0, 30, 60, 90)
"""Days late that end a band: not due, 1 to 30, 31 to 60, 61 to 90, and beyond."""


@dataclass(frozen=True, slots=True)
class Aged:
    """What one member owes in minor units, one sum for each band of lateness."""

    code: str
    name: str
    currency: str
    bands: tuple[int, ...]

    @property
    def total(self) -> int:
        """Everything open."""
        return sum(self.bands)


def list_receivables(on: date) -> list[Aged]:
    """Every member that owed something on ``on``, by code."""
    sums: dict[tuple[str, str, str], list[int]] = defaultdict(lambda: [0] * (len(STEPS) + 1))
    for row in list_open_items(on):
        days = (on - row.due_on).days
        band = next((place for place, most in enumerate(STEPS) if days <= most), len(STEPS))
        sums[row.member_code, row.member_name, row.currency][band] += int(row.open_minor)
    return [Aged(*who, tuple(bands)) for who, bands in sums.items()]


def by_band(rows: Sequence[Aged]) -> list[int]:
    """The sums of all members, band by band."""
    return [sum(row.bands[place] for row in rows) for place in range(len(STEPS) + 1)]
