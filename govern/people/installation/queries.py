"""Look at the installation; nothing is changed, and no other machine is asked."""

import shutil
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from pathlib import Path

from sqlalchemy import Executable, ScalarSelect, exists, func, select

from govern import config
from govern.config import Settings, SettingsError
from govern.database import short_read
from govern.database.client_programs import find_own_misfit
from govern.database.old_database import find_old_database
from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.local_time import time_here
from govern.people.installation import signals
from govern.people.installation.models import ServerEvent
from govern.people.installation.rules.alarms import ALARMS, Event, alarm_sign
from govern.people.installation.rules.expiry import expiry_advice, warning_stage
from govern.people.installation.rules.outages import Outage
from govern.people.installation.rules.signs import (
    BAD,
    OK,
    WARN,
    Sign,
    address_sign,
    backup_sign,
    disk_sign,
    mail_sign,
    old_database_sign,
    paused_sign,
    refused_sign,
    unsealed_sign,
    waiting_sign,
    worker_sign,
    zone_sign,
)
from govern.services.audit.models import AuditEntry
from govern.services.audit.queries.entries import find_last_entry
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.cluster.queries import find_cluster
from govern.services.documents.queries.signatures import find_last_failure
from govern.services.notifications.actions.server_url import read_server
from govern.services.notifications.queries import find_pause, is_held, is_paused, list_undelivered
from govern.services.notifications.rules.server import Server

_MEGABYTE = 1_000_000


def list_signs(settings: Settings) -> list[Sign]:
    return [
        address_sign(settings.origin, https=settings.https, proxies=settings.proxies),
        *list_watched_signs(settings),
        *_expiring_secret(),
        *signals.unwatched_signs.send(),
        *_database_signs(settings),
        *_unsealed(),
        zone_sign(clock.ZONES_HERE, clock.ZONES_PACKAGED, clock.now().date()),
    ]


def list_watched_signs(settings: Settings) -> list[Sign]:
    """Return the signs that can change from one hour to the next. Monitors ask often, so this takes few statements."""
    now = clock.now()
    backup = find_last_entry("backup.made")
    backup_at = backup.at if backup else None
    server = find_server()
    mail_host = server.host if server else ""
    return [
        mail_sign(mail_host, demo=settings.is_demo),
        *_undelivered(),
        *(alarm_sign(alarm.event, alarm.reason) for alarm in list_alarms()),
        *(sign for signs in signals.watched_signs.send() for sign in signs),
        _judge_worker(),
        backup_sign(backup_at, now),
        disk_sign(free_megabytes(settings.instance)),
    ]


def list_alarms() -> Sequence[ServerEvent]:
    """Return the failures that are not mended yet, the oldest first."""
    statement = select(ServerEvent).where(ServerEvent.event.in_(ALARMS))
    return db.session.scalars(statement.order_by(ServerEvent.at, ServerEvent.id)).all()


def free_megabytes(folder: Path) -> int:
    return shutil.disk_usage(folder).free // _MEGABYTE


def find_instant(event: Event) -> datetime | None:
    """Return when the event last happened, on any server; None if it never did, or is mended."""
    return db.session.scalar(select(ServerEvent.at).where(ServerEvent.event == event))


def awaits_confirmation() -> bool:
    """Tell whether this is a restored copy that nobody has confirmed. Reads in a transaction of its own."""
    with short_read() as connection:
        return connection.scalar(select(ServerEvent.id).where(ServerEvent.event == Event.RESTORED)) is not None


def select_unconfirmed_restore() -> ScalarSelect[datetime]:
    return _select_instant(Event.RESTORED)


def _select_instant(event: Event) -> ScalarSelect[datetime]:
    return select(ServerEvent.at).where(ServerEvent.event == event).scalar_subquery()


@dataclass(frozen=True, slots=True)
class Restore:
    """A copy that waits to be confirmed: when its backup was made, and the years of the numbers given since."""

    made_at: datetime
    years: range


