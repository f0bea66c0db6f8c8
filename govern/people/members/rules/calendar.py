"""Days and months of by-laws. Pure."""

from datetime import date, timedelta

from govern.tariffs.years import add_months

_DAY = timedelta(days=1)


def last_day(first: date, months: int) -> date | None:
    """Of what begins on ``first`` and lasts so many months, such as 31 December of a year; None for 0, without an end.

    Where the last month is too short it ends with that month: a month from 31 January on 28 February.
    """
    return max(add_months(first, months) - _DAY, add_months(first - _DAY, months)) if months else None
