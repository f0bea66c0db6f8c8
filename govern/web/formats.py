"""How money, days and instants are written for people: one place, in the reader's language and the cluster's zone.

House style: "EUR 12,000.00", "Tue 24 Nov 2026", "Tue 24 Nov 2026, 16:00", "in 3 days". Templates use the filters
installed here; other code takes ``current()``. Nothing here computes with floats.
"""

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import Any, Literal

from babel import Locale
from babel.dates import format_timedelta
from flask import Flask, has_app_context
from flask_babel import get_locale, get_translations
from flask_babel import gettext as _
from jinja2 import Environment, pass_environment
from jinja2.filters import sync_do_groupby
from markupsafe import Markup

from govern.kernel import clock
from govern.kernel.countries import country_names
from govern.kernel.local_time import time_here
from govern.kernel.messages import Message, in_english, shown_by, translate
from govern.kernel.periods import Period, join_periods
from govern.kernel.texts import direction, fold, in_fours
from govern.kernel.writing import Writer, day_text

MINUTES_PER_HOUR = 60
HOURS_SHOWN = 24
# format_timedelta leaves the wished unit only above this many of the next larger one: never.
ALWAYS = 10**9
FILTERS = (
    "amount",
    "money",
    "sign_after",
    "country",
    "number",
    "percent",
    "size",
    "day",
    "full_day",
    "day_short",
    "periods",
    "hour",
    "moment",
    "moment_text",
    "closing",
    "closing_text",
    # These two take the place of Jinja's own, which know no Turkish.
    "lower",
    "capitalize",
)


class Formats(Writer):
    """What only pages write."""

    __slots__ = ()

    def country(self, written: str) -> str:
        """The name of a country that is kept as its code; anything else as it was written."""
        return country_names(str(self.locale)).get(written, written)

    def day_short(self, value: date) -> str:
        """The same without weekday and year: "24 Nov"."""
        return day_text(self.local(value), self.style.day_short, self.style.locale)

    def periods(self, values: Iterable[Period | None]) -> str:
        """What instalments are for: "January - March 2027 and May 2027"; "" if none of them has a period."""
        return self.value(join_periods(values))

    def full_day(self, value: date) -> str:
        """A day long ago or far ahead, whose weekday says nothing: "24 Nov 2019"."""
        return day_text(self.local(value), self.style.full_day, self.style.locale)

    def moment(self, value: datetime) -> Markup:
        """An aware instant as a ``<time>`` element whose machine value carries the zone's offset."""
        return self._time(value, self.moment_text(value))

    def closing(self, value: datetime) -> Markup:
        """The same for the end of something, as ``closing_text`` writes it."""
        return self._time(value, self.closing_text(value))

    def _time(self, value: datetime, text: str) -> Markup:
        machine = time_here(value).isoformat(timespec="minutes")
        return Markup('<time datetime="{}">{}</time>').format(machine, text)

    def until(self, value: date, now: datetime) -> str:
        """Distance from ``now`` in words: "in 3 days", "2 days ago"; below a day for instants "in 5 hours".

        Days are counted on the calendar of the zone, as people count them: tomorrow is "in 1 day" even 2 hours ahead,
        unless the value is an instant less than 24 hours away. Midnight belongs to the day that ends, as in
        ``closing_text``.
        """
        if isinstance(value, datetime):
            minutes = (value - now) // timedelta(minutes=1)
            if abs(minutes) < MINUTES_PER_HOUR:
                return self._distance(timedelta(minutes=minutes), "minute") if minutes else _("now")
            if abs(minutes) < HOURS_SHOWN * MINUTES_PER_HOUR:
                hours = abs(minutes) // MINUTES_PER_HOUR
                return self._distance(timedelta(hours=hours if minutes > 0 else -hours), "hour")
            value -= timedelta(microseconds=1)
        days = (self.local(value) - self.local(now)).days
        return self._distance(timedelta(days=days), "day") if days else _("today")

    def _distance(self, delta: timedelta, unit: Literal["minute", "hour", "day"]) -> str:
        return str(format_timedelta(delta, granularity=unit, threshold=ALWAYS, add_direction=True, locale=self.locale))


def current() -> Formats:
    """The formats of the reader's language; English where nobody reads."""
    return _formats(str(get_locale()))


@lru_cache(maxsize=100)
def _formats(locale: str) -> Formats:
    return Formats(Locale.parse(locale))


def init_app(app: Flask) -> None:
    """Have messages translated, and install the template filters; these show None as nothing."""
    shown_by(_translate)

    def install(name: str) -> None:
        def write(value: object, *args: object) -> object:
            return "" if value is None else getattr(current(), name)(value, *args)

        app.add_template_filter(write, name)

    for name in FILTERS:
        install(name)
    app.add_template_filter(lambda value: "" if value is None else current().until(value, clock.now()), "until")
    app.add_template_global(lambda: current().end_of_day(), "end_of_day")
    app.add_template_filter(direction)
    app.add_template_filter(in_fours)
    app.add_template_filter(groups_by_name)


@pass_environment
def groups_by_name(environment: Environment, rows: Iterable[Any], attribute: str) -> list[tuple[str, list[Any]]]:
    """Group rows as Jinja's ``groupby`` does, in the order in which people look for names: Özel before Zeytin."""
    groups = sync_do_groupby(environment, rows, attribute, case_sensitive=True)
    return sorted(groups, key=lambda group: fold(group[0]))


def _translate(message: Message) -> str:
    if not has_app_context():
        return in_english(message)
    return translate(message, get_translations(), current())
