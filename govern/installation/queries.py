"""Look at the installation; nothing is changed, and no other machine is asked."""

import shutil
from collections.abc import Iterator
from ctypes.util import find_library
from datetime import UTC, datetime
from pathlib import Path

from govern import config
from govern.audit.queries import find_last_entry
from govern.config import Settings, SettingsError
from govern.installation import rules
from govern.installation.rules import Sign
from govern.kernel import clock
from govern.notifications.actions.sending import read_server
from govern.notifications.queries import find_pause, list_undelivered
from govern.notifications.rules import Server

ROUND = "worker.round"
LIBRARIES = ("pango-1.0", "pangoft2-1.0", "harfbuzz-subset")
_MEGABYTE = 1_000_000


def list_signs(settings: Settings) -> list[Sign]:
    """What anybody who looks after the cluster can act on; three statements."""
    now = clock.now()
    backup = find_last_entry("backup.made")
    mail = find_server()
    return [
        rules.address_sign(settings.origin, https=settings.https, proxies=settings.proxies),
        rules.mail_sign(mail.host if mail else "", demo=settings.is_demo),
        *_undelivered(),
        rules.worker_sign(find_round(settings.instance), now),
        rules.backup_sign(backup.at if backup else None, now),
        rules.disk_sign(free_megabytes(settings.instance)),
        rules.paper_sign(able=all(map(find_library, LIBRARIES))),
        rules.zone_sign(clock.ZONES_HERE, clock.ZONES_PACKAGED, now.date()),
    ]


def free_megabytes(folder: Path) -> int:
    """How much the disk of the data still takes."""
    return shutil.disk_usage(folder).free // _MEGABYTE


def find_round(folder: Path) -> datetime | None:
    """When the worker last ended a round; None when it never did."""
    try:
        return datetime.fromtimestamp((folder / ROUND).stat().st_mtime, UTC)
    except FileNotFoundError:
        return None


def is_idle(folder: Path) -> bool:
    """Whether the worker does not run."""
    return rules.worker_sign(find_round(folder), clock.now()).level != rules.OK


def _undelivered() -> Iterator[Sign]:
    if pause := find_pause():
        yield rules.paused_sign(pause.since, pause.remedy, pause.reason)
    addresses = list_undelivered()
    waiting = [one for one in addresses if not one.refused]
    if waiting:
        yield rules.waiting_sign(min(one.since for one in waiting), waiting[-1].reason)
    if refused := [one.to for one in addresses if one.refused]:
        yield rules.refused_sign(refused)


def find_server() -> Server | None:
    """The mail server of this moment; None without one, or when GOVERN_MAIL_URL holds none."""
    try:
        return read_server(config.current().mail_url)
    except SettingsError:
        return None
