"""Times on the clock, as forms about a meeting show and take them."""

from datetime import datetime, time, timedelta

from govern.kernel import clock
from govern.services.cluster.queries import day_here, get_cluster


def clock_time(instant: datetime) -> time:
    local = instant.astimezone(clock.zone_of(get_cluster().zone))
    return time(local.hour, local.minute)


def nearest_instant(typed: time | None, known: datetime) -> datetime:
    """Return the instant with the typed time that is closest to ``known``, since a meeting may pass midnight."""
    if typed is None or typed == clock_time(known):
        return known
    day = day_here(known)
    hours_later = typed.hour - clock_time(known).hour
    day -= timedelta(days=round(hours_later / 24))
    return clock.at_local(day, typed, get_cluster().zone)