def find_restore() -> Restore | None:
    restored_at = find_instant(Event.RESTORED)
    if restored_at is None:
        return None
    entry = find_last_entry("backup.restored")
    if entry is not None and entry.at >= restored_at:
        *_earlier, (_digest, logged) = read_afterwards(("backup.restored",))
        made_at = datetime.fromisoformat(logged["made_at"])
    else:
        # A restore without the keys is not logged. The backup is no older than its last entry.
        last_entry_at = db.session.scalar(select(func.max(AuditEntry.at)).where(AuditEntry.at < restored_at))
        made_at = last_entry_at or restored_at
    cluster = find_cluster()
    zone = cluster.zone if cluster else "UTC"
    this_year = clock.today(zone).year
    first_year = min(clock.local_day(made_at, zone).year, this_year)
    return Restore(made_at, range(first_year, this_year + 1))


def is_idle() -> bool:
    """Tell whether the worker has not been seen for longer than it should."""
    return _judge_worker().level != OK


def _judge_worker() -> Sign:
    instants = select(_select_instant(Event.ROUND), _select_instant(Event.START))
    round_at, started_at = db.session.execute(instants).one()
    return worker_sign(round_at, started_at, clock.now())


@build_once
def _select_signs_of_outage() -> Executable:
    return select(
        select_unconfirmed_restore().is_not(None),
        is_paused(),
        exists().where(is_held()),
        _select_instant(Event.ROUND),
        _select_instant(Event.START),
    )


def find_outage() -> Outage | None:
    """Return why mails do not go out; None while they do. Every page asks, so this takes one statement."""
    [(is_restored, has_pause, has_held, round_at, started_at)] = fetch_rows(_select_signs_of_outage())
    if is_restored:
        return Outage.RESTORED
    if config.current().is_demo:  # it writes its mails into files
        return None
    if find_server() is None:
        return Outage.NO_SERVER
    if has_pause:
        return Outage.PAUSED
    if worker_sign(round_at, started_at, clock.now()).level != OK:
        return Outage.NO_WORKER
    if has_held:
        return Outage.HELD
    return None


def _undelivered() -> Iterator[Sign]:
    """Yield a sign each for a paused queue, for mails that keep failing, and for addresses that were given up."""
    pause = find_pause()
    if pause is not None and pause.is_partial:
        yield waiting_sign(pause.since, pause.reason)
    elif pause is not None:
        yield paused_sign(pause.since, pause.remedy, pause.reason)
    addresses = list_undelivered()
    waiting = [address for address in addresses if not address.refused]
    if waiting:
        yield waiting_sign(min(address.since for address in waiting), waiting[-1].reason)
    refused = [address.to for address in addresses if address.refused]
    if refused:
        yield refused_sign(refused)


def _database_signs(settings: Settings) -> Iterator[Sign]:
    """Yield a sign each for client programs that do not fit the server, and for the file that a move left behind."""
    if misfit := find_own_misfit():
        yield Sign(BAD if misfit.is_certain else WARN, "pg_dump", misfit.text)
    if old_file := find_old_database(settings.instance):
        yield old_database_sign(str(old_file))


def _unsealed() -> Iterator[Sign]:
    """Yield a sign if sealing fails. Monitors do not watch it: a time-stamp service that is down only delays seals."""
    if failure := find_last_failure():
        yield unsealed_sign(failure.reason)


def _expiring_secret() -> Iterator[Sign]:
    """Yield a sign while the secret is running out. Monitors do not watch it: they would be red for a month."""
    today = time_here(clock.now()).date()
    if expires_on := find_near_expiry(today):
        yield Sign(WARN, "mail", expiry_advice(expires_on))


def find_near_expiry(today: date) -> date | None:
    """Return the day on which the secret for Microsoft 365 expires, once it is time to warn."""
    server = find_server()
    if server is None or server.expires_on is None:
        return None
    return server.expires_on if warning_stage(server.expires_on, today) else None


def find_server(settings: Settings | None = None) -> Server | None:
    """Return the mail server of these or the present settings; None without one, or when its URL is malformed."""
    try:
        return read_server((settings or config.current()).mail_url)
    except SettingsError:
        return None
