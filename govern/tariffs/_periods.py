"""The periods of a tariff by the month, quarter or half-year: who pays which, and when each is due. Pure.

Periods are numbered from 0 within their fiscal year. A yearly tariff has just one.
"""

from datetime import date, timedelta

from govern.kernel.messages import ngettext
from govern.tariffs.model import Tariff, YearDay
from govern.tariffs.payers import first_day
from govern.tariffs.years import IN_A_YEAR, MONTHS, add_months, day_in, whole_months

WHOLE_YEAR = range(1)
"""The periods of a yearly tariff."""


def all_periods(tariff: Tariff) -> range:
    return range(IN_A_YEAR // MONTHS[tariff.period])


def periods_between(tariff: Tariff, year: int, first: date | None, last: date | None) -> range:
    """Return the periods of ``year`` that have at least one day from ``first`` to ``last``. None sets no limit."""
    periods = all_periods(tariff)
    start = periods.start
    stop = periods.stop
    if first is not None:
        start = max(start, _period_of(tariff, year, first))
    if last is not None:
        stop = min(stop, _period_of(tariff, year, last) + 1)
    return range(start, stop)


def _period_of(tariff: Tariff, year: int, day: date) -> int:
    """Return the period in which a day lies. One outside the year gets a number that the year does not have."""
    return whole_months(first_day(tariff, year), day) // MONTHS[tariff.period]


def days_of(tariff: Tariff, year: int, periods: range) -> tuple[date, date]:
    """Return the first and the last day of these periods."""
    start = first_day(tariff, year)
    months = MONTHS[tariff.period]
    after = add_months(start, periods.stop * months)
    return add_months(start, periods.start * months), after - timedelta(days=1)


def due_day_in(tariff: Tariff, year: int, period: int) -> date:
    """Return when a period is due: at the place that ``due`` has in its own period, or else on its first day."""
    due = tariff.due or tariff.year_start
    stated = day_in(tariff, due, year)
    periods_later = period - _period_of(tariff, year, stated)
    month = add_months(stated, periods_later * MONTHS[tariff.period])
    # February may have shortened the stated day, which a longer month must not inherit.
    return YearDay(month.month, due.day).in_year(month.year)


def count_in_words(tariff: Tariff, count: int) -> str:
    """Return a number of periods, such as ``12 months``."""
    if tariff.period == "month":
        return ngettext("%(num)s month", "%(num)s months", count)
    if tariff.period == "quarter":
        return ngettext("%(num)s quarter", "%(num)s quarters", count)
    return ngettext("%(num)s half-year", "%(num)s half-years", count)
