"""A month, or a run of months, that something is for. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta


@dataclass(frozen=True, slots=True, order=True)
class Period:
    """From the first day to the last. A sentence writes it as "March 2027" or "January - March 2027"."""

    start: date
    end: date


def period_between(start: date | None, end: date | None) -> Period | None:
    """Return the period of a row that may have none."""
    if start is None or end is None:
        return None
    return Period(start, end)


def join_periods(periods: Iterable[Period | None]) -> list[Period]:
    """Return the periods in order, each once, and those that follow each other as one."""
    joined: list[Period] = []
    for period in sorted({period for period in periods if period}):
        if joined and period.start <= joined[-1].end + timedelta(days=1):
            joined[-1] = Period(joined[-1].start, max(joined[-1].end, period.end))
        else:
            joined.append(period)
    return joined
