"""A timeline on which a test can count days."""

from datetime import date, datetime, timedelta

from govern.demo.timeline import ZONE, Timeline
from govern.kernel.clock import zone_of

MORNING = 8
EVENING = 18
DAYS_FROM_OCTOBER = 92


class ExactTimeline(Timeline):
    """Nothing is moved off a weekend, and the years follow from the offsets."""

    @property
    def dues_year(self) -> int:
        """The year whose dues were invoiced on D - 300. From October on, invoices are for the coming year."""
        return self.on(-300 + DAYS_FROM_OCTOBER).year

    @property
    def budget_year(self) -> int:
        """The year of the budget that was adopted a month before D: the running one, and from autumn on the next."""
        return self.on(DAYS_FROM_OCTOBER).year

    def on(self, offset: int) -> date:
        """The calendar day D + ``offset``."""
        return self.day + timedelta(days=offset)


def by_day(instant: datetime) -> datetime:
    """The instant, moved into the day when it falls into the night: nobody votes at four in the morning."""
    local = instant.astimezone(zone_of(ZONE))
    return local.replace(hour=min(max(local.hour, MORNING), EVENING))
