"""When people are reminded of an open vote, and who."""

from datetime import datetime, time, timedelta
from enum import StrEnum

from govern.kernel.clock import at_local
from govern.voting.votes.rules.lifecycle import last_day

MORNING = time(9)
FRESH = timedelta(days=1)
MISSED_CALLS = 3
"""After so many calls to vote without a response, an address is in doubt. The votes of one day are one call."""


class ReminderStage(StrEnum):
    """What a mail about an open vote says."""

    OPENED = "opened"
    THREE_DAYS = "three_days"
    LAST_DAY = "last_day"


BEFORE = ((ReminderStage.LAST_DAY, 1), (ReminderStage.THREE_DAYS, 3))
"""Calendar days before the day of closing, the nearest first."""


def due_stage(opens_at: datetime, closes_at: datetime, now: datetime, zone: str) -> ReminderStage | None:
    """Return which mail about an open vote is due at ``now``, if any. Reminders come at nine in the morning.

    What was missed while the worker stood still is not made up for: only the newest stage counts, and an opening is
    told within a day or not at all.
    """
    if not opens_at <= now < closes_at:
        return None
    closing_day = last_day(closes_at, zone)
    for stage, days in BEFORE:
        moment = at_local(closing_day - timedelta(days=days), MORNING, zone)
        if opens_at < moment <= now:
            return stage
    return ReminderStage.OPENED if now - opens_at < FRESH else None


def tells_alternates(stage: ReminderStage) -> bool:
    """Return whether deputies get this mail too. Delegates are told first; on the last day everybody is."""
    return stage is ReminderStage.LAST_DAY


def may_be_switched_off(stage: ReminderStage) -> bool:
    """Return whether a person may opt out of this mail. The opening is a legal notice; reminders are a service."""
    return stage is not ReminderStage.OPENED
