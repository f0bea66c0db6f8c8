"""The filter of the list of meetings."""

import re
from datetime import datetime

from werkzeug.datastructures import MultiDict

from govern.meetings.queries.lists import MeetingFilter, View
from govern.web.paging import read_cursor
from govern.web.years import asked_year


def meeting_filter(args: MultiDict[str, str]) -> MeetingFilter:
    """What the list's address asks for; unknown values fall back to the coming meetings."""
    view = args.get("view", View.COMING.value)
    before = read_cursor("before", datetime.fromisoformat)
    return MeetingFilter(
        view=View(view) if view in {item.value for item in View} else View.COMING,
        q=args.get("q", "").strip(),
        # This is the start and key of the last row shown. A start without a time zone cannot be compared.
        before=before if before and before[0].tzinfo else None,
        year=asked_year(),
    )


def read_names(text: str) -> list[tuple[str, str]]:
    """Return (name, organisation) from lines such as "Ana Reis, Alder Clinic" or "Ana Reis (treasurer)"."""
    return [_split_name(line.strip()) for line in text.splitlines() if line.strip(" ,")]


def _split_name(line: str) -> tuple[str, str]:
    # The name must stand alone, or its bearer is not recognised and is listed a second time, as a guest.
    name, bracket, remark = line.partition("(")
    if name and bracket and "," not in name:
        remark, _bracket, rest = remark.partition(")")
        if not rest or rest.startswith(","):
            return name.strip(), f"{remark}{rest}".strip()
    name, *organisation = re.split(r",|\s[-\N{EN DASH}\N{EM DASH}]\s", line, maxsplit=1)
    return name.strip(), "".join(organisation).strip()
