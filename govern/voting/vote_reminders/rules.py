"""When people are reminded of an open vote, and who. Pure."""

from datetime import datetime, time, timedelta
from enum import StrEnum

from govern.kernel.clock import at_local, local_day

MORNING = time(9)
FRESH = timedelta(days=1)
TICK = timedelta(microseconds=1)


class Stage(StrEnum):
    """What a mail about an open vote says."""

    OPENED = "opened"
    THREE_DAYS = "three_days"
    LAST_DAY = "last_day"


BEFORE = ((Stage.LAST_DAY, 1), (Stage.THREE_DAYS, 3))
"""Calendar days before the day of closing, the nearest first."""


def due_stage(opens_at: datetime, closes_at: datetime, now: datetime, zone: str) -> Stage | None:
    """The one stage due at ``now``: reminders come at nine in the morning of ``zone``, none for before it opened.

    What was missed while the worker stood still is not made up for: only the newest stage counts, and an opening is
    told within a day or not at all.
    """
    if not opens_at <= now < closes_at:
        return None
    closing_day = local_day(closes_at - TICK, zone)
    for stage, days in BEFORE:
        moment = at_local(closing_day - timedelta(days=days), MORNING, zone)
        if opens_at < moment <= now:
            return stage
    return Stage.OPENED if now - opens_at < FRESH else None


def tells_alternates(stage: Stage) -> bool:
    """Delegates are told first; on the last day whoever may vote for the member is told."""
    return stage is Stage.LAST_DAY


def may_be_switched_off(stage: Stage) -> bool:
    """The opening is a legal notice; reminders are a service."""
    return stage is not Stage.OPENED
