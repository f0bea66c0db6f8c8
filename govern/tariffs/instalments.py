"""When a fee falls due, whole or in parts, and what paying early takes off it. Pure; minor units."""

from collections.abc import Sequence
from datetime import date, timedelta

from govern.kernel.currency import round_half_up
from govern.tariffs._periods import all_periods, due_day_in
from govern.tariffs.model import ONE, Tariff
from govern.tariffs.rounding import apportion, split
from govern.tariffs.years import day_in


def instalments_of(
    tariff: Tariff, amount_minor: int, year: int, periods: Sequence[int] | None = None
) -> list[tuple[date, int]]:
    """Return (due day, minor units) of each part of a fee, by day. Return none for 0, or where no day is stated.

    In a tariff that is not yearly, ``periods`` are those that the fee is for: all of the year unless it is said.
    """
    if amount_minor == 0:
        return []
    if not tariff.is_yearly:
        days = [due_day_in(tariff, year, period) for period in periods or all_periods(tariff)]
        minors = apportion(amount_minor, [ONE] * len(days))
        return [(day, minor) for day, minor in zip(days, minors, strict=True) if minor]
    if tariff.instalments and amount_minor * tariff.minor.step >= tariff.instalments_from:
        minors = split(amount_minor, [part.share for part in tariff.instalments])
        days = [day_in(tariff, part.due, year) for part in tariff.instalments]
        return [(day, minor) for day, minor in sorted(zip(days, minors, strict=True)) if minor]
    if tariff.due is None:
        return []
    return [(day_in(tariff, tariff.due, year), amount_minor)]


def offers_of(tariff: Tariff, amount_minor: int, year: int, issued_on: date | None = None) -> list[tuple[date, int]]:
    """Return (last day, minor units taken off) of each discount for paying early, the earliest and largest first.

    Those that ended before ``issued_on`` are left out. Without that day, so are those that count from it.
    """
    first_due = min((day for day, _minor in instalments_of(tariff, amount_minor, year)), default=None)
    best_by_day: dict[date, int] = {}
    for discount in tariff.early:
        off = round_half_up(discount.share * amount_minor + discount.amount / tariff.minor.step)
        if discount.until is not None:
            day = day_in(tariff, discount.until, year)
            if first_due is not None and day > first_due:
                # "By 15 December" for a fee that is due in February means the December before.
                day = discount.until.in_year(day.year - 1)
        elif issued_on is not None:
            day = issued_on + timedelta(days=discount.days or 0)
        else:
            continue
        if 0 < off < amount_minor and (issued_on is None or day >= issued_on):
            best_by_day[day] = max(off, best_by_day.get(day, 0))
    # An earlier day is an offer only if it saves more than every later one.
    offers: list[tuple[date, int]] = []
    best_later = 0
    for day, off in sorted(best_by_day.items(), reverse=True):
        if off > best_later:
            offers.insert(0, (day, off))
            best_later = off
    return offers
