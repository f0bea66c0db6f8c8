"""What is usual in a country: its currency, its paper, and how numbers, dates and times are written. Pure."""

from datetime import date
from functools import cache
from typing import NamedTuple

from babel import Locale, localedata
from babel.numbers import get_territory_currencies

LETTER_PAPER = frozenset({"BZ", "CA", "CL", "CO", "CR", "DO", "GT", "MX", "NI", "PA", "PH", "PR", "SV", "US", "VE"})
"""Where paper is US Letter and not A4. Babel has no paper sizes."""
MONTH_FIRST = frozenset({"US", "CA", "PH", "JP", "KR", "CN", "TW", "HU"})
"""Where somebody who types 01/03 means January."""
NEW_CURRENCIES = {"BG": (date(2026, 1, 1), "EUR")}
"""The changes in ISO 4217 that Babel 2.18 lacks: by country, the first day and the new currency."""
DAY = "EEE d MMM y"
DAYS = {"pt": "d MMM y (EEEEEE)", "es": "d MMM y", "tr": "d MMM y"}
"""Where a weekday in front does not fit into a sentence: Portuguese says "em 24 dez.", but "na quinta"."""


class Style(NamedTuple):
    """The locale that writes numbers and months, and the CLDR patterns of a day."""

    locale: Locale
    day: str
    full_day: str = "d MMM y"
    day_short: str = "d MMM"
    twelve_hours: bool = False


@cache
def style_of(language: Locale, country: str) -> Style:
    """Return how a language is written in a country; the house style without one, or if Babel has no such pair."""
    style = Style(language, DAYS.get(language.language, DAY))
    if not country or not localedata.exists(f"{language.language}_{country}"):
        return style
    regional = Locale(language.language, country)
    style = style._replace(locale=regional, twelve_hours="h" in regional.time_formats["short"].pattern)
    day, full_day, day_short = (regional.datetime_skeletons[key].pattern for key in ("yMMMEd", "yMMMd", "MMMd"))
    # Where the day comes first our own patterns stay: some of Babel's have the month in digits.
    if full_day.startswith("MMM"):
        return style._replace(day=day, full_day=full_day, day_short=day_short)
    return style


def currency_of(country: str, day: date) -> str:
    """Return the currency to propose for a country; "" if it has none, or several."""
    if country in NEW_CURRENCIES:
        first_day, currency = NEW_CURRENCIES[country]
        if day >= first_day:
            return currency
    currencies = get_territory_currencies(country, day)
    return str(currencies[0]) if len(currencies) == 1 else ""
