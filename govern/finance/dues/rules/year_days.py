"""A day of every year, such as a due date, as a person types it. A fee scale stores it as "MM-DD". Pure."""

import re
from typing import NamedTuple

from govern.kernel.conventions import MONTH_FIRST
from govern.tariffs.aliases import month_and_day
from govern.tariffs.reading import year_day
from govern.tariffs.years import IN_A_YEAR

IN_DIGITS = re.compile(r"([0-9]{1,2}) ?([-/.]) ?([0-9]{1,2})\.?")


class TypedDay(NamedTuple):
    stored: str
    is_ambiguous: bool = False


def read_year_day(text: str, country: str) -> TypedDay:
    """Read "1 March", "28-02" or "01/03". What is no day stays as it is, for the fee scale to refuse."""
    found = IN_DIGITS.fullmatch(text)
    if found is None:
        return TypedDay(month_and_day(text))
    first, mark, second = found.groups()
    readings = [f"{second:0>2}-{first:0>2}", f"{first:0>2}-{second:0>2}"]
    # With a hyphen the month comes first, as in the file of a fee scale.
    if mark == "-" or country in MONTH_FIRST:
        readings.reverse()
    possible = [reading for reading in readings if year_day(reading)]
    if not possible:
        return TypedDay(text)
    return TypedDay(possible[0], is_ambiguous=len(set(possible)) > 1)


def split_due(stored: str, months: int) -> tuple[str, str]:
    """Return the day of the month, and the month of the period, on which a period of so many months is due."""
    day = year_day(stored)
    if day is None:
        return "", "1"
    # A yearly scale proposes only its day to one that is changed to shorter periods.
    month = 1 if months == IN_A_YEAR else (day.month - 1) % months + 1
    return str(day.day), str(month)


def due_in_period(day: int, month: int, months: int) -> str:
    """Return as "MM-DD" a day in the nth month of periods of so many months."""
    # February has no 30th, so the day is written in a later period that has it.
    days = [f"{number:02}-{day:02}" for number in range(month, IN_A_YEAR + 1, months)]
    return next(filter(year_day, days), f"{month:02}-{day:02}")


def day_in_words(stored: str) -> str:
    day = year_day(stored)
    return str(day.words) if day else stored
