"""When things happen: events by offset from D, run in the order of their instants with the clock stopped."""

from collections.abc import Callable
from datetime import date, datetime, time, timedelta
from functools import cache

from sqlalchemy import Select, delete, select

from govern.conduct.actions.changes import changing
from govern.conduct.actions.telling import note_reached
from govern.conduct.models import Case, CaseEntry, CaseNotice
from govern.conduct.rules.terms import UNTOLD, Reach
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.clock import at_local, frozen_at, next_working_day
from govern.services.notifications.models import NoticeParty

ZONE = "Europe/Lisbon"
HOLIDAYS = {
    (1, 1): "New Year",
    (5, 1): "Labour Day",
    (8, 15): "Assumption Day",
    (11, 1): "All Saints' Day",
    (12, 25): "Christmas Day",
    (12, 26): "Boxing Day",
}


class Timeline:
    """Collects events and runs them in order, each at its own instant."""

    def __init__(self, day: date) -> None:
        """``day`` is D, the seeding day in the cluster's zone."""
        self.day = day
        self.events: list[tuple[datetime, Callable[[], object]]] = []

    @property
    def dues_year(self) -> int:
        return self.day.year

    @property
    def budget_year(self) -> int:
        return self.day.year

    @property
    def budget_adopted(self) -> int:
        """The offset at which this year's budget was adopted: last October, or as early as the story allows."""
        last_october = date(self.day.year - 1, 10, 28)
        return max((last_october - self.day).days, -280)

    def on(self, offset: int) -> date:
        """D + ``offset``, moved away from D to a working day.

        Offsets less than five apart can give the same day, and then the hours of their events decide the order.
        """
        while offset < 0 and self.working(offset) != self.day + timedelta(days=offset):
            offset -= 1
        return self.working(offset)

    def working(self, offset: int) -> date:
        """D + ``offset``, moved to the next working day."""
        day = self.day + timedelta(days=offset)
        holidays = {date(year, *item) for year in (day.year, day.year + 1) for item in HOLIDAYS}
        return next_working_day(day, holidays)

    def at(self, day: date, hour: int = 9, minute: int = 0) -> datetime:
        """A local time on ``day`` as an instant."""
        return at_local(day, time(hour, minute), ZONE)

    def add(self, instant: datetime, event: Callable[[], object]) -> None:
        """Have ``event`` happen at ``instant``; equal instants keep the order of adding."""
        self.events.append((instant, event))

    def add_on(self, offset: int, hour: int, event: Callable[[], object]) -> None:
        """Have ``event`` happen on D + ``offset`` at a local hour."""
        self.add(self.at(self.on(offset), hour), event)

    def run(self, report: Callable[[float], None]) -> None:
        """Let everything happen that lies before now, in one transaction: a start cut off leaves no half story."""
        now = clock.now()
        events = sorted(self.events, key=lambda item: item[0])
        for done, (instant, event) in enumerate(events, 1):
            with frozen_at(min(instant, now)):
                event()
                # No mail server takes part in the story, so only cases keep a record of who was told.
                db.session.execute(delete(NoticeParty))
                _tell_parties()
                db.session.flush()
            report(done / len(events))
        db.session.commit()


@cache
def _select_untold_cases() -> Select[Case]:
    """Build the statement once, because it runs after each event."""
    has_untold = Case.entries.any(CaseEntry.notices.any(CaseNotice.reach.in_(UNTOLD)))
    return select(Case).where(has_untold)


def _tell_parties() -> None:
    """Count the emails about cases as delivered, or their days would never run."""
    for case in db.session.scalars(_select_untold_cases()).all():
        with changing(case):
            note_reached(case, case.list_untold(), Reach.EMAIL)
