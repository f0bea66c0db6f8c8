"""Days as people write them. Pure: what could mean two days is refused, never guessed."""

import re
import tomllib
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache
from importlib.resources import files

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.years import common_year
from govern.tables.headings import UndecidedError
from govern.words import any_of, words_of

_NUMERIC = re.compile(r"(\d{1,4})([./ -])\s?(\d{1,2})\2\s?(\d{1,4})\.?(?=$|[T ,])")
_COMPACT = re.compile(r"(\d{4})(\d{2})(\d{2})(?=$|[T ])")

_COMPACT_YEAR_LAST = re.compile(r"(\d{2})(\d{2})((?:19|20|25)\d\d)(?=$|[T ])")
"""14092026. It cannot be confused with a day that begins with its year, because no month is 19, 20 or 25."""
_ORDINAL = r"(?i:st|nd|rd|th)?"
"""British minutes and lists write 1st May 2019."""
_NAMED = re.compile(
    rf"(\d\d?){_ORDINAL}"
    r"[./ -]+(?:de )?([^\s\d,./-][^\s\d,/-]*)[,/ -]*?(?<=[.,/ -])(?:de )?(\d{4}|\d{2})(?=$|[T ,])"
)
"""The name of the month may have dots inside, as Thai abbreviations do."""

_ACCENTS = re.compile("[\u0300-\u036f]")


def month_key(name: str) -> str:
    """Return the name of a month as it is compared: in small letters, without accents, dots and blanks.

    The vowel signs of Thai stay, because only they tell March from January.
    """
    letters = unicodedata.normalize("NFD", name.casefold())
    letters = _ACCENTS.sub("", letters).replace("\N{LATIN SMALL LETTER DOTLESS I}", "i")
    return re.sub(r"[.\s]", "", letters)


@lru_cache(maxsize=1)
def _months_by_name() -> dict[str, int]:
    listed = tomllib.loads((files("govern.tables") / "months.toml").read_text(encoding="utf-8"))
    months: dict[str, int] = {}
    for number, names in listed.items():
        months |= dict.fromkeys(names.split(), int(number))
    return months


def find_month(name: str) -> int | None:
    """Return the number of the month that has this name in any language."""
    return _months_by_name().get(month_key(name))


def is_month(name: str) -> bool:
    return month_key(name) in _months_by_name()


_NAMED_FIRST = re.compile(rf"([^\W\d]+)\.? (\d\d?){_ORDINAL},? (\d{{4}})(?=$|[T ,])")
MONTHS = 12
DAYS = 31
DAY_DIGITS = 2
YEAR_DIGITS = 4
CENTURY = 100
SPLIT_YEAR = 80
ORDERS = ("ymd", "dmy", "mdy")
WHICH_ORDER = _("The dates in the file do not show whether the day or the month comes first. Specify the order.")
_SERIAL = re.compile(r"([1-6]\d{4})(?:[.,]\d+)?")


@dataclass(frozen=True, slots=True)
class Day:
    """A date as written: three numbers in a known order, or with the order still open ("")."""

    parts: tuple[int, int, int]
    order: str


_ROUGH = re.compile(r"(?:(?P<m>\d{1,2})[./])?(?P<y>(?:19|20|25)\d\d)(?:-(?P<n>\d\d))?\.?")
_SINCE = re.compile(rf"{any_of(words_of('sheets')['since'])}\s+")
"""Words before a day of joining, as lists have them."""


@lru_cache(maxsize=4096)
def day_parts(text: str) -> Day | None:
    """Return the numbers of a date and what it shows of their order, or None when the text is no date."""
    # Some banks put apostrophes around a day, so that a spreadsheet keeps it as text.
    head = _SINCE.sub("", text.strip().strip("'"))
    if year_last := _COMPACT_YEAR_LAST.match(head):
        first, second, year = year_last.groups()
        return Day((int(first), int(second), int(year)), "")
    if compact := _COMPACT.match(head):
        year, month, day = compact.groups()
        return Day((int(year), int(month), int(day)), "ymd")
    if day_first := _NAMED.match(head):
        day, name, year = day_first.groups()
        if number := find_month(name):
            return Day((int(day), number, _year(year)), "dmy")
    if month_first := _NAMED_FIRST.match(head):
        name, day, year = month_first.groups()
        if number := find_month(name):
            return Day((int(day), number, int(year)), "dmy")
    return _numeric(head)


def day_in(cell: str) -> Day | None:
    """Return ``day_parts`` of a cell in which a day is expected, so that a plain number is a day too.

    Spreadsheets count days, and save the number where a column lost its format: 44378 is 2021-07-01.
    """
    if serial := _SERIAL.fullmatch(cell):
        day = date(1899, 12, 30) + timedelta(days=int(serial[1]))
        return Day((day.year, day.month, day.day), "ymd")
    return day_parts(cell)


def _numeric(head: str) -> Day | None:
    """Return the numbers of a date that is written in digits and separators, or None."""
    match = _NUMERIC.match(head)
    if match is None:
        return None
    left, mark, middle, right = match.groups()
    if len(left) == YEAR_DIGITS:
        return Day((int(left), int(middle), int(right)), "ymd")
    if len(left) > DAY_DIGITS or len(right) not in {DAY_DIGITS, YEAR_DIGITS}:
        return None
    if len(right) == DAY_DIGITS and mark == "-" and int(left) > DAYS:
        # No day is that large, so "99-12-31" begins with its year.
        return Day((full_year(int(left)), int(middle), int(right)), "ymd")
    # Whoever writes dots puts the day first. Slashes and dashes are used in both orders.
    order = "dmy" if mark == "." else ""
    return Day((int(left), int(middle), _year(right)), order)


