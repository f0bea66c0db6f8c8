"""What ``govern doctor`` looks at beside the signs of the settings page: what only a terminal can mend."""

import os
import platform
import sqlite3
import stat
from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfoNotFoundError

from sqlalchemy import text

from govern import config, database
from govern.cli.application import describe_assumed_origin, describe_unused_database
from govern.cli.migrating import revisions
from govern.config import Settings, SettingsError
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.local_time import time_here, zone_here
from govern.people.installation.queries import list_signs
from govern.people.installation.rules.signs import BAD, OK, WARN, Sign
from govern.services.audit.keys import VARIABLES
from govern.services.audit.queries.entries import newest_instant
from govern.services.audit.queries.key_check import find_wrong_keys
from govern.services.audit.queries.unsealed import find_oldest_unsealed
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.queries import list_faults
from govern.services.notifications.actions.sending import check_server
from govern.voting.secret_ballots.queries.exposure import find_uncleaned, list_exposures

# The last days of PostgreSQL's releases: https://www.postgresql.org/support/versioning/
POSTGRESQL_ENDS = {
    13: date(2025, 11, 13),
    14: date(2026, 11, 12),
    15: date(2027, 11, 11),
    16: date(2028, 11, 9),
    17: date(2029, 11, 8),
    18: date(2030, 11, 14),
}
SEALING_DELAY = timedelta(minutes=15)
CLOCK_SKEW = timedelta(seconds=5)
OTHERS = stat.S_IRWXG | stat.S_IRWXO
# Numbers of the driver's server_version: 150004 is 15.4.
_VERSION_STEP = 10_000


def examine(settings: Settings) -> list[Sign]:
    """Look at everything; needs an application context."""
    signs = [
        Sign(OK, "Python", platform.python_version()),
        _engine(),
        *_settings(settings),
        *_rights(settings),
        *_mail_server(),
    ]
    there, needed = revisions()
    if there != needed:
        todo = "govern setup" if there is None else "govern upgrade"
        return [*signs, Sign(BAD, "database", f"has version {there or 'none'}, but Govern needs {needed}. Run: {todo}")]
    try:
        zone_here()
    except ZoneInfoNotFoundError, ValueError:
        # The signs below give times in that zone.
        advice = f"the cluster's time zone {get_cluster().zone} is unknown here: install tzdata"
        return [*signs, Sign(BAD, "clock", advice)]
    return [
        *signs,
        Sign(OK, "database", f"version {there} is current"),
        *_keys(),
        *_server_log(),
        *list_signs(settings),
        *_sealing(),
        *_stuck(),
        *secret_signs(),
        *_clocks(),
    ]


