"""Hours and addresses of pages in mails, written as on the pages and in the language now in force."""

from datetime import datetime

from flask_babel import get_locale

from govern.config import address
from govern.kernel.actor import under
from govern.kernel.local_time import zone_here
from govern.kernel.messages import shown
from govern.kernel.writing import Writer, city_of


def closing_text(instant: datetime) -> str:
    """Write a deadline. Midnight belongs to the day that ends: "Thu 24 Dec 2026, 24:00"."""
    return Writer(get_locale()).closing_text(instant)


def zone_text() -> str:
    """Name the cluster's time zone as it is written behind an hour: "Lisbon"."""
    return city_of(str(zone_here()), get_locale())


def moment_with_zone(instant: datetime) -> str:
    """Write an instant for somebody who may read it elsewhere: "Thu 24 Dec 2026, 16:00 (Lisbon)"."""
    return f"{shown(instant)} ({zone_text()})"


def link(path: str, role: str) -> str:
    """Return the address of a page ("/tasks/7") that opens in the role to which the mail is written.

    ``role``: the key of that role, "" where the reader has none or any of them will do.
    """
    return address(under(path, role))
