"""A review as its rules see it, without a database."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta

from govern.kernel.clock import at_local
from govern.reviews.rules.clock import Answer

ZONE = "Europe/Lisbon"
DAY_0 = date(2026, 10, 20)  # summer time ends on day 5
NOTIFIED = at_local(DAY_0, datetime(2026, 1, 1, 17, 5).time(), ZONE)  # noqa: DTZ001 - a wall clock time
END = datetime(2026, 11, 5, 0, 0, tzinfo=UTC)


@dataclass
class Stored:
    days: int = 15
    extra_days: int = 0
    silence_agrees: bool = True
    notified_at: datetime = NOTIFIED
    ends_at: datetime = END
    answer: Answer | None = None
    answered_at: datetime | None = None
    withdrawn_at: datetime | None = None


@dataclass
class Asked:
    asked_at: datetime
    answered_at: datetime | None = None


def on_day(number, hour=12):
    return at_local(DAY_0 + timedelta(days=number), datetime(2026, 1, 1, hour).time(), ZONE)  # noqa: DTZ001
