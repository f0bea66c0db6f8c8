"""What the calendar does to a fee: the share of a first or last year, and indexation. Pure."""

from datetime import date, timedelta
from fractions import Fraction

from govern.tariffs.model import Indexation, Proration, Tariff, YearDay
from govern.tariffs.payers import first_day

ONE = Fraction(1)
MONTHS = {"month": 1, "quarter": 3, "half_year": 6, "year": 12}
IN_A_YEAR = 12


def last_day(tariff: Tariff, year: int) -> date:
    return first_day(tariff, year + 1) - timedelta(days=1)


def add_months(day: date, months: int) -> date:
    """Return the same day so many months later, or the last one of a shorter month."""
    year, month = divmod(day.year * IN_A_YEAR + day.month - 1 + months, IN_A_YEAR)
    return YearDay(month + 1, day.day).in_year(year)


def day_in(tariff: Tariff, day: YearDay, year: int) -> date:
    """Return a day of every year as it falls in a fiscal year, which may reach into the next calendar year."""
    if day.in_year(year) < first_day(tariff, year):
        return day.in_year(year + 1)
    return day.in_year(year)


def whole_months(start: date, day: date) -> int:
    """Return the whole months from ``start`` to ``day``."""
    months = (day.year - start.year) * IN_A_YEAR + day.month - start.month
    if day.day < start.day:
        months -= 1
    return months


def first_share(tariff: Tariff, rule: Proration, year: int, joined: date | None) -> Fraction:
    """Return the share of a year that a member owes from the day it ``joined``: 1 if it was there from the start."""
    start = first_day(tariff, year)
    if joined is None or joined <= start or rule.by == "none":
        return ONE
    end = last_day(tariff, year)
    if joined > end:
        return Fraction(0)
    if rule.by == "steps":
        return _by_steps(tariff, rule, year, joined)
    if rule.by == "day":
        return Fraction((end - joined).days + 1, (end - start).days + 1)
    months_in_period = MONTHS[rule.by]
    periods = IN_A_YEAR // months_in_period
    missed = whole_months(start, joined) // months_in_period
    day_of_period = (joined - add_months(start, missed * months_in_period)).days + 1
    # The period of joining is paid, unless the tariff charges only full ones, or a month only up to a certain day.
    only_full_periods = not rule.started and day_of_period > 1
    too_late_in_month = rule.by == "month" and day_of_period > rule.until_day
    if only_full_periods or too_late_in_month:
        missed += 1
    return Fraction(periods - missed, periods)


def _by_steps(tariff: Tariff, rule: Proration, year: int, joined: date) -> Fraction:
    """Return the share of the latest step whose day had passed when the member joined, or 1."""
    share = ONE
    latest = date.min
    for step in rule.steps:
        day = day_in(tariff, step.day, year)
        has_passed = joined > day or (step.inclusive and joined == day)
        # The steps need not be written in the order of their days.
        if has_passed and day >= latest:
            share = step.share
            latest = day
    return share


def left_share(tariff: Tariff, rule: Proration, year: int, left: date | None) -> Fraction:
    """Return the share of a year up to the day a member ``left``; 1 unless the tariff gives back the rest."""
    if not rule.on_leaving or left is None or left > last_day(tariff, year) or rule.by in ("none", "steps"):
        return ONE
    start = first_day(tariff, year)
    if rule.by == "day":
        return Fraction((left - start).days + 1, (last_day(tariff, year) - start).days + 1)
    size = MONTHS[rule.by]
    return Fraction(whole_months(start, left) // size + 1, IN_A_YEAR // size)


def factor(rules: Indexation, year: int) -> Fraction:
    """Return what amounts are multiplied by in a year, after all rises up to then."""
    product = ONE
    for rise in rules.rises:
        if rise.table:
            # A year without a figure of its own keeps the last one that is known.
            years = [known for known in rise.table if known <= year]
            if years:
                product *= rise.table[max(years)] / rise.base
        elif year >= rise.from_year:
            times = year - rise.from_year + 1 if rise.every_year else 1
            product *= rise.factor**times
    return product


def risen(amount: Fraction, indexation: Indexation, rise: Fraction) -> Fraction:
    """Return one amount of a tariff times the ``factor`` of a year, rounded as the indexation says."""
    # Where the whole fee is indexed at the end, its parts must not be indexed too.
    if rise == 1 or indexation.fee:
        return amount
    if indexation.rounding:
        return indexation.rounding.apply(amount * rise)
    return amount * rise
