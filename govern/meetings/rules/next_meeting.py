"""The day and title that are proposed for the next meeting of a body."""

import re
from collections.abc import Sequence
from datetime import date, timedelta
from itertools import pairwise
from statistics import median

WEEK = timedelta(weeks=1)
MONTH = timedelta(days=365.25 / 12)
LAST_WEEK = -1
FIXED_AFTER = 4
"""So many equal intervals in a row show a rhythm of weeks, because months would have varied by then."""


def next_day(days: Sequence[date], earliest: date, *, usual_months: int = 1) -> date:
    """Propose the day of the next meeting: on the same weekday, in the body's rhythm, and not before ``earliest``.

    ``days`` are those on which the body met, the latest first. ``usual_months`` applies until it has met twice.
    """
    gaps = [(later - earlier).days for later, earlier in pairwise(days)]
    interval = usual_months * MONTH
    if gaps:
        # With the median, one meeting that was put off or called in between does not change the rhythm.
        interval = max(timedelta(days=median(gaps)), WEEK)
    months = round(interval / MONTH)
    goes_by_weeks = len(gaps) >= FIXED_AFTER and len(set(gaps)) == 1
    if abs(interval - months * MONTH) < WEEK and not goes_by_weeks:
        day = _months_later(days, months)
    else:
        # Whole weeks keep the weekday.
        day = days[0] + round(interval / WEEK) * WEEK
    while day < earliest:
        day += WEEK
    return day


def _months_later(days: Sequence[date], months: int) -> date:
    """Return the usual day of the month, such as its second Tuesday, about so many months after the latest day."""
    weeks = []
    for day in days:
        weeks += _weeks_of_month(day)
    usual_week = max(weeks, key=weeks.count)
    about = days[0] + round(months * MONTH / WEEK) * WEEK
    nearest_first = [about + shift * WEEK for shift in (0, 1, -1, 2, -2)]
    return next(day for day in nearest_first if usual_week in _weeks_of_month(day))


def _weeks_of_month(day: date) -> list[int]:
    """Return which of its weekday in the month a day is. A fourth can also be the last, and a fifth is only that."""
    weeks = []
    number = (day.day - 1) // 7 + 1
    if number in {1, 2, 3, 4}:
        weeks.append(number)
    if (day + WEEK).month != day.month:
        weeks.append(LAST_WEEK)
    return weeks


def next_title(title: str, last_day: date, new_day: date, months: Sequence[str]) -> str:
    """Return the title with the year and month of the last meeting replaced. ``months`` are names, January first."""
    last_month = months[last_day.month - 1]
    new_month = months[new_day.month - 1]
    title = re.sub(rf"\b{last_day.year}\b", str(new_day.year), title)
    return re.sub(rf"\b{re.escape(last_month)}\b", new_month, title)
