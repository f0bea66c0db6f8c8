"""Read a pasted list of public holidays."""

import re
from dataclasses import dataclass, field
from datetime import date

from govern.kernel.conventions import MONTH_FIRST
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.rules.settings import tidy_spaces
from govern.tables.days import MONTHS, find_month

LEAP_YEAR = 2028
"""A yearly holiday may fall on 29 February."""
MOST_LINES = 500
FIRST_YEAR = 1900
LAST_YEAR = 2200
_WORD = r"(?P<word>[^\W\d]+)\b\.?"
_DAY = r"(?P<day>\d{1,2})(?:st|nd|rd|th|\.?[º°]|\.)?"
# A number that is no year must not become part of the name, as in "1 May 27" or "May 1-3".
_YEAR = r"(?:,?\s+(?:del?\s+)?(?P<year>\d{4}))?(?!\w|[\s,./-]*\d)"
_PATTERNS = (
    re.compile(r"(?P<year>\d{4})-(?P<month>\d{1,2})-(?P<day>\d{1,2})(?!\d)"),
    re.compile(r"(?P<first>\d{1,2})(?P<hyphen>-)(?P<second>\d{1,2})(?![\d-])"),
    re.compile(r"(?P<first>\d{1,2})[/-](?P<second>\d{1,2})(?:[/-](?P<year>\d{4}))?(?![\d/-])"),
    re.compile(r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.(?P<year>\d{4})(?!\d)"),
    re.compile(r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.?(?!\d)"),
    re.compile(rf"{_DAY}\s+(?:de\s+)?{_WORD}{_YEAR}", re.IGNORECASE),
    re.compile(rf"(?<![^\W\d]){_WORD}\s+{_DAY}{_YEAR}", re.IGNORECASE),
)
_BETWEEN = " \t,;:\N{EN DASH}-|"


@dataclass(frozen=True, slots=True)
class HolidayDraft:
    """A public holiday: every year when ``year`` is None. ``doubtful``: what was typed, if it could be two days."""

    month: int
    day: int
    year: int | None = None
    name: str = ""
    doubtful: str = field(default="", compare=False)

    @property
    def key(self) -> tuple[int | None, int, int]:
        """Return what identifies the day, whatever it is called."""
        return (self.year, self.month, self.day)


def parse_holidays(text: str, country: str = "") -> list[HolidayDraft]:
    """Read a pasted list of days, one a line, each with an optional name behind it.

    ``25 April 2027`` and ``25/04/2027`` are days of one year, ``25 April`` and ``04-25`` of every year. Empty
    lines are skipped. InputError names each line that is no such day.
    """
    lines = [(number, line.strip()) for number, line in enumerate(text.splitlines(), 1) if line.strip()]
    if not lines:
        raise InputError(_("Paste at least one date, such as 2027-04-25 Freedom Day."))
    if len(lines) > MOST_LINES:
        raise InputError(
            _("You pasted %(count)s lines. Paste no more than %(most)s at a time.", count=len(lines), most=MOST_LINES)
        )
    drafts = []
    faults: list[str] = []
    for number, line in lines:
        draft = _draft(line, country)
        if draft is not None:
            drafts.append(draft)
            continue
        fault = _(
            "Line %(number)s (%(text)s): enter a date such as “1 May 2027”, or just “1 May” if it is the same every "
            "year.",
            number=number,
            text=line[:40],
        )
        faults.append(fault)
    if faults:
        raise InputError(faults)
    return drafts


def _draft(line: str, country: str) -> HolidayDraft | None:
    """Read one line; None unless it begins with a day that exists."""
    for pattern in _PATTERNS:
        match = pattern.match(line)
        if match is None:
            continue
        parts = match.groupdict()
        year = int(parts["year"]) if parts.get("year") else None
        month, day = _month_and_day(parts, country)
        if year is not None and not FIRST_YEAR <= year <= LAST_YEAR:
            return None
        try:
            date(year or LEAP_YEAR, month, day)
        except ValueError:
            return None
        name = tidy_spaces(line[match.end() :].strip(_BETWEEN))
        is_doubtful = "first" in parts and day <= MONTHS and day != month
        return HolidayDraft(month=month, day=day, year=year, name=name, doubtful=match[0] if is_doubtful else "")
    return None


def _month_and_day(parts: dict[str, str], country: str) -> tuple[int, int]:
    if "word" in parts:
        return find_month(parts["word"]) or 0, int(parts["day"])
    if "month" in parts:
        return int(parts["month"]), int(parts["day"])
    first = int(parts["first"])
    second = int(parts["second"])
    if max(first, second) > MONTHS:
        return min(first, second), max(first, second)
    # 01-05 has always meant January, in every country.
    if "hyphen" in parts or country in MONTH_FIRST:
        return first, second
    return second, first
