"""Letters on paper: the secretariat's word that she sent one, and one that she enters for its writer."""

from datetime import date

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


def check_how(how: str) -> None:
    """Refuse a sent letter of which nobody could later say where it went."""
    if not how.strip():
        raise InputError(_("Say who you sent the letter to, and how."))


def check_date(dated_on: date | None, *, earliest: date, today: date) -> None:
    """Refuse an entered letter that is older than what it answers, or dated in the future."""
    if dated_on is None:
        raise InputError(_("Enter the date on the letter."))
    if not earliest <= dated_on <= today:
        raise InputError(_("The letter must be dated between %(day)s and today.", day=earliest))
