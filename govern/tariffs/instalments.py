"""When a fee falls due, whole or in parts, and what paying early takes off it. Pure; minor units."""

from datetime import date, timedelta

from govern.kernel.currency import round_half_up
from govern.tariffs.model import Tariff
from govern.tariffs.rounding import split
from govern.tariffs.years import day_in


def instalments_of(tariff: Tariff, amount_minor: int, year: int) -> list[tuple[date, int]]:
    """(due day, minor units) of each part; they sum to the amount. Empty when nothing is owed or no day is stated."""
    if amount_minor == 0:
        return []
    if tariff.instalments and amount_minor * tariff.minor.step >= tariff.instalments_from:
        minors = split(amount_minor, [part.share for part in tariff.instalments])
        days = [day_in(tariff, part.due, year) for part in tariff.instalments]
        return [(day, minor) for day, minor in sorted(zip(days, minors, strict=True)) if minor]
    return [(day_in(tariff, tariff.due, year), amount_minor)] if tariff.due else []


def offers_of(tariff: Tariff, amount_minor: int, year: int, issued_on: date | None = None) -> list[tuple[date, int]]:
    """(last day, minor units taken off) of each discount for paying early, falling; those whose day has passed are out.

    A day of the year that comes after the first due day means the one before it: by 15 December for a fee that is due
    in February. Shares are rounded half up to the minor unit. Without ``issued_on``, days after the issue are unknown.
    """
    due = next(iter(instalments_of(tariff, amount_minor, year)), None)
    found: dict[date, int] = {}
    for one in tariff.early:
        off = round_half_up(one.share * amount_minor + one.amount / tariff.minor.step)
        if one.until is not None:
            day = day_in(tariff, one.until, year)
            day = one.until.in_year(day.year - 1) if due is not None and day > due[0] else day
        elif issued_on is not None:
            day = issued_on + timedelta(days=one.days or 0)
        else:
            continue
        if 0 < off < amount_minor and (issued_on is None or day >= issued_on):
            found[day] = max(off, found.get(day, 0))
    falling: list[tuple[date, int]] = []
    for day, off in sorted(found.items(), reverse=True):
        if not falling or off > falling[-1][1]:
            falling.append((day, off))
    return falling[::-1]
