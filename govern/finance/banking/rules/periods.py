"""Which months and years a payer names in the text of a transfer. Pure.

A period that is read by mistake can record money twice, while one that is missed only leads to a question. So whatever
may be a date, a name or an everyday word counts as none.
"""

import re
from collections.abc import Iterable
from functools import cache
from typing import Literal, NamedTuple

from babel import Locale

from govern.kernel.texts import fold, plain_words
from govern.words import any_of, read_languages, words_of

_YEAR = r"20\d\d"
_MONTH = r"0?[1-9]|1[0-2]"
_STARTS = r"(?<![\w/.-])"
_ENDS = r"(?![/.-]?\w)"
_MONTHS_AND_YEAR = re.compile(
    rf"{_STARTS}(?P<first>{_MONTH})(?:/{_YEAR})? ?- ?(?P<last>{_MONTH})/(?P<year>{_YEAR}){_ENDS}"
)
_MONTH_AND_YEAR = re.compile(rf"{_STARTS}(?P<first>{_MONTH})[/.-](?P<year>{_YEAR}){_ENDS}")
_YEAR_AND_MONTH = re.compile(rf"{_STARTS}(?P<year>{_YEAR})[/-](?P<first>0[1-9]|1[0-2]){_ENDS}")
_YEAR_ALONE = re.compile(rf"{_STARTS}{_YEAR}(?![/. -]?\d|\w)")
_TOKEN = re.compile(r"\w+|[-\N{EN DASH}]")
_WITH_YEAR = re.compile(rf"([a-z]++)({_YEAR}|\d\d)")
_DASHES = frozenset("-\N{EN DASH}")
_WIDTHS: tuple[Literal["wide", "abbreviated"], ...] = ("wide", "abbreviated")


class Named(NamedTuple):
    """Months are 1 to 12, without their year: that is often left out, and in January it is often the old one."""

    months: frozenset[int] = frozenset()
    years: frozenset[int] = frozenset()


def read_periods(text: str, year: int, names: Iterable[str] = ()) -> Named:
    """Return what a text of about ``year`` names. ``names``: of the payer, and numbers of its invoices."""
    text = " ".join(fold(text).split())
    name_words: set[str] = set()
    for name in sorted(names, key=len, reverse=True):
        if words := plain_words(name):
            text = re.sub(rf"\b{r'\W{0,3}'.join(map(re.escape, words))}\b", ";", text)
            name_words.update(words)
    near = range(year - 1, year + 2)
    years = {int(found) for found in _YEAR_ALONE.findall(text)}
    months = _read_figures(text, near) | _read_parts_of_year(text) | _read_names(text, near, name_words)
    return Named(frozenset(months), frozenset(years.intersection(near)))


def months_between(first: int, last: int) -> set[int]:
    """Return the months from one to another, over the turn of the year if need be."""
    return {(first - 1 + step) % 12 + 1 for step in range((last - first) % 12 + 1)}


def _read_figures(text: str, years: range) -> set[int]:
    months = set()
    for pattern in (_MONTHS_AND_YEAR, _MONTH_AND_YEAR, _YEAR_AND_MONTH):
        for found in pattern.finditer(text):
            if int(found["year"]) in years:
                last = found.groupdict().get("last", found["first"])
                months |= months_between(int(found["first"]), int(last))
    return months


def _read_parts_of_year(text: str) -> set[int]:
    """Return the months of the quarters and halves of a year that are named."""
    # "1.º trimestre" and "1. çeyrek" are written with and without their signs.
    plain = " ".join(plain_words(text))
    months = set()
    for pattern, first, last in _list_parts_of_year():
        if pattern.search(plain):
            months |= months_between(first, last)
    return months


