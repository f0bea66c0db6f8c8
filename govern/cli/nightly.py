"""The backup that ``govern run`` makes every night, and makes up for when the server was off at that hour."""

import os
import subprocess
import sys
import threading
from datetime import datetime, time, timedelta
from pathlib import Path
from typing import Self

import structlog
from flask import Flask

from govern import database
from govern.cli.application import keep_open
from govern.cli.backup import make_backup
from govern.cli.copies import WORK_PREFIX
from govern.cli.work import STOP_SECONDS
from govern.database.statements import forget_statements
from govern.kernel import clock, memory
from govern.people.installation.queries import awaits_confirmation
from govern.services.audit.queries.entries import find_last_entry
from govern.services.cluster.queries import get_cluster
from govern.system.rules.tasks import Step

AT_NIGHT = time(3, 30)
RETRY_AFTER = timedelta(hours=1)
LOOK_SECONDS = 60
log = structlog.get_logger()


def is_due(last: datetime | None, now: datetime, zone: str) -> bool:
    """Tell whether the hour of the backup has come in ``zone`` since the ``last`` one was made."""
    if last is None:
        return True
    # By the clock on the wall, so that a night in which it is put forward or back has one backup too.
    last_local = last.astimezone(clock.zone_of(zone)).replace(tzinfo=None)
    now_local = now.astimezone(clock.zone_of(zone)).replace(tzinfo=None)
    planned = datetime.combine(last_local.date(), AT_NIGHT)
    if planned <= last_local:
        planned += timedelta(days=1)
    return now_local >= planned


class NightlyBackup:
    """Context: a thread that does what ``govern backup`` does, when that is due.

    Pages are served by other processes, so it delays none. A process of its own would load all of Govern once more.
    """

    def __init__(self, app: Flask, folder: Path, keep: int) -> None:
        keep_open(app)
        self.app = app
        self.folder = folder
        self.keep = keep
        self.command = [sys.executable, "-P", "-m", "govern", "backup", "--keep", str(keep), str(folder)]
        self.tried_at: datetime | None = None
        self.stopping = threading.Event()
        self.thread = threading.Thread(target=self._watch, name="govern-nightly", daemon=True)

    def __enter__(self) -> Self:
        self.thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self.stopping.set()
        self.thread.join(STOP_SECONDS)

    def _watch(self) -> None:
        while not self.stopping.wait(LOOK_SECONDS):
            try:
                self.back_up_if_due()
            except Exception:
                log.exception("nightly backup failed")

    def back_up_if_due(self) -> None:
        if self.tried_at is not None and clock.now() - self.tried_at < RETRY_AFTER:
            return
        with self.app.app_context(), database.in_mode(database.READ):
            # A restored copy may be a trial, whose backups must not push out those of the original.
            if awaits_confirmation():
                return
            entry = find_last_entry("backup.made")
            # The log of a restored copy also names the backups of another machine.
            has_copy_here = any(self.folder.glob("govern-*.zip"))
            last = entry.at if entry and has_copy_here else None
            if not is_due(last, clock.now(), get_cluster().zone):
                return
        self.tried_at = clock.now()
        self._back_up()

    def _back_up(self) -> None:
        """Back up to the end, or until Govern stops. A backup tells the administrator of its own failures."""
        instance: Path = self.app.config["GOVERN"].instance
        if any(instance.glob(f"{WORK_PREFIX}*")):
            # One did not finish, perhaps for want of memory. It must not take Govern down after every start.
            self._back_up_in_own_process()
            return
        with self.app.app_context():
            forget_statements()
        try:
            make_backup(self.app, self.folder, self.keep, self._between_steps)
        except SystemExit as ending:
            if ending.code:
                log.warning("nightly backup failed", status=ending.code)
        finally:
            memory.trim()

    def _between_steps(self, _step: Step, _share: float) -> None:
        if self.stopping.is_set():
            raise SystemExit  # no Exception, so it raises no alarm
        forget_statements()  # each check has its own

    def _back_up_in_own_process(self) -> None:
        env = os.environ | {"GOVERN_INSTANCE": str(self.app.config["GOVERN"].instance)}
        with subprocess.Popen(self.command, env=env, stdin=subprocess.DEVNULL) as process:  # noqa: S603 - our own words
            while process.poll() is None:
                if self.stopping.wait(0.2):
                    process.terminate()
                    return
        if process.returncode:
            log.error("nightly backup failed", status=process.returncode)
