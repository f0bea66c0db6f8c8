"""The figures as they were stored, and their thresholds."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import extract, func, select

from govern.extensions import db
from govern.insights.models import Figure, Threshold
from govern.insights.rules.figures import NOTHING, Amount

BUDGET = "budget"
"""Kept among the figures: the year of the budget that they tell of."""
EARLIER = 24
"""Months that the page of a figure looks back."""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The figures of one day by name, with the thresholds; ``on``: None before the first were counted."""

    on: date | None
    amounts: Mapping[str, Amount]
    thresholds: Mapping[str, int]

    @property
    def budget(self) -> int:
        """Return the year of the budget that was counted, or 0 before the first count."""
        return self.amounts.get(BUDGET, NOTHING).part


def find_newest_snapshot() -> Snapshot:
    """Return the figures of the last day on which they were counted, with today's thresholds."""
    rows = db.session.scalars(select(Figure).where(Figure.on == select(func.max(Figure.on)).scalar_subquery())).all()
    amounts = {row.name: Amount(row.part, row.whole) for row in rows}
    counted_on = rows[0].on if rows else None
    return Snapshot(counted_on, amounts, find_thresholds())


def find_thresholds() -> Mapping[str, int]:
    return {row.name: row.least for row in db.session.scalars(select(Threshold))}


def list_earlier(name: str) -> Sequence[tuple[date, Amount]]:
    """Return the last figure of each month, the newest first."""
    last = func.max(Figure.on)
    month = select(last).where(Figure.name == name).group_by(extract("year", Figure.on), extract("month", Figure.on))
    statement = select(Figure).where(Figure.name == name, Figure.on.in_(month)).order_by(Figure.on.desc())
    return [(row.on, Amount(row.part, row.whole)) for row in db.session.scalars(statement.limit(EARLIER))]
