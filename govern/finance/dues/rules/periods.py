"""The instalments of dues by the month, quarter or half-year. Pure; minor units."""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from typing import NamedTuple

from govern.kernel.periods import Period

DAYS_TO_PAY_A_PERIOD = 14
"""Less than for a yearly invoice, so that a month that is running still falls due in itself."""


class PeriodPart(NamedTuple):
    due_on: date
    period: Period
    minor: int


def earliest_due_day(issued_on: date) -> date:
    """Return the first day on which a period that is asked for on ``issued_on`` may fall due."""
    return issued_on + timedelta(days=DAYS_TO_PAY_A_PERIOD)


def merge_parts(parts: Iterable[PeriodPart]) -> list[PeriodPart]:
    """Return one instalment for each due day and period, in that order, and none that is empty."""
    sums = Counter[tuple[date, Period]]()
    for part in parts:
        sums[part.due_on, part.period] += part.minor
    return [PeriodPart(due_on, period, minor) for (due_on, period), minor in sorted(sums.items()) if minor]


def correct_period_parts(old: Sequence[PeriodPart], by_tariff: Sequence[PeriodPart], today: date) -> list[PeriodPart]:
    """Give each period its new price. What was asked for it keeps its due day, and an increase gets time to pay."""
    parts = []
    for wanted in by_tariff:
        left_minor = wanted.minor
        for asked in old:
            # If the scale now goes by longer or shorter periods, an instalment counts where its period began.
            if wanted.period.start <= asked.period.start <= wanted.period.end:
                kept_minor = min(asked.minor, left_minor)
                left_minor -= kept_minor
                parts.append(PeriodPart(max(asked.due_on, wanted.due_on), wanted.period, kept_minor))
        parts.append(PeriodPart(max(wanted.due_on, earliest_due_day(today)), wanted.period, left_minor))
    return merge_parts(parts)
