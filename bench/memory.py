"""The memory of a whole ``govern run``: through the main job, and while it prints bills during its nightly backup."""

import os
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Self

from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Sink

from bench.figures import Figure, Row
from bench.installation import SQLITE, Installation, installed
from bench.load import Address
from bench.main_job import Visitor, count_rows, do_main_job, found_cluster, wait_until
from bench.processes import list_processes, running
from bench.serving import HERE, free_port
from govern.cli.copies import record_backup
from govern.extensions import db
from govern.services.cluster.queries import today_here
from govern.services.files.models import ExportJob
from govern.services.notifications.models import Mail

MOST_MEGABYTES = 500
SAMPLE_SECONDS = 0.05
HOST = "127.0.0.1"
GOVERN = "import sys; sys.modules['rich'] = None; from govern.cli import main; main()"
"""The command as on a server. structlog would load rich, which comes only with the development tools."""


def memory_rows(members: int) -> Iterator[Row]:
    """On SQLite, with a mail server that takes everything."""
    with installed(SQLITE) as inst, TemporaryDirectory(prefix="govern-bench-") as name:
        people = found_cluster(members)
        today = today_here()
        # While this one is there, no backup is due.
        backups = Path(name)
        last_backup = backups / "govern-last.zip"
        last_backup.touch()
        record_backup("backup.made", "0" * 64, {"bytes": 0})
        db.session.commit()
        db.session.remove()

        with _running_govern(inst, backups) as (address, group):
            with Peak(group) as main_job:
                secretary = Visitor(address, people.secretary)
                at_first = megabytes_of(group)
                do_main_job(secretary, people, today)
                _wait_for_worker()
            with Peak(group) as backup:
                last_backup.unlink()
                _print_until_backed_up(secretary, today.year, members, backups)
    yield Row(
        f"peak memory (PSS) of `govern run` with one web worker and {members} members",
        [Figure("", max(main_job.megabytes, backup.megabytes), MOST_MEGABYTES, "MB")],
        f"all its processes: {at_first:.0f} MB after the first sign-in, {main_job.megabytes:.0f} MB in the main job, "
        f"{backup.megabytes:.0f} MB while all bills are emailed and exported in turn during the nightly backup",
    )


@contextmanager
def _running_govern(inst: Installation, backups: Path) -> Iterator[tuple[Address, int]]:
    """Yield its address, and the group of its processes."""
    mail_server = Controller(Sink(), hostname=HOST, port=free_port())
    mail_server.start()
    port = free_port()
    settings = {
        "GOVERN_BACKUPS": str(backups),
        "GOVERN_MAIL_URL": f"smtp://{HOST}:{mail_server.port}",
        "GOVERN_MAIL_FROM": "govern@example.org",
    }
    command = [sys.executable, "-c", GOVERN, "run", "--port", str(port), "--workers", "1"]
    log = backups / "run.log"
    try:
        with running(command, HERE, os.environ | inst.environment | settings, log) as process:
            wait_until(lambda: process.poll() is not None or "It listens" in log.read_text(), "the server")
            if process.poll() is not None:
                raise RuntimeError(f"the server did not start: {log.read_text()[-2000:]}")
            yield (HOST, port), process.pid
    finally:
        mail_server.stop()


def _print_until_backed_up(secretary: Visitor, year: int, bills: int, backups: Path) -> None:
    """Print round after round, because the server looks only once a minute whether a backup is due."""
    invoice_ids = [str(number) for number in range(1, bills + 1)]

    def print_and_look() -> bool:
        secretary.send("/dues/", "/dues/invoices/send", invoice=invoice_ids)
        _wait_for_worker()
        secretary.send(f"/dues/years/{year}", f"/dues/years/{year}/zip")
        _wait_for_worker()
        return any(backups.glob("govern-*.zip"))

    wait_until(print_and_look, "the backup")
    if any(backups.glob("*-flawed.zip")):
        raise RuntimeError(f"the backup has flaws: {(backups / 'run.log').read_text()[-2000:]}")


def _wait_for_worker() -> None:
    wait_until(lambda: not count_rows(Mail, Mail.sent_at.is_(None)), "the emails")
    wait_until(lambda: not count_rows(ExportJob, ExportJob.ended_at.is_(None)), "the export")
    if count_rows(ExportJob, ExportJob.fault != ""):
        raise RuntimeError("the bills were not printed")


class Peak:
    """Context: the most memory that a group of processes has at one time."""

    def __init__(self, group: int) -> None:
        self.group = group
        self.megabytes = 0.0
        self.stopping = threading.Event()
        self.thread = threading.Thread(target=self._watch)

    def __enter__(self) -> Self:
        self.thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self.stopping.set()
        self.thread.join()

    def _watch(self) -> None:
        while not self.stopping.wait(SAMPLE_SECONDS):
            self.megabytes = max(self.megabytes, megabytes_of(self.group))


def megabytes_of(group: int) -> float:
    """Add up the proportional set sizes, in which a page that several processes share counts once."""
    return sum(_proportional_size(process.pid) for process in list_processes() if process.group == group)


def _proportional_size(pid: int) -> float:
    with suppress(OSError):  # it has just ended
        for line in Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines():
            if line.startswith("Pss:"):
                return int(line.split()[1]) / 1024
    return 0
