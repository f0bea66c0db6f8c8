"""Read a pasted list of public holidays."""

import re
from dataclasses import dataclass
from datetime import date

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.rules.settings import tidy_spaces

LEAP_YEAR = 2028
"""A yearly holiday may fall on 29 February."""
MOST_LINES = 500
FIRST_YEAR = 1900
LAST_YEAR = 2200
# 2027-04-25, 25.04.2027, or every year: 04-25, 25.04.
_PATTERNS = (
    re.compile(r"(?P<year>\d{4})-(?P<month>\d{1,2})-(?P<day>\d{1,2})(?!\d)"),
    re.compile(r"(?P<month>\d{1,2})-(?P<day>\d{1,2})(?![\d-])"),
    re.compile(r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.(?P<year>\d{4})(?!\d)"),
    re.compile(r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.?(?!\d)"),
)
_BETWEEN = " \t,;:\N{EN DASH}-|"


@dataclass(frozen=True, slots=True)
class HolidayDraft:
    """A public holiday: every year when ``year`` is None."""

    month: int
    day: int
    year: int | None = None
    name: str = ""

    @property
    def key(self) -> tuple[int | None, int, int]:
        """Return what identifies the day, whatever it is called."""
        return (self.year, self.month, self.day)


def parse_holidays(text: str) -> list[HolidayDraft]:
    """Read a pasted list of days, one a line, each with an optional name behind it.

    ``2027-04-25 Freedom Day`` and ``25.04.2027`` are days of one year, ``04-25`` and ``25.04.`` of every year. Empty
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
        draft = _draft(line)
        if draft is not None:
            drafts.append(draft)
            continue
        fault = _(
            "Line %(number)s, %(text)s: enter a date such as 2027-04-25, or 04-25 for every year.",
            number=number,
            text=line[:40],
        )
        faults.append(fault)
    if faults:
        raise InputError(faults)
    return drafts


def _draft(line: str) -> HolidayDraft | None:
    """Read one line; None unless it begins with a day that exists."""
    for pattern in _PATTERNS:
        match = pattern.match(line)
        if match is None:
            continue
        parts = match.groupdict()
        year = int(parts["year"]) if "year" in parts else None
        month = int(parts["month"])
        day = int(parts["day"])
        if year is not None and not FIRST_YEAR <= year <= LAST_YEAR:
            return None
        try:
            date(year or LEAP_YEAR, month, day)
        except ValueError:
            return None
        name = tidy_spaces(line[match.end() :].strip(_BETWEEN))
        return HolidayDraft(month=month, day=day, year=year, name=name)
    return None
