"""When the money that a department promised counts as paid, and how late it was. Pure."""

from collections.abc import Sequence
from datetime import date, timedelta
from itertools import accumulate

EARLY = timedelta(days=60)
"""Money that came longer before the first instalment of a fund was for something else."""


def days_covered(parts: Sequence[tuple[date, int]], payments: Sequence[tuple[date, int]]) -> list[date | None]:
    """Return for each promised instalment the day since which it is paid in full, or None while it is not.

    Both arguments hold (day, minor units) in the order of their days. Money pays the earliest instalment first.
    """
    if not parts:
        return []
    first_promised_on, _minor = parts[0]
    # Money that came long before the first instalment was for something else.
    counted = [(day, minor) for day, minor in payments if first_promised_on - day <= EARLY]
    needed_totals = accumulate(minor for _day, minor in parts)
    return [_covered_since(needed_minor, counted) for needed_minor in needed_totals]


def _covered_since(needed_minor: int, payments: Sequence[tuple[date, int]]) -> date | None:
    """Return the day since which the payments (day, minor units) add up to ``needed_minor``, or None if they do not."""
    paid_minor = 0
    since = None
    for day, minor in payments:
        paid_minor += minor
        if paid_minor < needed_minor:
            # Money that was rebooked to another fund uncovers the instalment again.
            since = None
        elif since is None:
            since = day
    return since


def days_uncovered(promised_on: date, delivered_on: date | None, today: date) -> int:
    """Return for how many days what a department promised was missing, or still is; 0 when it came in time."""
    missing_until = delivered_on or today
    return max(0, (missing_until - promised_on).days)