def _year(text: str) -> int:
    if len(text) == YEAR_DIGITS:
        return int(text)
    return full_year(int(text))


def order_of(days: Iterable[Day], given: str) -> str:
    """Return whether day or month comes first in the dates that leave it open. Refuse where none tells."""
    if given:
        if given not in ORDERS:
            raise InputError(
                _(
                    "In the mapping, date_order must be one of %(orders)s, not '%(given)s'.",
                    given=given,
                    orders=", ".join(ORDERS),
                )
            )
        return given
    undecided = [day.parts for day in days if not day.order]
    # A number above 12 cannot be the month.
    first_over = any(first > MONTHS for first, _second, _year in undecided)
    second_over = any(second > MONTHS for _first, second, _year in undecided)
    if first_over and second_over:
        raise InputError(_("The dates in the file are inconsistent: some put the day first, some the month."))
    if first_over or all(first == second for first, second, _year in undecided):
        return "dmy"
    if second_over:
        return "mdy"
    raise UndecidedError(WHICH_ORDER)


def resolve(day: Day, order: str, where: str) -> date:
    """Return the calendar day. ``order`` is that of the file, and holds where the date does not show its own."""
    order = day.order or order
    if order == "ymd":
        year, month, day_of_month = day.parts
    elif order == "mdy":
        month, day_of_month, year = day.parts
    else:
        day_of_month, month, year = day.parts
    return day_of(common_year(year), month, day_of_month, where)


def day_of(year: int, month: int, day: int, where: str) -> date:
    """Return the calendar day, or raise InputError when there is none."""
    try:
        return date(year, month, day)
    except ValueError:
        written = f"{year:04}-{month:02}-{day:02}"
        why = _("%(day)s is not a real date", day=written)
        raise InputError(f"{where}: {why}" if where else why) from None


def full_year(two_digits: int) -> int:
    """Return the year that two digits mean: 80 to 99 lie in the last century."""
    if two_digits < SPLIT_YEAR:
        return 20 * CENTURY + two_digits
    return 19 * CENTURY + two_digits


def rough_day(cell: str | date) -> date | None:
    """Return the first day of a year or a month that is written alone, as in "member since 2018"; or else None."""
    match = _ROUGH.fullmatch(_SINCE.sub("", str(cell).strip()))
    if match is None:
        return None
    month = int(match["m"] or match["n"] or 1)
    if not 1 <= month <= MONTHS:
        return None
    return date(common_year(int(match["y"])), month, 1)


_UNTIL = re.compile(r"\s(?:[^\w\s]+|[^\W\d]+(?=\s))")
"""What may stand between two days: a sign, or a word in any language."""
_SPACE = re.compile(r"\s+(?!\s|(?:[01]?\d|2[0-3])[.-][0-5]\d[.-][0-5]\d(?!\d))")
"""A space is enough, unless what follows can be a time such as 10.11.12."""
LONGEST_PERIOD = 80


def _is_period(text: str) -> bool:
    """Tell whether a second day follows the first. Anything else after a day, such as its time, is ignored."""
    text = text[:LONGEST_PERIOD]
    for until in _UNTIL.finditer(text):
        first = text[: until.start()]
        last = text[until.end() :]
        if day_parts(first) and (day_parts(last) or rough_day(last)):
            return True
    for space in _SPACE.finditer(text):
        if day_parts(text[: space.start()]) and day_parts(text[space.end() :]):
            return True
    return False


def read_day(text: str, order: str = "") -> date:
    """Return the day in a text such as 2026-05-31, 31.05.2026 or 31 May 2026. Refuse one that could be two.

    ``order`` ("dmy" or "mdy") tells which comes first where the text does not.
    """
    found = day_in(text)
    if found is None:
        raise InputError(_("'%(text)s' is not a valid date. Use the format 2026-05-31.", text=text))
    if _is_period(text):
        raise InputError(_("'%(text)s' is a date range. Put the start and end dates in separate columns.", text=text))
    first, second = found.parts[:2]
    if not found.order and not order:
        if first <= MONTHS and second <= MONTHS and first != second:
            raise InputError(
                _("'%(text)s' could be read as two different dates. Use the format 2026-05-31.", text=text)
            )
        order = "mdy" if second > MONTHS else "dmy"
    try:
        return resolve(found, order, "")
    except InputError:
        raise InputError(_("'%(text)s' is not a valid date. Use the format 2026-05-31.", text=text)) from None


def order_in(cells: Iterable[str | date]) -> str:
    """Return whether the days of a column are "dmy" or "mdy"; "" when they need no order, do not tell or disagree."""
    days = [day_parts(cell) for cell in cells if isinstance(cell, str) and cell]
    undecided = [day for day in days if day and not day.order]
    if not undecided:
        return ""
    try:
        return order_of(undecided, "")
    except InputError:
        return ""


def needs_order(cells: Iterable[str | date]) -> bool:
    """Tell whether only a person can say if these days begin with the day or with the month."""
    days = [day_parts(cell) for cell in cells if isinstance(cell, str)]
    try:
        order_of(filter(None, days), "")
    except InputError as fault:
        return isinstance(fault, UndecidedError)
    return False
