"""What the calendar does to a fee: the share of a first or last year, and indexation. Pure."""

from datetime import date, timedelta
from fractions import Fraction

from govern.tariffs.model import Indexation, Proration, Tariff, YearDay
from govern.tariffs.payers import first_day

ONE = Fraction(1)
MONTHS = {"month": 1, "quarter": 3, "half_year": 6}
IN_A_YEAR = 12


def last_day(tariff: Tariff, year: int) -> date:
    return first_day(tariff, year + 1) - timedelta(days=1)


def add_months(day: date, months: int) -> date:
    """The same day so many months later, or the last one of a shorter month."""
    year, month = divmod(day.year * IN_A_YEAR + day.month - 1 + months, IN_A_YEAR)
    return YearDay(month + 1, day.day).in_year(year)


def day_in(tariff: Tariff, day: YearDay, year: int) -> date:
    """The day in the fiscal year ``year``."""
    found = day.in_year(year)
    return found if found >= first_day(tariff, year) else day.in_year(year + 1)


def _months(start: date, day: date) -> int:
    """Whole months from the first day of the year to ``day``."""
    return (day.year - start.year) * IN_A_YEAR + day.month - start.month - int(day.day < start.day)


def first_share(tariff: Tariff, rule: Proration, year: int, joined: date | None) -> Fraction:
    """The share of ``year`` that a member owes who joined on ``joined``: 1 for who was there before it began."""
    start = first_day(tariff, year)
    if joined is None or joined <= start or rule.by == "none":
        return ONE
    if joined > last_day(tariff, year):
        return Fraction(0)
    if rule.by == "steps":
        return _by_steps(tariff, rule, year, joined)
    if rule.by == "day":
        return Fraction((last_day(tariff, year) - joined).days + 1, (last_day(tariff, year) - start).days + 1)
    months, size = _months(start, joined), MONTHS[rule.by]
    begun = add_months(start, months)
    late = (joined - begun).days + 1 > rule.until_day if rule.by == "month" else False
    missed = months // size + int(late)
    if not rule.started and joined > add_months(start, months // size * size):
        missed = months // size + 1
    return Fraction(IN_A_YEAR // size - missed, IN_A_YEAR // size)


def _by_steps(tariff: Tariff, rule: Proration, year: int, joined: date) -> Fraction:
    share, latest = ONE, date.min
    for step in rule.steps:
        day = day_in(tariff, step.day, year)
        if (joined > day or (step.inclusive and joined == day)) and day >= latest:
            share, latest = step.share, day
    return share


def left_share(tariff: Tariff, rule: Proration, year: int, left: date | None) -> Fraction:
    """The share of ``year`` until ``left``, for tariffs that give back what comes after leaving."""
    if not rule.on_leaving or left is None or left > last_day(tariff, year) or rule.by in ("none", "steps"):
        return ONE
    start = first_day(tariff, year)
    if rule.by == "day":
        return Fraction((left - start).days + 1, (last_day(tariff, year) - start).days + 1)
    size = MONTHS[rule.by]
    return Fraction(_months(start, left) // size + 1, IN_A_YEAR // size)


def factor(rules: Indexation, year: int) -> Fraction:
    """What amounts are multiplied by in ``year``."""
    found = ONE
    for rise in rules.rises:
        if rise.table:
            known = [key for key in rise.table if key <= year]
            found *= rise.table[max(known)] / rise.base if known else ONE
        elif year >= rise.from_year:
            found *= rise.factor ** (year - rise.from_year + 1 if rise.every_year else 1)
    return found
