"""Look at the installation; nothing is changed, and no other machine is asked."""

import shutil
from collections.abc import Iterator, Sequence
from ctypes.util import find_library
from datetime import datetime
from pathlib import Path
from typing import Any

from sqlalchemy import Select, select

from govern import config
from govern.config import Settings, SettingsError
from govern.database import short_read
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.pending import select_item
from govern.people.installation import rules
from govern.people.installation.models import ServerEvent
from govern.people.installation.rules import Event, Sign
from govern.services.audit.queries import find_last_entry
from govern.services.documents.queries.signatures import find_last_failure
from govern.services.notifications.actions.sending import read_server
from govern.services.notifications.queries import find_pause, list_undelivered
from govern.services.notifications.rules import Server

LIBRARIES = ("pango-1.0", "pangoft2-1.0", "harfbuzz-subset")
_MEGABYTE = 1_000_000


def list_signs(settings: Settings) -> list[Sign]:
    return [
        rules.address_sign(settings.origin, https=settings.https, proxies=settings.proxies),
        *list_watched_signs(settings),
        rules.paper_sign(able=all(map(find_library, LIBRARIES))),
        *_unsealed(),
        rules.zone_sign(clock.ZONES_HERE, clock.ZONES_PACKAGED, clock.now().date()),
    ]


def list_watched_signs(settings: Settings) -> list[Sign]:
    """The signs that can change from one hour to the next; five statements."""
    now = clock.now()
    backup = find_last_entry("backup.made")
    mail = find_server()
    return [
        rules.mail_sign(mail.host if mail else "", demo=settings.is_demo),
        *_undelivered(),
        *(rules.alarm_sign(alarm.event, alarm.reason) for alarm in list_alarms()),
        rules.worker_sign(find_instant(Event.ROUND), now),
        rules.backup_sign(backup.at if backup else None, now),
        rules.disk_sign(free_megabytes(settings.instance)),
    ]


def list_alarms() -> Sequence[ServerEvent]:
    """What is not mended yet, the oldest first."""
    statement = select(ServerEvent).where(ServerEvent.event.in_(rules.ALARMS))
    return db.session.scalars(statement.order_by(ServerEvent.at, ServerEvent.id)).all()


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "alarm" for the administrator, with the event as its title."""
    if not rules.may_answer_alarms(actor):
        return None
    return select_item("alarm", ServerEvent.id, ServerEvent.event).where(ServerEvent.event.in_(rules.ALARMS))


def free_megabytes(folder: Path) -> int:
    return shutil.disk_usage(folder).free // _MEGABYTE


def find_instant(event: Event) -> datetime | None:
    """When it last happened, on any server; None when it never did, or is mended."""
    return db.session.scalar(select(ServerEvent.at).where(ServerEvent.event == event))


def awaits_confirmation() -> bool:
    """Whether this is a restored copy that nobody has confirmed; asks in a reading transaction of its own."""
    with short_read() as connection:
        return connection.scalar(select(ServerEvent.id).where(ServerEvent.event == Event.RESTORED)) is not None


def is_idle() -> bool:
    return rules.worker_sign(find_instant(Event.ROUND), clock.now()).level != rules.OK


def _undelivered() -> Iterator[Sign]:
    if pause := find_pause():
        yield rules.paused_sign(pause.since, pause.remedy, pause.reason)
    addresses = list_undelivered()
    waiting = [one for one in addresses if not one.refused]
    if waiting:
        yield rules.waiting_sign(min(one.since for one in waiting), waiting[-1].reason)
    if refused := [one.to for one in addresses if one.refused]:
        yield rules.refused_sign(refused)


def _unsealed() -> Iterator[Sign]:
    """Not among the watched signs: a time-stamp service that is down delays the seal and wakes nobody."""
    if failure := find_last_failure():
        yield rules.unsealed_sign(failure.reason)


def find_server() -> Server | None:
    """The mail server of this moment; None without one, or when GOVERN_MAIL_URL holds none."""
    try:
        return read_server(config.current().mail_url)
    except SettingsError:
        return None