@cache
def _list_parts_of_year() -> list[tuple[re.Pattern[str], int, int]]:
    words = words_of("payment_periods")
    parts = []
    for key, length in (("quarter", 3), ("half", 6)):
        noun = any_of(words[key])
        for number in range(1, 12 // length + 1):
            ordinal = any_of(words[f"ordinal_{number}"])
            ways = [rf"(?:{number} ?(?:st|nd|rd|th|er|o)?|{ordinal}) ?{noun}", rf"{noun} ?{number}"]
            if key == "quarter":
                for locale in _list_locales():
                    letter = fold(locale.quarters["format"]["abbreviated"][number]).strip("1234")
                    ways += [f"{re.escape(letter)}{number}", f"{number}{re.escape(letter)}"]
            pattern = re.compile(rf"\b(?:{_YEAR})?(?:{'|'.join(ways)})(?:{_YEAR})?\b")
            parts.append((pattern, (number - 1) * length + 1, number * length))
    return parts


def _read_names(text: str, years: range, name_words: set[str]) -> set[int]:
    """Return the months that are named in words, alone or as a range."""
    words = _split(text)
    numbers = _number_months()
    links = _DASHES | words_of("payment_periods")["until"]
    months = set()
    for place, word in enumerate(words):
        if word not in numbers or _is_in_date(words, place, years):
            continue
        if word in name_words:
            # Banks shorten names, so "Mar" may be what is left of "Hotel del Mar".
            is_month = _has_year(words, place, years)
        elif word in words_of("payment_periods")["doubtful"]:
            is_month = _has_year(words, place, years) or _stands_as_month(words, place)
        else:
            is_month = True
        if not is_month:
            continue
        months.add(numbers[word])
        following = [other for other in words[place + 1 : place + 4] if not other.isdecimal()]
        if len(following) > 1 and following[0] in links and following[1] in numbers:
            months |= months_between(numbers[word], numbers[following[1]])
    return months


def _split(text: str) -> list[str]:
    """Return words and dashes. "mar27" is two words, but the "feb" in a code such as "8feb3a" is none."""
    words: list[str] = []
    for token in _TOKEN.findall(text):
        joined = _WITH_YEAR.fullmatch(token)
        words += joined.groups() if joined and joined[1] in _number_months() else [token]
    return words


def _find_neighbours(words: list[str], place: int) -> tuple[str, str, str]:
    """Return the word before one and the two after it, without dashes and the "de" of "25 de abril de 2027"."""
    skipped = _DASHES | words_of("payment_periods")["of"]
    before = ["", *(word for word in words[max(place - 2, 0) : place] if word not in skipped)]
    after = [*(word for word in words[place + 1 : place + 5] if word not in skipped), "", ""]
    return before[-1], after[0], after[1]


def _is_in_date(words: list[str], place: int, years: range) -> bool:
    """Return whether a month belongs to a day, as in "9 April" or "April 9, 2027": banks add the day of the order."""
    before, after, last = _find_neighbours(words, place)
    if _is_day(before) and not _is_short_year(before, years, words[max(place - 3, 0) : place]):
        return True
    if not _is_day(after):
        return False
    # The 27 of "April 27" may be the year, unless one follows.
    return bool(re.fullmatch(_YEAR, last)) or not _has_year(words, place, years)


def _is_short_year(word: str, years: range, earlier: list[str]) -> bool:
    """Return whether a number is the year of an earlier month, as in "Jan 27 - Mar 27"."""
    return 2000 + int(word) in years and any(other in _number_months() for other in earlier)


def _is_day(word: str) -> bool:
    return bool(re.fullmatch(r"[0-3]?\d(?:st|nd|rd|th)?", word))


def _has_year(words: list[str], place: int, years: range) -> bool:
    _before, after, _last = _find_neighbours(words, place)
    return any(after in {str(year), str(year)[2:]} for year in years)


def _stands_as_month(words: list[str], place: int) -> bool:
    """Return whether a word that has other meanings is beside a word for dues or another month, or the only word."""
    known = words_of("payment_periods")
    links = known["until"] | known["of"] | known["and"]
    before = [word for word in words[:place] if word.isalpha() and word not in links]
    after = [word for word in words[place + 1 :] if word.isalpha() and word not in links]
    beside = before[-1:] + after[:1]
    return not beside or any(word in known["dues"] or word in _number_months() for word in beside)


@cache
def _number_months() -> dict[str, int]:
    """Return the number of each month by its names and their short forms."""
    numbers = {}
    for locale in _list_locales():
        for width in _WIDTHS:
            for number, name in locale.months["format"][width].items():
                numbers[fold(name).rstrip(".")] = number
    return numbers


def _list_locales() -> list[Locale]:
    return [Locale(language) for language in read_languages() if language != "other"]
