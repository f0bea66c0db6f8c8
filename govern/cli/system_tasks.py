"""Do the backups, downloads and checks that were asked for on the page System.

This runs beside the worker's rounds, so no deadline waits for it. It takes the write lock only to note its progress.
"""

import os
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from flask import Flask
from sqlalchemy import update

from govern import config, database
from govern.cli import services
from govern.cli.archives import Verdict, file_digest, find_verdict
from govern.cli.backup import alarms_after, check_place, check_restorable, name_copy, write_copy
from govern.cli.checking import run_checks, store_outcome
from govern.cli.copies import work_folder
from govern.cli.locks import locked_folder
from govern.cli.rotation import NAMED_BY_GOVERN
from govern.extensions import db
from govern.kernel import clock, memory
from govern.kernel.encryption import encrypt_backup
from govern.kernel.errors import GovernError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.overview.handlers.search_texts import renew_search_texts
from govern.overview.queries.search_texts import check_search_texts
from govern.people.installation.rules.alarms import Event
from govern.services.cluster.queries import in_cluster_language
from govern.services.jobs.rules import describe_error
from govern.system.actions.findings import store_check
from govern.system.actions.tasks import get_key_for_download
from govern.system.models import SystemTask
from govern.system.queries.keys import find_recovery_key
from govern.system.queries.tasks import find_download_file, get_download_folder, list_tasks
from govern.system.rules.keys import SEALED
from govern.system.rules.tasks import Step, TaskKind, percent_done

SECONDS_BETWEEN_NOTES = 1


class _StoppedError(BaseException):
    """The worker has to end; the next one begins the task again. No Exception, because no check has failed."""


def do_tasks(app: Flask, go_on: Callable[[], bool]) -> None:
    """Do what waits, and remove a download that is no longer wanted. Needs the context of ``app``."""
    folder = get_download_folder()
    if not folder.exists() and not _read_tasks():
        return
    folder.mkdir(mode=0o700, exist_ok=True)
    with ExitStack() as held:
        try:
            held.enter_context(locked_folder(folder, wait=False))
        except BlockingIOError:  # another worker is at it
            return
        _remove_unwanted(folder)
        for task in _read_tasks():
            if task.ended_at is None and go_on():
                _Run(app, task, go_on).do()
                _remove_unwanted(folder)
                memory.give_back()


def _read_tasks() -> list[SystemTask]:
    """Return the tasks apart from the session, as they are at this moment."""
    with database.in_mode(database.READ):
        tasks = list(list_tasks().values())
        db.session.expunge_all()
        db.session.rollback()
    return tasks


def _remove_unwanted(folder: Path) -> None:
    files = set(folder.iterdir())
    if not files:
        return
    with database.in_mode(database.READ):
        wanted = find_download_file(list_tasks().get(TaskKind.DOWNLOAD), find_recovery_key())
        db.session.rollback()
    for file in files - {wanted}:
        file.unlink()


def get_backup_folder(instance: Path) -> Path:
    """Return where the nightly backup goes: that of the services if ``setup`` has written any, else that of ``run``."""
    plan = services.find_plan(instance)
    if plan is not None and not os.environ.get("GOVERN_BACKUPS"):
        return plan.backups
    return config.backup_folder(instance)


