"""The limits on the secretary's own document, and how a title in it says that an item is closed."""

import re

from govern.kernel.texts import fold
from govern.meetings.rules.agenda_text import CLOSED

MINUTES_FILE = "minutes_file"
"""The kind of place for the original of minutes that were taken apart by their headings."""
SEARCHED_AS = "minutes"
ENCLOSED_MINUTES = "minutes"
"""The kinds under which search and emails know a document."""
LONGEST_DOCUMENT = 100_000
MOST_PIECES = 2000
MOST_PDF_PAGES = 50

_LAST_BRACKETS = re.compile(r"[(\[]([^()\[\]]{1,40})[)\]][.: ]{0,3}$")


def read_closed_title(heading: str) -> tuple[str, bool]:
    """Return a heading without its "(closed)", and whether it had that."""
    heading = " ".join(heading.split())
    brackets = _LAST_BRACKETS.search(heading)
    if brackets is None or CLOSED.isdisjoint(fold(brackets[1]).replace(",", " ").split()):
        return heading, False
    return heading[: brackets.start()].strip() or heading, True
