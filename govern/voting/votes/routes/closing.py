"""What is said of a closing time before it is set."""

from datetime import datetime, timedelta
from typing import NamedTuple

from flask_babel import gettext as _
from flask_babel import ngettext
from flask_login import current_user

from govern.kernel import clock


class Remark(NamedTuple):
    """A warning: ``title`` says what, ``text`` what to look at."""

    title: str
    text: str


def remarks(closes_at: datetime, usual_days: int) -> list[Remark]:
    """What a typing slip, or clocks that are put back, would hide in a closing time. ``usual_days``: under the rule."""
    zone = current_user.cluster.zone
    last = clock.local_day(closes_at - timedelta(microseconds=1), zone)
    days, found = (last - clock.today(zone)).days, []
    if days > usual_days:
        title = ngettext(
            "The vote would be open for %(num)s more day", "The vote would be open for %(num)s more days", days
        )
        usual = ngettext("Usual under this rule: %(num)s day.", "Usual under this rule: %(num)s days.", usual_days)
        look = _("Check the date: an open vote can only be extended, not shortened.")
        found.append(Remark(title, f"{usual} {look}"))
    if clock.comes_twice(closes_at, zone):
        told = _("The clocks go back on that day. The vote closes when it is this time for the first time.")
        found.append(Remark(_("This time occurs twice"), told))
    return found
