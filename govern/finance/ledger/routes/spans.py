"""Read a day or a span of time from the address, and name it for people."""

from datetime import date, timedelta

from babel.dates import format_skeleton
from flask import request
from flask_babel import get_locale
from flask_babel import gettext as _

from govern.finance.ledger.queries.reports import Span
from govern.services.cluster.queries import today_here
from govern.web import formats

A_QUARTER = 3

A_YEAR = 12
"""Lengths of periods, in months."""


def name_of_span(first: date, last: date) -> str:
    """Return the name of a whole year, quarter or month, such as "Quarter 1 of 2026"; otherwise both days."""
    months = (last.year - first.year) * 12 + last.month - first.month + 1
    whole_months = first.day == 1 and (last + timedelta(days=1)).day == 1
    if whole_months and months == 1:
        return str(format_skeleton("yMMMM", first, locale=get_locale()))
    if whole_months and months == A_QUARTER and first.month % A_QUARTER == 1:
        return str(_("Quarter %(number)s of %(year)s", number=last.month // A_QUARTER, year=last.year))
    if whole_months and months == A_YEAR and first.month == 1:
        return str(last.year)
    write_day = formats.current().day
    return str(_("%(first)s to %(last)s", first=write_day(first), last=write_day(last)))


def name_of_period(last_on: date, closed_through: date | None) -> str:
    """What a period up to ``last_on`` is called: the year, quarter or month that it is, otherwise by its last day."""
    for months in (A_YEAR, A_QUARTER, 1):
        first = date(last_on.year, last_on.month - (last_on.month - 1) % months, 1)
        is_end = last_on.month % months == 0 and (last_on + timedelta(days=1)).day == 1
        # It is a whole year, quarter or month only if it also begins with one: right after the last closed day.
        if is_end and closed_through in (None, first - timedelta(days=1)):
            return name_of_span(first, last_on)
    return str(_("Up to %(day)s", day=formats.current().day(last_on)))


def day_of[Day](name: str, otherwise: Day) -> date | Day:
    """The day the address names; ``otherwise`` without one."""
    try:
        return date.fromisoformat(request.args.get(name, ""))
    except ValueError:
        return otherwise


def span_of() -> Span:
    """The time and fund the address asks for; without them until today, from the 1 January before, and all funds."""
    last = day_of("last", today_here())
    first = day_of("first", date(last.year, 1, 1))
    return Span(min(first, last), max(first, last), request.args.get("fund", ""))
