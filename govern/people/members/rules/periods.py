"""Periods of days and months, as by-laws count them."""

from datetime import date, timedelta

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs.years import add_months


def check_period(start: date | None, end: date | None) -> None:
    """Refuse a period that ends before it begins. Either end may be open."""
    if start and end and end < start:
        raise RuleBrokenError(_("The last day, %(end)s, is before the first day, %(start)s.", end=end, start=start))


_DAY = timedelta(days=1)


def last_day(first: date, months: int) -> date | None:
    """Return the last day of a period of ``months`` that begins on ``first``; None for 0 months, which never ends."""
    if not months:
        return None
    # The two differ only around the end of a month. The later one lets a month from 31 January end on 28 February,
    # and a month from 1 March on 31 March.
    day_before_anniversary = add_months(first, months) - _DAY
    anniversary_of_day_before = add_months(first - _DAY, months)
    return max(day_before_anniversary, anniversary_of_day_before)


def first_year_of(joined_on: date | None, today: date) -> int:
    """Return the year of an admitted member's first bill: this one, unless it joins in a later one."""
    return max(today, joined_on or today).year
