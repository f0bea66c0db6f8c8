"""Time: instants are aware UTC datetimes; deadlines are computed in the cluster's zone and working days.

``now()`` is the only clock. ``frozen_at`` replaces it inside one context (tests, and the demo's seeding, which must
date what happened weeks ago). ``zone_of`` is the only source of time zones.
"""

import zoneinfo
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path

import tzdata

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

_frozen: ContextVar[datetime | None] = ContextVar("frozen_clock", default=None)
WORKING_WEEK = frozenset({0, 1, 2, 3, 4})


def _release_here() -> str:
    """The release of this machine's time-zone rules, such as "2025b"; "" where it has none or they do not say."""
    for folder in zoneinfo.TZPATH:
        for name in ("tzdata.zi", "+VERSION"):  # Linux: "# version 2025b"; macOS: "2025b"
            with suppress(OSError), (Path(folder) / name).open() as file:
                return file.readline().split()[-1]
    return ""


ZONES_HERE = _release_here()
ZONES_PACKAGED = str(tzdata.IANA_VERSION)
"""Releases of the time-zone rules: the machine's, and those of the package tzdata. The newer ones are used."""
if ZONES_PACKAGED > ZONES_HERE:
    zoneinfo.reset_tzpath(to=())  # Python would take the machine's, however old they are


def zone_of(name: str) -> zoneinfo.ZoneInfo:
    """The zone with this IANA name, by the newest rules there are; ZoneInfoNotFoundError or ValueError without one."""
    return zoneinfo.ZoneInfo(name)


def is_zone(name: str) -> bool:
    """Whether ``name`` stands in the IANA list."""
    return name in zoneinfo.available_timezones()


def list_zones() -> list[str]:
    """The names of the IANA list that name a place, in alphabetical order."""
    return sorted(name for name in zoneinfo.available_timezones() if "/" in name and not name.startswith("Etc/"))


def now() -> datetime:
    """The present instant, aware, in UTC."""
    return _frozen.get() or datetime.now(UTC)


def today(zone: str) -> date:
    """The calendar day in ``zone`` (IANA name) at this instant."""
    return local_day(now(), zone)


@contextmanager
def frozen_at(instant: datetime) -> Iterator[None]:
    """Stop the clock of this context at ``instant`` (must be aware)."""
    if instant.tzinfo is None:
        raise ValueError("the clock is set with an aware instant")
    token = _frozen.set(instant.astimezone(UTC))
    try:
        yield
    finally:
        _frozen.reset(token)


def local_day(instant: datetime, zone: str) -> date:
    return instant.astimezone(zone_of(zone)).date()


def start_of_day(day: date, zone: str) -> datetime:
    """00:00 of ``day`` in ``zone``, as a UTC instant."""
    return datetime.combine(day, time.min, zone_of(zone)).astimezone(UTC)


def end_of_day(day: date, zone: str) -> datetime:
    """24:00 of ``day`` in ``zone``, as a UTC instant: the first instant that is too late."""
    return start_of_day(day + timedelta(days=1), zone)


def at_local(day: date, clock_time: time, zone: str) -> datetime:
    """``clock_time`` on ``day`` in ``zone``, as a UTC instant; the first one where it comes twice (``comes_twice``).

    InputError for a time that the clocks skip on that day.
    """
    instant = datetime.combine(day, clock_time, zone_of(zone)).astimezone(UTC)
    if instant.astimezone(zone_of(zone)).time() != clock_time:
        hour = f"{clock_time:%H:%M}"
        raise InputError(
            _("The clocks go forward on %(day)s, so %(hour)s does not exist. Choose another time.", day=day, hour=hour)
        )
    return instant


def comes_twice(instant: datetime, zone: str) -> bool:
    """Whether clocks in ``zone`` show this time twice on that day, because they are put back."""
    local = instant.astimezone(zone_of(zone))
    return local.replace(fold=0).utcoffset() != local.replace(fold=1).utcoffset()


def is_working_day(day: date, holidays: Collection[date]) -> bool:
    """Monday to Friday and no public holiday of the territory."""
    return day.weekday() in WORKING_WEEK and day not in holidays


def next_working_day(day: date, holidays: Collection[date]) -> date:
    """``day`` itself when it is a working day, otherwise the first one after it."""
    while not is_working_day(day, holidays):
        day += timedelta(days=1)
    return day
