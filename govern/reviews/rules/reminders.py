"""When a silent department, or a secretariat that owes a reply, is reminded."""

from datetime import date, datetime, time, timedelta
from typing import Protocol

from govern.kernel.clock import at_local, local_day
from govern.reviews.rules.clock import TICK, StoredReview

MORNING = time(9)
WEEK = 7
LAST_CALL = 2
"""Calendar days before the last one; the other reminder comes half way."""


def is_reply_reminder_due(due_on: date, told_at: datetime, now: datetime, zone: str) -> bool:
    """Return whether the secretariat, last told at ``told_at``, must hear again that a question awaits its reply.

    It is reminded two days before the reply is due, on the day after, and then every week.
    """
    days_late = (local_day(now, zone) - due_on).days
    if days_late < -LAST_CALL:
        return False
    if days_late > 0:
        full_weeks = (days_late - 1) // WEEK
        latest_reminder_day = due_on + timedelta(days=1, weeks=full_weeks)
    else:
        latest_reminder_day = due_on - timedelta(days=LAST_CALL)
    return told_at < at_local(latest_reminder_day, MORNING, zone) <= now


class RemindedReview(StoredReview, Protocol):
    """A running clock; ``reminded_at``: when the department last read its end in a mail, after the first one."""

    reminded_at: datetime | None


def is_reminder_due(review: RemindedReview, now: datetime, zone: str) -> bool:
    """Return whether a silent department must be reminded: half way, and two days before its last day.

    Reminders that were missed, for example while the worker was down, become a single one.
    """
    if review.notified_at is None or review.ends_at is None or now >= review.ends_at:
        return False
    last_day = local_day(review.ends_at - TICK, zone)
    told_at = review.reminded_at or review.notified_at
    half_way = max(review.days // 2, LAST_CALL)
    for days_left in (half_way, LAST_CALL):
        remind_at = at_local(last_day - timedelta(days=days_left), MORNING, zone)
        if told_at < remind_at <= now:
            return True
    return False