class _Run:
    """One task, from its claim to its end."""

    def __init__(self, app: Flask, task: SystemTask, go_on: Callable[[], bool]) -> None:
        self.app = app
        self.task = task
        self.go_on = go_on
        self.step = task.step
        self.next_note_at = 0.0

    def do(self) -> None:
        if self.task.step is not Step.WAITING:
            # It is not begun again by itself: it may be what has killed the worker, for want of memory.
            self._end(fault=self._in_words(_("The server was stopped before this operation finished. Try again.")))
            return
        work = {TaskKind.BACKUP: self._back_up, TaskKind.DOWNLOAD: self._prepare_download, TaskKind.CHECK: self._check}
        if not self._store(SystemTask.step == Step.WAITING, step=Step.COPYING):
            return
        try:
            work[self.task.kind]()
        except _StoppedError:
            db.session.rollback()
            self._store(step=Step.WAITING, percent=0)
        except Exception as error:
            db.session.rollback()
            self._fail(error)
            if not isinstance(error, GovernError | OSError):
                raise

    def _check(self) -> None:
        self._mend_search()
        began_at = clock.now()
        findings = run_checks(progress=lambda share: self._note(Step.CHECKING, share))
        database.set_mode(database.WRITE)
        store_check(findings, began_at)
        if any(finding.faults for finding in findings):
            store_outcome(failed=Event.CHECK_FAILED)
        else:
            store_outcome(mended=[Event.CHECK_FAILED])
        db.session.commit()
        self._end()

    def _mend_search(self) -> None:
        """Searchable texts are only copies. Nobody needs to accept a wrong one, or to go to the server for it."""
        with database.in_mode(database.READ):
            is_outdated = bool(check_search_texts().faults)
            db.session.rollback()
        if is_outdated:
            database.set_mode(database.WRITE)
            renew_search_texts()
            db.session.commit()

    def _back_up(self) -> None:
        instance = config.current().instance
        folder = get_backup_folder(instance)
        services.make_backup_folder(folder)
        check_place(folder, instance)
        file, verdict = write_copy(lambda found: name_copy(folder, found), progress=self._note)
        check_restorable(file)
        if verdict is not None:
            failed, mended = alarms_after(verdict)
            store_outcome(failed=failed, mended=mended)
            db.session.commit()
            if not verdict.flaws:
                self._remove_earlier_of_today(file, verdict)
        self._end(file=file.name)

    def _remove_earlier_of_today(self, file: Path, verdict: Verdict) -> None:
        """Only so many backups are kept. Pressing the button often must not push out those of the earlier days."""
        earlier = file.with_name(self.task.file or file.name)
        is_same_day = earlier.name.partition("T")[0] == file.name.partition("T")[0]
        if earlier != file and is_same_day and NAMED_BY_GOVERN.fullmatch(earlier.name):
            earlier_verdict = find_verdict(earlier)
            # The last copy from before an acceptance stays.
            if earlier_verdict and not earlier_verdict.flaws and earlier_verdict.accepted == verdict.accepted:
                earlier.unlink(missing_ok=True)

    def _prepare_download(self) -> None:
        with database.in_mode(database.READ):
            key = get_key_for_download()
            db.session.rollback()
        with work_folder(config.current().instance) as work:

            def name_plain_copy(verdict: Verdict | None) -> Path:
                # A secret vote may have opened since the button was pressed. What counts is the copy.
                if verdict is None or verdict.sealed_ballots:
                    raise RuleBrokenError(SEALED)
                return name_copy(work, verdict)

            plain, verdict = write_copy(name_plain_copy, progress=self._note, is_kept=False)
            self._note(Step.ENCRYPTING, 0)
            encrypted = work / f"{plain.name}.age"
            encrypt_backup(plain, encrypted, key.public)
            digest = file_digest(encrypted)
            encrypted.rename(get_download_folder() / encrypted.name)
        if verdict is not None and verdict.flaws:
            store_outcome(failed=Event.CHECK_FAILED)
            db.session.commit()
        self._end(file=encrypted.name, public_key=key.public, sha256=digest)

    def _note(self, step: Step, share: float) -> None:
        if not self.go_on():
            raise _StoppedError
        if step is not self.step or time.monotonic() >= self.next_note_at:
            self._store(step=step, percent=percent_done(step, share))
            self.step = step
            self.next_note_at = time.monotonic() + SECONDS_BETWEEN_NOTES

    def _fail(self, error: Exception) -> None:
        reason = self._in_words(error if isinstance(error, GovernError) else describe_error(error))
        if self.task.kind is TaskKind.BACKUP:
            # The alarm says it, for as long as it is true.
            database.set_mode(database.WRITE)
            store_outcome(failed=Event.BACKUP_FAILED, reason=reason)
            db.session.commit()
            self._end()
        else:
            self._end(fault=reason, file="")

    def _in_words(self, fault: str | GovernError) -> str:
        with database.in_mode(database.READ):
            words = in_cluster_language(fault)
            db.session.rollback()
        return words

    def _end(self, **values: Any) -> None:
        self._store(**{"ended_at": clock.now(), "percent": 100, "fault": ""} | values)

    def _store(self, *conditions: Any, **values: Any) -> bool:
        """Change the task and return True, unless it was discarded. The copy's application may be the current one."""
        is_this_task = (SystemTask.kind == self.task.kind, SystemTask.asked_at == self.task.asked_at)
        with self.app.app_context(), database.short_write() as connection:
            return connection.execute(update(SystemTask).where(*is_this_task, *conditions).values(values)).rowcount > 0
