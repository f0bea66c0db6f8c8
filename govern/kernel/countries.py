"""Countries: the codes of ISO 3166-1, and what people write in their place. Pure."""

import pickle
import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path

from babel import Locale
from babel.core import get_global
from babel.localedata import resolve_locale_filename

from govern.kernel.texts import plain_words

_CODE = re.compile("[A-Z]{2}")
_OTHERS = frozenset(["AC", "CP", "CQ", "DG", "EA", "EU", "EZ", "IC", "QO", "TA", "UN", "XA", "XB", "XK", "ZZ"])
"""Regions that are no countries of the standard."""
_LANGUAGES = (
    *("bg", "cs", "da", "de", "el", "es", "et", "fi", "fr", "ga", "hr", "hu", "is"),
    *("it", "lt", "lv", "mt", "nl", "no", "pl", "pt", "pt_PT", "ro", "sk", "sl", "sv"),
)
_ALSO = {
    "UK": "GB",
    "GREATBRITAIN": "GB",
    "ENGLAND": "GB",
    "SCOTLAND": "GB",
    "WALES": "GB",
    "NORTHERNIRELAND": "GB",
    "EL": "GR",
    "USA": "US",
    "HOLLAND": "NL",
}


@cache
def country_names(locale: str = "en") -> Mapping[str, str]:
    """Code -> name in this language, as its region writes it ("pt_PT"), by name."""
    named = sorted(Locale.parse(locale).territories.items(), key=lambda one: _folded(one[1]))
    return {code: name for code, name in named if _CODE.fullmatch(code) and code not in _OTHERS}


def country_of_zone(zone: str) -> str:
    """The country that a time zone is named for, such as PT for Europe/Lisbon; "" for UTC."""
    found = str(get_global("zone_territories").get(zone, ""))
    return found if found in country_names() else ""


def country_code(written: str) -> str:
    """The code of a country written as code or by its name in a language of Europe; "" where that is not clear."""
    word = _folded(written)
    if word in country_names():
        return word
    return _ALSO.get(word) or _by_name("en").get(word) or _by_name(*_LANGUAGES).get(word, "")


@cache
def _by_name(*languages: str) -> Mapping[str, str]:
    found: dict[str, str] = {}
    for language in languages:
        for code, name in _read_names(language).items():
            word = _folded(name)
            found[word] = code if found.get(word, code) == code else ""
    return found


def _read_names(language: str) -> dict[str, str]:
    """Read the names from Babel's file. A ``Locale`` would keep all of each language in memory, 23 MB together."""
    content = Path(resolve_locale_filename(language)).read_bytes()
    names = pickle.loads(content)["territories"]  # noqa: S301 - a file of the installed library
    return {code: name for code, name in names.items() if code in country_names()}


def _folded(text: str) -> str:
    return "".join(plain_words(text)).upper()
