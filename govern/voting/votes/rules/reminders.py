"""When people are reminded of an open vote, and who."""

from datetime import datetime, time, timedelta
from enum import StrEnum

from govern.kernel.clock import at_local
from govern.voting.votes.rules.lifecycle import last_day

MORNING = time(9)
MISSED_CALLS = 3
"""After so many calls to vote without a response, an address is in doubt. The votes of one day are one call."""


class ReminderStage(StrEnum):
    """What a mail about an open vote says."""

    OPENED = "opened"
    THREE_DAYS = "three_days"
    LAST_DAY = "last_day"
    EXTENDED = "extended"
    ASKED = "asked"
    """The secretariat has asked for this reminder."""
    QUORUM = "quorum"
    """This one is for the secretariat, and goes out only if too few have voted."""


BEFORE = ((ReminderStage.LAST_DAY, 1), (ReminderStage.THREE_DAYS, 3))
"""Calendar days before the day of closing, the nearest first."""


def due_stage(opens_at: datetime, closes_at: datetime, now: datetime, zone: str) -> ReminderStage | None:
    """Return which mail about an open vote is due at ``now``, if any. Reminders come at nine in the morning.

    What was missed while the worker stood still is not made up for: only the newest stage counts.
    """
    if not opens_at <= now < closes_at:
        return None
    closing_day = last_day(closes_at, zone)
    for stage, days in BEFORE:
        moment = at_local(closing_day - timedelta(days=days), MORNING, zone)
        if opens_at < moment <= now:
            return stage
    return ReminderStage.OPENED


def time_to_warn(since: datetime, closes_at: datetime, zone: str) -> datetime:
    """Return when a missing quorum is a danger: three days before the last, or halfway through a short period.

    ``since`` is the opening, or the last extension.
    """
    three_days_before = at_local(last_day(closes_at, zone) - timedelta(days=3), MORNING, zone)
    halfway = since + (closes_at - since) / 2
    return max(three_days_before, halfway)


def is_late_call(opens_at: datetime, closes_at: datetime, told_at: datetime) -> bool:
    """Return whether a call to vote cost its reader more than a day, or more than half of a short vote."""
    return told_at - opens_at > min(timedelta(days=1), (closes_at - opens_at) / 2)


def tells_alternates(stage: ReminderStage) -> bool:
    """Return whether deputies get this mail too. Delegates are told first; when time presses everybody is."""
    return stage not in {ReminderStage.OPENED, ReminderStage.THREE_DAYS}


def may_be_switched_off(stage: ReminderStage) -> bool:
    """Return whether a person may opt out of this mail. Opening and extension are legal notices."""
    return stage not in {ReminderStage.OPENED, ReminderStage.EXTENDED}
