"""The parts of the annual accounts that do not come from the ledger alone. Pure; amounts in minor units.

Closed years keep them as JSON by the names of their fields. So never rename one, and give a new one a default.
"""

from dataclasses import dataclass
from datetime import date


@dataclass(frozen=True, slots=True)
class PlannedLine:
    """A budget line, the decision that set it, and the year's costs that count for it."""

    code: str
    title: str
    number: str
    minor: int
    spent: int


@dataclass(frozen=True, slots=True)
class IncomeElsewhere:
    """Dues of ``year`` that are in the income of the year ``booked``."""

    year: int
    booked: int
    minor: int
    currency: str


@dataclass(frozen=True, slots=True)
class BankDifference:
    """The steps from the bank's balance on a day to that of the books. Without the day, they were not compared."""

    name: str
    on: date | None = None
    bank: int = 0
    waiting: int = 0
    later: int = 0
    aside: int = 0
    unconfirmed: int = 0
    brought: int = 0
    unexplained: int = 0
    books: int = 0
