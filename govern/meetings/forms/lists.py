"""The filter of the list of meetings."""

from datetime import datetime

from werkzeug.datastructures import MultiDict

from govern.meetings.queries.lists import MeetingFilter, View
from govern.web.paging import read_cursor
from govern.web.years import asked_year


def meeting_filter(args: "MultiDict[str, str]") -> MeetingFilter:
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
    """Return (name, organisation) from lines such as "Ana Reis, Alder Clinic"."""
    lines = [line.partition(",") for line in text.splitlines() if line.strip(" ,")]
    return [(name.strip(), organisation.strip()) for name, _comma, organisation in lines]
