"""Days as people write them. Pure: what could mean two days is refused, never guessed."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.headings import UndecidedError, key_of

_MONTHS = {
    name: number
    for number, names in enumerate(
        (
            "jan janv januar january januari janvier enero ene gennaio gen janeiro ocak oca",
            "feb fev februar february februari fevrier febrero febbraio fevereiro subat sub",
            "mar mars marz maerz march maart mrt marzo mrz marco mart",
            "apr avr april avril abril abr aprile nisan nis",
            "may mai mei mayo maggio mag maj maio mayis",
            "jun juin june juni junio giugno giu junho haziran haz",
            "jul juil july juli juillet julio luglio lug julho temmuz tem",
            "aug aou aout august augustus agosto ago agustos agu",
            "sep sept september septembre septiembre settembre set setembro eylul eyl",
            "oct okt oktober october octobre octubre ottobre ott outubro out ekim eki",
            "nov november novembre noviembre novembro kasim kas",
            "dec dez december dezember decembre diciembre dicembre dic des dezembro aralik ara",
        ),
        1,
    )
    for name in names.split()
}
_NUMERIC = re.compile(r"(\d{1,4})([./ -])\s?(\d{1,2})\2\s?(\d{1,4})\.?(?=$|[T ,])")
_COMPACT = re.compile(r"(\d{4})(\d{2})(\d{2})(?=$|[T ])")
_NAMED = re.compile(r"(\d{1,2})[./ -]+(?:de )?([^\W\d]+)\.?[.,/ -]+(?:de )?(\d{4}|\d{2})(?=$|[T ,])")
_NAMED_FIRST = re.compile(r"([^\W\d]+)\.? (\d{1,2}),? (\d{4})(?=$|[T ,])")
MONTHS, DAYS, DAY_DIGITS, YEAR_DIGITS = 12, 31, 2, 4
CENTURY, SPLIT_YEAR = 100, 80
ORDERS = ("ymd", "dmy", "mdy")
BUDDHIST_YEARS, BUDDHIST_AHEAD = range(2400, 2700), 543
"""Thailand counts years from 543 BC: 2570 is 2027."""
_SERIAL = re.compile(r"([1-6]\d{4})(?:[.,]\d+)?")


@dataclass(frozen=True, slots=True)
class Day:
    """A date as written: three numbers in a known order, or with the order still open ("")."""

    parts: tuple[int, int, int]
    order: str


_ROUGH = re.compile(r"(?:(?P<m>\d{1,2})[./])?(?P<y>(?:19|20|25)\d\d)(?:-(?P<n>\d\d))?\.?")
_SINCE = re.compile(r"(?:(?:member|mitglied|membro|membre)\s+)?(?:since|seit|desde|depuis|dal|sinds)\s+", re.IGNORECASE)
"""Words before a day of joining, as lists have them."""


@lru_cache(maxsize=4096)
def day_parts(text: str) -> Day | None:
    """The numbers of a date; None when the text is none. 31.12. with dots is day first, 2026-12-31 year first."""
    head = _SINCE.sub("", text.strip())
    found = _COMPACT.match(head)
    if found:
        return Day((int(found[1]), int(found[2]), int(found[3])), "ymd")
    named = _NAMED.match(head)
    if named and key_of(named[2]) in _MONTHS:
        return Day((int(named[1]), _MONTHS[key_of(named[2])], _year(named[3])), "dmy")
    first = _NAMED_FIRST.match(head)
    if first and key_of(first[1]) in _MONTHS:
        return Day((int(first[2]), _MONTHS[key_of(first[1])], int(first[3])), "dmy")
    return _numeric(head)


def day_in(cell: str) -> Day | None:
    """``day_parts`` where a day is expected, so that a number is one too.

    Spreadsheets count days, and save the number where a column lost its format: 44378 is 2021-07-01.
    """
    if serial := _SERIAL.fullmatch(cell):
        day = date(1899, 12, 30) + timedelta(days=int(serial[1]))
        return Day((day.year, day.month, day.day), "ymd")
    return day_parts(cell)


def common_year(year: int) -> int:
    """The year of our calendar, also for a Buddhist one."""
    return year - BUDDHIST_AHEAD if year in BUDDHIST_YEARS else year


def _numeric(head: str) -> Day | None:
    found = _NUMERIC.match(head)
    if found is None:
        return None
    left, mark, middle, right = found.groups()
    if len(left) == YEAR_DIGITS:
        return Day((int(left), int(middle), int(right)), "ymd")
    if len(left) > DAY_DIGITS or len(right) not in {DAY_DIGITS, YEAR_DIGITS}:
        return None
    if len(right) == DAY_DIGITS and mark == "-" and int(left) > DAYS:
        return Day((full_year(int(left)), int(middle), int(right)), "ymd")
    return Day((int(left), int(middle), _year(right)), "dmy" if mark == "." else "")


def _year(text: str) -> int:
    return int(text) if len(text) == YEAR_DIGITS else full_year(int(text))


def order_of(days: Iterable[Day], given: str) -> str:
    """Day or month first, for the dates that leave it open; InputError when the file does not decide it."""
    if given:
        if given not in ORDERS:
            raise InputError(
                _(
                    "The map says date_order '%(given)s'; it is one of %(orders)s.",
                    given=given,
                    orders=", ".join(ORDERS),
                )
            )
        return given
    left = [day for day in days if not day.order]
    first_over = any(day.parts[0] > MONTHS for day in left)
    second_over = any(day.parts[1] > MONTHS for day in left)
    if first_over and second_over:
        raise InputError(_("The dates of the file do not follow one order: some put the day first, some the month."))
    if first_over or all(day.parts[0] == day.parts[1] for day in left):
        return "dmy"
    if second_over:
        return "mdy"
    raise UndecidedError(_("No date of the file tells whether day or month comes first. Say which."))


def resolve(day: Day, order: str, where: str) -> date:
    order = day.order or order
    first, second, third = day.parts
    if order == "ymd":
        return day_of(common_year(first), second, third, where)
    if order == "mdy":
        first, second = second, first
    return day_of(common_year(third), second, first, where)


def day_of(year: int, month: int, day: int, where: str) -> date:
    """The calendar day; InputError when there is none."""
    try:
        return date(year, month, day)
    except ValueError:
        why = _("%(day)s is no day of the calendar", day=f"{year:04}-{month:02}-{day:02}")
        raise InputError(f"{where}: {why}" if where else why) from None


def full_year(two_digits: int) -> int:
    """A year of two digits: 80 to 99 lie in the last century."""
    return two_digits + (CENTURY * 20 if two_digits < SPLIT_YEAR else CENTURY * 19)


def rough_day(cell: str | date) -> date | None:
    """The first day of a year or month alone, as in "member since 2018"; None for anything else."""
    found = _ROUGH.fullmatch(_SINCE.sub("", str(cell).strip()))
    month = int(found["m"] or found["n"] or 1) if found else 0
    return date(common_year(int(found["y"])), month, 1) if found and 1 <= month <= MONTHS else None


def read_day(text: str, order: str = "") -> date:
    """The day a text names, as 2026-05-31, 31.05.2026, 31/05/2026 or 31 May 2026; InputError when it could be two.

    ``order`` ("dmy" or "mdy") tells which comes first where the text does not.
    """
    found = day_in(text)
    if found is None:
        raise InputError(_("'%(text)s' is not a day. Write it as 2026-05-31.", text=text))
    first, second = found.parts[:2]
    if not found.order and not order:
        if first <= MONTHS and second <= MONTHS and first != second:
            raise InputError(_("'%(text)s' can mean two days. Write it as 2026-05-31.", text=text))
        order = "mdy" if second > MONTHS else "dmy"
    try:
        return resolve(found, order, "")
    except InputError:
        raise InputError(_("'%(text)s' is not a day. Write it as 2026-05-31.", text=text)) from None


def order_in(cells: Iterable[str | date]) -> str:
    """Whether the days of a column put the day or the month first; "" when they do not tell, or contradict."""
    found = [day for cell in cells if isinstance(cell, str) and cell and (day := day_parts(cell))]
    try:
        return order_of(found, "") if any(not day.order for day in found) else ""
    except InputError:
        return ""
