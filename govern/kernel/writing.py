"""How values are written for people, in a language and the cluster's country and time zone.

House style: "EUR 12,000.00", "Tue 24 Nov 2026", "Tue 24 Nov 2026, 16:00". Nothing here computes with floats.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from functools import lru_cache
from typing import Any

from babel import Locale
from babel.dates import format_date, format_interval, format_skeleton, format_time, get_timezone_location
from babel.lists import format_list
from babel.numbers import format_decimal

from govern.kernel.conventions import Style, style_of
from govern.kernel.currency import Money, exponent
from govern.kernel.local_country import chosen_country
from govern.kernel.local_time import time_here
from govern.kernel.periods import Period

HOUR = "HH:mm"
SMALL_I = {"tr": str.maketrans({"İ": "i", "I": "ı"})}
CAPITAL_I = {"tr": str.maketrans({"i": "İ"})}
KILOBYTE = 1024
MEGABYTE = 1024 * 1024
LEAST_GROUPED = 10_000
"""Numbers below it are written as they are in a sentence: many are years."""
# The same days, hours and amounts come again on page after page; writing one costs 20 microseconds.
REMEMBERED = 2048


@dataclass(frozen=True, slots=True)
class Writer:
    """Writes values in ``locale``; instants are shown in the cluster's zone.

    Only an instant makes it ask for that zone, so all else can be written while the database is down or has no tables.
    """

    locale: Locale

    @property
    def style(self) -> Style:
        return style_of(self.locale, chosen_country())

    def amount(self, minor: int, currency: str) -> str:
        """``minor`` units of ``currency`` as a grouped number without the code: "12,000.00"; decimals by ISO 4217."""
        return _decimal_text(minor, exponent(currency), self.style.locale)

    def money(self, minor: int, currency: str) -> str:
        """``minor`` units of ``currency`` on one line: "EUR 12,000.00"; where the sign follows, "12 000,00 €"."""
        amount = self.amount(minor, currency)
        if sign := self.sign_after(currency):
            return f"{amount}\N{NO-BREAK SPACE}{sign}"
        return f"{currency}\N{NO-BREAK SPACE}{amount}"

    def sign_after(self, currency: str) -> str:
        """The sign of ``currency`` where this language writes it after an amount, else ""."""
        follows = self.style.locale.currency_formats["standard"].pattern.endswith("¤")
        return self.style.locale.currency_symbols.get(currency, currency) if follows else ""

    def number(self, value: int) -> str:
        return _decimal_text(value, 0, self.style.locale)

    def percent(self, part: int, whole: int) -> str:
        """``part`` of ``whole`` with one decimal, rounded down: "97.8%"."""
        per_mille = part * 1000 // whole if whole else 0
        number = _decimal_text(per_mille, 1, self.style.locale)
        sign_leads = self.locale.percent_formats[None].pattern.startswith("%")  # as in Turkish
        return f"%{number}" if sign_leads else f"{number}%"

    def lower(self, text: object) -> str:
        """``text`` in small letters. In Turkish the dot stays as it is: that of İ, and none on I."""
        return str(text).translate(SMALL_I.get(self.locale.language, {})).lower()

    def capitalize(self, text: object) -> str:
        """``text`` with a capital at its beginning only."""
        small = self.lower(text)
        first = small[:1].translate(CAPITAL_I.get(self.locale.language, {}))
        return first.upper() + small[1:]

    def size(self, count: int) -> str:
        """Bytes in the units that limits are stated in: "25.0 MB", "12 kB"."""
        if count < MEGABYTE:
            return f"{self.number(max(1, count // KILOBYTE))} kB"
        return f"{_decimal_text(count * 10 // MEGABYTE, 1, self.style.locale)} MB"

    def day(self, value: date) -> str:
        """A calendar day: "Tue 24 Nov 2026"; of an instant, the day it has in the zone."""
        style = self.style
        return day_text(self.local(value), style.day, style.locale)

    def period(self, value: Period) -> str:
        """A month, "March 2027", or the first and the last of several."""
        return _period_text(value, self.locale)

    def hour(self, value: datetime) -> str:
        """The time of an aware instant in the zone: "16:00"."""
        return _hour_text(time_here(value).time().replace(second=0, microsecond=0), self.style)

    def moment_text(self, value: datetime) -> str:
        """An aware instant as plain text: "Tue 24 Nov 2026, 16:00"."""
        return f"{self.day(value)}, {self.hour(value)}"

    def closing_text(self, value: datetime) -> str:
        """The end of something as plain text: midnight belongs to the day that ends ("Tue 24 Nov 2026, 24:00")."""
        if time_here(value).time() != time.min:
            return self.moment_text(value)
        return f"{self.day(value - timedelta(microseconds=1))}, {self.end_of_day()}"

    def end_of_day(self) -> str:
        """The hour at which a day ends. A clock of twelve hours has no 24:00, and its 12:00 AM begins the day."""
        style = self.style
        return _hour_text(time(23, 59), style) if style.twelve_hours else "24:00"

    def local(self, value: date) -> date:
        """The calendar day: a date as it is, an aware instant in the zone."""
        return time_here(value).date() if isinstance(value, datetime) else value

    def value(self, value: Any) -> str:
        """Whatever stands in a sentence; several things as "a, b and c"."""
        if isinstance(value, str):
            return str(value)
        if isinstance(value, Money):
            return self.money(value.minor, value.currency)
        if isinstance(value, Period):
            return self.period(value)
        if isinstance(value, Decimal):  # a plain number, with the decimals it has
            places = max(0, -int(value.as_tuple().exponent))
            return _decimal_text(int(value.scaleb(places)), places, self.style.locale)
        if isinstance(value, date):
            return self.moment_text(value) if isinstance(value, datetime) else self.day(value)
        if isinstance(value, int) and abs(value) >= LEAST_GROUPED:
            return self.number(value)
        if isinstance(value, Sequence):
            return format_list([self.value(one) for one in value], locale=self.locale)
        return str(value)


@lru_cache
def city_of(zone: str, locale: Locale) -> str:
    """What people call a time zone: "Lisbon" for Europe/Lisbon."""
    return get_timezone_location(zone, locale=locale, return_city=True)


@lru_cache(maxsize=REMEMBERED)
def day_text(day: date, pattern: str, locale: Locale) -> str:
    return str(format_date(day, pattern, locale))


@lru_cache(maxsize=REMEMBERED)
def _period_text(period: Period, locale: Locale) -> str:
    if period.start == period.end.replace(day=1):
        return str(format_skeleton("yMMMM", period.start, locale=locale))
    return str(format_interval(period.start, period.end, "yMMMM", locale=locale))


@lru_cache(maxsize=REMEMBERED)
def _hour_text(hour: time, style: Style) -> str:
    if not style.twelve_hours:
        return str(format_time(hour, HOUR, locale=style.locale))
    digits = format_time(hour, "h:mm", locale=style.locale)
    # Without the dots of "p. m.", or a sentence that ends in a time would have two full stops.
    half = "".join(filter(str.isalpha, format_time(hour, "a", locale=style.locale)))
    return f"{digits}\N{NO-BREAK SPACE}{half}"


@lru_cache(maxsize=REMEMBERED)
def _decimal_text(units: int, places: int, locale: Locale) -> str:
    return str(format_decimal(Decimal(units).scaleb(-places), number_pattern(places), locale))


def number_pattern(places: int) -> str:
    """Grouped digits with so many decimals, for CLDR and for spreadsheets."""
    return "#,##0." + "0" * places if places else "#,##0"
