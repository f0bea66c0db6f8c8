"""The clock within which a department may object, and the state of a review that follows from it.

Days are calendar days in the cluster's time zone. Day 0 is the day of the notification, and a clock of N days ends at
24:00 on day N. A question stops it on the day it is asked and the reply starts it again on its own day, so the days in
between move the end.
"""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel.clock import end_of_day, local_day


class Answer(StrEnum):
    """What a department can say before its clock ends; silence is not an answer but a result."""

    NO_OBJECTION = "no_objection"
    OBJECTED = "objected"


class Ground(StrEnum):
    """The legal grounds that an objection may name."""

    PUBLIC_MONEY = "public_money"
    LICENCE_LAW = "licence_law"
    COMPETITION_LAW = "competition_law"
    EQUAL_ACCESS = "equal_access"
    PROCEDURE = "procedure"


class ReviewState(StrEnum):
    """Derived from the stored acts and the clock."""

    UNTOLD = "untold"
    RUNNING = "running"
    PAUSED = "paused"
    NO_OBJECTION = "no_objection"
    DEEMED = "deemed"
    OBJECTED = "objected"
    WITHDRAWN = "withdrawn"


OPEN = frozenset({ReviewState.UNTOLD, ReviewState.RUNNING, ReviewState.PAUSED})
FREE = frozenset({ReviewState.NO_OBJECTION, ReviewState.DEEMED})
TICK = timedelta(microseconds=1)


class Pause(Protocol):
    """A question and its reply; ``answered_at`` is None while it waits."""

    asked_at: datetime
    answered_at: datetime | None


class StoredReview(Protocol):
    """What the rules need of a review. ``ends_at`` is the first instant that is too late."""

    days: int
    extra_days: int
    silence_agrees: bool
    notified_at: datetime | None
    ends_at: datetime | None
    answer: Answer | None
    answered_at: datetime | None
    withdrawn_at: datetime | None


def end_of(review: StoredReview, pauses: Sequence[Pause], zone: str) -> datetime | None:
    """Return 24:00 on the last day, or None until the department is told. A question moves it only with its reply."""
    if review.notified_at is None:
        return None
    spans = [(pause.asked_at, pause.answered_at) for pause in pauses if pause.answered_at is not None]
    return end_of_day(_count_last_day(review, review.notified_at, spans, zone), zone)


def last_day_if_told(review: StoredReview, pauses: Sequence[Pause], now: datetime, zone: str) -> date:
    """Return the last day if the department heard ``now`` of all that its days wait for: the decision, or a reply."""
    spans = [(pause.asked_at, pause.answered_at or now) for pause in pauses]
    return _count_last_day(review, review.notified_at or now, spans, zone)


def _count_last_day(
    review: StoredReview, told_at: datetime, pauses: Sequence[tuple[datetime, datetime]], zone: str
) -> date:
    told_on = local_day(told_at, zone)
    days = review.days + review.extra_days
    for asked_at, resumed_at in pauses:
        # A department may ask before it is told, when no days run yet.
        stopped_on = max(local_day(asked_at, zone), told_on)
        days += max((local_day(resumed_at, zone) - stopped_on).days, 0)
    return told_on + timedelta(days=days)


def is_in_time(review: StoredReview, state: ReviewState, dated_on: date, agreed_on: date | None, zone: str) -> bool:
    """Return whether a letter of this date can still change a line. ``agreed_on``: the date of its agreement."""
    if state not in FREE:
        return True
    last_days = []
    if review.ends_at is not None:
        last_days.append(local_day(review.ends_at - TICK, zone))
    if agreed_on is not None:
        # Somebody who agrees after the last day can still put a slip right on that day.
        last_days.append(agreed_on)
        if review.ends_at is None:
            # It answered without having been told, so its days count from that answer.
            last_days.append(agreed_on + timedelta(days=review.days))
    return dated_on <= max(last_days)


def state_when(review: StoredReview, *, paused: bool, now: datetime) -> ReviewState:
    """Return the state of a review at ``now``. ``paused`` says whether a question awaits its reply."""
    if review.answer is not None:
        return ReviewState(review.answer.value)
    if review.withdrawn_at is not None:
        return ReviewState.WITHDRAWN
    # The end moves only with the reply, so a paused clock may be past it without having run out.
    if paused:
        return ReviewState.PAUSED
    if review.ends_at is None:
        return ReviewState.UNTOLD
    if review.silence_agrees and now >= review.ends_at:
        return ReviewState.DEEMED
    return ReviewState.RUNNING
