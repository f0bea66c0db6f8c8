"""Background work: jobs, mails, and what the clock brings about."""

import fcntl
import signal
import threading
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import IO

import click
import structlog
from flask import Flask

from govern import database
from govern.cli.application import make_app
from govern.cli.locks import WORKING, running
from govern.cli.refusing import refuse
from govern.config import Settings
from govern.extensions import db
lazy from govern.areas import PERIODIC, deliver
lazy from govern.cli.system_tasks import do_tasks
lazy from govern.full_export.handlers.worker import write_requested
lazy from govern.people.installation.actions import note_round, note_start
lazy from govern.people.installation.queries import awaits_confirmation
lazy from govern.people.witnesses.actions import send_heads
lazy from govern.services.jobs.actions.queue import free_abandoned
lazy from govern.services.notifications.actions.claiming import free_abandoned_mails

PAUSE_SECONDS = 3
STOP_SECONDS = 30
log = structlog.get_logger()


@click.command()
@click.option("--once", is_flag=True, help="Do what is due now, then stop (for a timer).")
def work(once: bool) -> None:  # noqa: FBT001 - click passes options by name
    """Run the background service: send emails, run jobs, and close votes and reviews at their deadlines."""
    app = make_app()
    if once:
        with running(app):
            failed = run_round(app)
        if failed:
            refuse(*failed)
        return
    worker = Worker(app)
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: worker.stopping.set())
    with running(app), lock_as_only_worker(app):
        click.echo("The background service is running. Stop it with Ctrl+C.")
        worker.run()


def lock_as_only_worker(app: Flask) -> IO[bytes]:
    """The file that a worker locks while it runs. The only one takes over what another had begun when it ended."""
    settings: Settings = app.config["GOVERN"]
    file = (settings.instance / WORKING).open("ab")
    with suppress(BlockingIOError), app.app_context():
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        free_abandoned()
        free_abandoned_mails()
    return file


def announce_worker(app: Flask) -> None:
    """Tell the pages and the monitors that a worker is starting, so that they raise no alarm yet."""
    _run_in_transaction(app, note_start)


def run_round(app: Flask) -> list[str]:
    """Do everything once, mails after what causes them; returns what failed, in words."""
    failures = _run_periodic(app) + _ask_witnesses(app) + _send_mails(app, lambda: True)
    return failures + _write_exports(app, lambda: True) + _do_system_tasks(app, lambda: True)


def _run_periodic(app: Flask) -> list[str]:
    """Run every entry of govern.areas.PERIODIC, each in its own transaction; return what failed."""
    failures = []
    for step in (*PERIODIC, note_round):
        failures += _run_in_transaction(app, step)
    return failures


def _send_mails(app: Flask, go_on: Callable[[], bool]) -> list[str]:
    return _run_in_transaction(app, partial(_deliver, go_on))


def _deliver(go_on: Callable[[], bool]) -> None:
    """A restored copy may be a trial beside the original: its mails wait."""
    if not awaits_confirmation():
        deliver(go_on)


def _ask_witnesses(app: Flask) -> list[str]:
    return _run_in_transaction(app, send_heads)


def _write_exports(app: Flask, go_on: Callable[[], bool]) -> list[str]:
    return _run_in_transaction(app, partial(write_requested, go_on))


def _do_system_tasks(app: Flask, go_on: Callable[[], bool]) -> list[str]:
    return _run_in_transaction(app, partial(do_tasks, app, go_on))


def _run_in_transaction(app: Flask, step: Callable[[], object]) -> list[str]:
    """Run one step. Its failure is logged and returned in words, so that it does not stop the others."""
    function = getattr(step, "func", step)  # it may be a partial
    name = getattr(function, "__qualname__", repr(step))
    with app.app_context():
        database.set_mode(database.WRITE)
        try:
            step()
            db.session.commit()
        except Exception as error:
            db.session.rollback()
            log.exception("work failed", work=name)
            return [f"{name}: {type(error).__name__}: {error}"]
        return []


@dataclass
class Worker:
    """Rounds of work until it is told to stop; mails, heads, exports and backups run beside them, and delay none."""

    app: Flask
    stopping: threading.Event = field(default_factory=threading.Event)
    thread: threading.Thread | None = None

    def run(self) -> None:
        """Work round after round; after a failure wait as long as after a round without."""
        announce_worker(self.app)
        mailing = threading.Thread(target=self._mail, name="govern-mail", daemon=True)
        asking = threading.Thread(target=self._witness, name="govern-witnesses", daemon=True)
        exporting = threading.Thread(target=self._export, name="govern-exports", daemon=True)
        exporting.start()
        mailing.start()
        asking.start()
        while not self.stopping.is_set():
            _run_periodic(self.app)
            self.stopping.wait(PAUSE_SECONDS)
        mailing.join(STOP_SECONDS)  # a mail on its way is not cut off, unless its server is very slow
        asking.join(STOP_SECONDS)
        exporting.join(STOP_SECONDS)

    def _mail(self) -> None:
        while not self.stopping.is_set():
            _send_mails(self.app, lambda: not self.stopping.is_set())
            self.stopping.wait(PAUSE_SECONDS)

    def _witness(self) -> None:
        while not self.stopping.wait(PAUSE_SECONDS):
            _ask_witnesses(self.app)

    def _export(self) -> None:
        while not self.stopping.wait(PAUSE_SECONDS):
            _write_exports(self.app, lambda: not self.stopping.is_set())
            _do_system_tasks(self.app, lambda: not self.stopping.is_set())

    def stop(self) -> None:
        """End after the present round; waits for it for half a minute at most."""
        self.stopping.set()
        if self.thread is not None:
            self.thread.join(STOP_SECONDS)


def start_worker_thread(app: Flask) -> Worker:
    """Work beside a server of the same process (the demo); the thread ends with the process."""
    worker = Worker(app)
    worker.thread = threading.Thread(target=worker.run, name="govern-work", daemon=True)
    worker.thread.start()
    return worker
