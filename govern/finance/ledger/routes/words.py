"""Times of the books in words."""

from datetime import date, timedelta

from babel.dates import format_skeleton
from flask_babel import get_locale
from flask_babel import gettext as _

from govern.web import formats

A_QUARTER, A_YEAR = 3, 12
"""Months."""


def name_of(first: date, last: date) -> str:
    """ "2026", "Quarter 1 of 2026" or "March 2026" for a whole one; otherwise both days."""
    months = (last.year - first.year) * 12 + last.month - first.month + 1
    whole = first.day == 1 and (last + timedelta(days=1)).day == 1
    if whole and months == 1:
        return str(format_skeleton("yMMMM", first, locale=get_locale()))
    if whole and months == A_QUARTER and first.month % A_QUARTER == 1:
        return str(_("Quarter %(number)s of %(year)s", number=last.month // A_QUARTER, year=last.year))
    if whole and months == A_YEAR and first.month == 1:
        return str(last.year)
    day = formats.current().day
    return str(_("%(first)s to %(last)s", first=day(first), last=day(last)))


def name_of_period(last_on: date, closed_through: date | None) -> str:
    """What a period up to ``last_on`` is called: the year, quarter or month that it is, otherwise by its last day."""
    for months in (A_YEAR, A_QUARTER, 1):
        first = date(last_on.year, last_on.month - (last_on.month - 1) % months, 1)
        is_end = last_on.month % months == 0 and (last_on + timedelta(days=1)).day == 1
        if is_end and closed_through in (None, first - timedelta(days=1)):
            return name_of(first, last_on)
    return str(_("Until %(day)s", day=formats.current().day(last_on)))
