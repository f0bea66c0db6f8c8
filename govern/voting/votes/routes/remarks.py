"""Warnings shown before a vote is opened or extended."""

from datetime import datetime
from typing import NamedTuple

from flask_babel import gettext as _
from flask_babel import ngettext
from flask_login import current_user

from govern.kernel import clock
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.reach import reach_of_vote
from govern.voting.votes.rules.lifecycle import last_day


class Remark(NamedTuple):
    """A warning: ``title`` says what, ``text`` what to look at."""

    title: str
    text: str


def list_closing_remarks(closes_at: datetime, usual_days: int) -> list[Remark]:
    """Return warnings about a closing time: it is later than the rule's ``usual_days``, or the clocks repeat it."""
    zone = current_user.cluster.zone
    last = last_day(closes_at, zone)
    days = (last - clock.today(zone)).days
    found = []
    if days > usual_days:
        title = ngettext(
            "The vote would stay open for another %(num)s day",
            "The vote would stay open for another %(num)s days",
            days,
        )
        usual = ngettext(
            "Usual period under this rule: %(num)s day.", "Usual period under this rule: %(num)s days.", usual_days
        )
        look = _("Check the date: an open vote can only be extended, not shortened.")
        found.append(Remark(title, f"{usual} {look}"))
    if clock.comes_twice(closes_at, zone):
        explanation = _(
            "The clocks go back on that day, so this time occurs twice. The vote will close at the earlier of the two."
        )
        found.append(Remark(_("This time occurs twice"), explanation))
    return found


def list_notice_remarks(vote: Vote) -> list[Remark]:
    """Warn if the emails with the notice did not leave early enough for an opening today."""
    sentences = reach_of_vote(vote).sentences
    if not sentences:
        return []
    advice = _(
        "Count the notice period from the date the last email is sent. "
        "If you open the vote before that period ends, this will be noted in the result."
    )
    return [Remark(_("Not everybody was notified in time"), " ".join([*sentences, str(advice)]))]