def _engine() -> Sign:
    if db.engine.dialect.name == "sqlite":
        return Sign(OK, "SQLite", sqlite3.sqlite_version)
    with database.short_read() as connection:
        number = int(connection.exec_driver_sql("SHOW server_version_num").scalar_one())
    return postgresql_sign(number // _VERSION_STEP, number % _VERSION_STEP, clock.now().date())


def _server_log() -> Iterator[Sign]:
    """PostgreSQL writes a row it refuses into its own log, unless it is told not to."""
    if db.engine.dialect.name == "sqlite":
        return
    with database.short_read() as connection:
        terse = connection.exec_driver_sql("SHOW log_error_verbosity").scalar_one() == "terse"
    if not terse:
        told = "its own log repeats every row it refuses, and that may be a ballot"
        yield Sign(WARN, "PostgreSQL", f"{told}: set log_error_verbosity = terse in postgresql.conf")


def postgresql_sign(major: int, minor: int, today: date) -> Sign:
    """Say whether this release of PostgreSQL still gets repairs. One that is newer than our table does."""
    end = POSTGRESQL_ENDS.get(major)
    is_newer = major > max(POSTGRESQL_ENDS)
    if is_newer or (end is not None and today <= end):
        return Sign(OK, "PostgreSQL", f"{major}.{minor}")
    since = f" (support ended on {end:%d %B %Y})" if end else ""
    return Sign(WARN, "PostgreSQL", f"{major} is no longer supported{since}: move to a newer release, with pg_upgrade")


def _keys() -> list[Sign]:
    wrong = [Sign(BAD, "keys", told) for told in find_wrong_keys().values()]
    return wrong or [Sign(OK, "keys", "both match the database")]


def _settings(settings: Settings) -> Iterator[Sign]:
    if settings.is_demo:
        yield Sign(WARN, "settings", "this is a demo: anybody on this machine can sign in without a password")
        return
    if assumed := describe_assumed_origin():
        yield Sign(WARN, "settings", f"mode {settings.mode}. {assumed}")
    else:
        yield Sign(OK, "settings", f"mode {settings.mode}, address {settings.origin}")
    if warning := describe_unused_database():
        yield Sign(WARN, "settings", warning)
    for name in VARIABLES.values():
        if os.environ.get(name):
            yield Sign(OK, "settings", f"{name} comes from the environment: a backup will not contain it")


def _rights(settings: Settings) -> Sequence[Sign]:
    """Name what others on the machine can reach. Keys must be private; the database and the folder should be."""
    paths = [settings.instance, *sorted(settings.instance.glob("*.key"))]
    database_file = Path(str(db.engine.url.database))
    # In a private folder nobody gets to the file, whatever its own rights are.
    if db.engine.dialect.name == "sqlite" and database_file.parent.stat().st_mode & OTHERS:
        paths.append(database_file)

    signs = []
    for path in paths:
        if path.exists() and path.stat().st_mode & OTHERS:
            level = BAD if path.suffix == ".key" else WARN
            mode = "700" if path.is_dir() else "600"
            advice = f"others on this machine can reach {path}. Run: chmod {mode} {path}"
            signs.append(Sign(level, "file rights", advice))
    return signs or [Sign(OK, "file rights", f"{settings.instance} and its keys are private")]


def _mail_server() -> Iterator[Sign]:
    settings = config.current()
    if not settings.mail_url:
        return
    try:
        check_server(settings)
    except (OSError, SettingsError) as error:
        yield Sign(BAD, "mail", f"the server is not responding correctly: {error}")
        return
    checked = "" if settings.mail_url.startswith("smtp://") else ", its certificate is valid"
    yield Sign(OK, "mail", f"the server answers{checked}")


def _sealing() -> Iterator[Sign]:
    waiting = find_oldest_unsealed()
    if waiting is not None and clock.now() - waiting > SEALING_DELAY:
        yield Sign(
            WARN, "audit log", f"an entry has been waiting to be sealed since {_when(waiting)}. Start: govern work"
        )


def _stuck() -> Iterator[Sign]:
    for fault in list_faults():
        yield Sign(BAD, "worker", fault)


def secret_signs() -> Iterator[Sign]:
    """Name the places where sealed ballots of secret votes, still tied to their electors, may have stayed behind."""
    since = find_uncleaned(SEALING_DELAY)
    if since is not None:
        yield Sign(
            WARN,
            "secret votes",
            f"ballots were opened at {_when(since)}, but the sealed ballots are still in the database files. "
            "Start: govern work",
        )
    for exposure in list_exposures():
        number = len(exposure.copies)
        backups = "backups" if number > 1 else "backup"
        days = sorted({f"{time_here(made_at):%Y-%m-%d}" for made_at in exposure.copies})
        yield Sign(
            WARN,
            "secret votes",
            f"{number} {backups} made while the ballots of “{exposure.title}” were sealed ({', '.join(days)}) "
            "would show, with the holders' passphrases, who voted how. Govern deletes its nightly backups of that time "
            "once a later one has passed. Delete any other copies, "
            f"replicas and archived logs too, by {time_here(exposure.delete_by):%Y-%m-%d}.",
        )


def _clocks() -> Iterator[Sign]:
    now = clock.now()
    newest = newest_instant()
    if newest is not None and newest > now + CLOCK_SKEW:
        yield Sign(BAD, "clock", f"it shows {_when(now)}, but the log has an entry of {_when(newest)}: set the clock")
        return
    if db.engine.dialect.name == "postgresql":
        there: datetime = db.session.execute(text("SELECT clock_timestamp()")).scalar_one()
        if abs(there - clock.now()) > CLOCK_SKEW:
            yield Sign(WARN, "clock", f"the database's clock shows {_when(there)}, this machine's {_when(now)}")
            return
    yield Sign(OK, "clock", f"it shows {_when(now)}")


def _when(instant: datetime) -> str:
    return f"{time_here(instant):%Y-%m-%d %H:%M:%S} {zone_here()}"
