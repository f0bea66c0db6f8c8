"""The states of a batch, and the days that SEPA sets for it.

Source: the SEPA rulebooks, by which the debtor is told 14 days before unless something else is agreed.
"""

from collections.abc import Collection
from datetime import date, timedelta
from enum import StrEnum
from typing import NamedTuple

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

NOTICE = timedelta(days=14)
"""How long before the day of collection the debtor is told."""
EARLIEST = timedelta(days=14)
"""How long before the day of collection banks take the file."""
SATURDAY = 5


class BatchState(StrEnum):
    """State of a batch, derived from its days."""

    PREPARED = "prepared"
    SENT = "sent"
    BOOKED = "booked"
    WITHDRAWN = "withdrawn"


def check_collection_day(collect_on: date, today: date) -> None:
    """Refuse a day so near that members could not be told in time."""
    if collect_on < today + NOTICE:
        raise RuleBrokenError(
            _(
                "Members need %(days)s days' notice. Choose %(first)s or later.",
                days=NOTICE.days,
                first=today + NOTICE,
            )
        )


def propose_collection_day(due_days: Collection[date], today: date) -> date:
    """Return the next due day that leaves time for the notice; the earliest day if something would wait long for it."""
    # A day to spare, for a form that is opened in the evening.
    earliest = today + NOTICE + timedelta(days=1)
    next_due_on = min((day for day in due_days if day >= today + NOTICE), default=None)
    if next_due_on is None:
        return earliest
    if min(due_days) < next_due_on and next_due_on > earliest + NOTICE:
        return earliest
    return next_due_on


class HandInDays(NamedTuple):
    first: date
    last: date


def hand_in_days(collect_on: date) -> HandInDays:
    """Return the first and the last day on which banks take the file: 14 days before, and the banking day before."""
    last = collect_on - timedelta(days=1)
    while not _is_banking_day(last):
        last -= timedelta(days=1)
    return HandInDays(collect_on - EARLIEST, last)


def _is_banking_day(day: date) -> bool:
    """Return whether TARGET, through which SEPA debits are settled, is open. Its holidays hold in every country."""
    easter = _easter_sunday(day.year)
    holidays = {
        date(day.year, 1, 1),
        easter - timedelta(days=2),
        easter + timedelta(days=1),
        date(day.year, 5, 1),
        date(day.year, 12, 25),
        date(day.year, 12, 26),
    }
    return day.weekday() < SATURDAY and day not in holidays


def _easter_sunday(year: int) -> date:
    """Return Western Easter, by Gauss's formula in Lichtenberg's form. Its days are counted from 1 March."""
    century = year // 100
    skipped_leap_days = (3 * century + 3) // 4
    moon_shift = 15 + skipped_leap_days - (8 * century + 13) // 25
    year_in_moon_cycle = year % 19
    days_to_full_moon = (19 * year_in_moon_cycle + moon_shift) % 30
    full_moon = 21 + days_to_full_moon - (days_to_full_moon + year_in_moon_cycle // 11) // 29
    first_sunday = 7 - (year + year // 4 + 2 - skipped_leap_days) % 7
    sunday_after = full_moon + 7 - (full_moon - first_sunday) % 7
    return date(year, 3, 1) + timedelta(days=sunday_after - 1)


WRONG_STATE = {
    BatchState.PREPARED: _("This batch has already been sent or withdrawn."),
    BatchState.SENT: _("You can record a batch as paid only once, and only after it has been sent to the bank."),
}


def check_state(state: BatchState, expected: BatchState) -> None:
    """Refuse a batch that is not in the state that an action needs."""
    if state is not expected:
        raise RuleBrokenError(WRONG_STATE[expected])


WITHDRAWN = "withdrawn"
"""The reason with which the debits of a withdrawn batch end."""
