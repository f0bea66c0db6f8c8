"""The button, the worker and the file: for one person, for a week, and in nobody's way."""

import errno
import threading
import time
from datetime import timedelta
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from sqlalchemy import select, update

from govern.cli import work as worker_command
from govern.cli.copies import list_installation_files
from govern.extensions import db
from govern.full_export.handlers import archive
from govern.full_export.queries.exports import get_folder
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.people.members.models import Member
from govern.services.audit.models import AuditEntry
from govern.services.jobs.actions.queue import enqueue
from govern.services.jobs.signals import jobs
from govern.voting.secret_ballots.actions import destruction
from tests.support import factories
from tests.support.full_export import (
    EVERYTHING,
    YEAR,
    all_text,
    download,
    end_transaction,
    export,
    link_to_file,
    pdfs_as_html,
    work,
)
from tests.support.moving_in import found_cluster
from tests.support.pages import has, text_in

pytestmark = [pytest.mark.slow, pytest.mark.postgresql]


@pytest.fixture
def secretary(app):
    with pdfs_as_html():
        yield found_cluster(app)


def on_disk():
    return [path for path in get_folder().iterdir() if path.name != "lock"]


@pytest.mark.repeats("engine_name")
def test_the_file_is_for_who_asked_is_logged_once_and_goes_after_a_week(app, secretary):
    colleague = app.test_client().as_user(factories.staff("Other"), "staff")
    secretary.post(EVERYTHING)
    assert has(secretary.get(EVERYTHING), "progress-bar")
    assert "index.html" in export(secretary)
    assert link_to_file(colleague) is None
    assert colleague.get(link_to_file(secretary)).status_code == 403
    logged = select(AuditEntry.actor_name).where(AuditEntry.action == "cluster.exported")
    assert db.session.scalars(logged).all() == ["Petra Lund"]
    [path] = on_disk()
    assert path not in list_installation_files(get_folder().parent, SimpleNamespace(paths=set))
    with clock.frozen_at(clock.now() + timedelta(days=7)):
        work()
    assert on_disk() == []


@pytest.mark.repeats("engine_name")
def test_a_treasurer_who_became_an_observer_gets_nothing(app, secretary):
    treasurer = app.test_client().as_user(factories.officer(Role.TREASURER), "office")
    export(treasurer, YEAR)
    link = link_to_file(treasurer, YEAR)
    treasurer.post("/ledger/years/2025/export")
    end_transaction()
    db.session.execute(update(Appointment).where(Appointment.role == Role.TREASURER).values(role=Role.OBSERVER))
    work()
    assert len(on_disk()) == 1
    assert treasurer.get(link).status_code == 403


@pytest.mark.repeats("engine_name")
def test_a_worker_that_ends_leaves_the_export_to_the_next(app, secretary):
    secretary.post(EVERYTHING)
    answers = iter([True, True, False])
    work(lambda: next(answers))
    assert (link_to_file(secretary), on_disk()) == (None, [])
    end_transaction()
    assert worker_command.run_round(app) == []
    link = link_to_file(secretary)
    secretary.post(link.replace("file", "delete"))
    assert secretary.get(link).status_code == 404
    work()
    assert on_disk() == []


@pytest.mark.repeats("engine_name")
def test_a_full_disk_is_told(secretary, monkeypatch):
    def fail(*_arguments):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(archive, "write_csv", fail)
    secretary.post(EVERYTHING)
    with pytest.raises(OSError, match="No space"):
        work()
    assert "No space left on device" in text_in(secretary.get(EVERYTHING), "progress")
    assert (link_to_file(secretary), on_disk()) == (None, [])


def test_jobs_and_writers_go_on_meanwhile_and_the_tables_show_one_moment(app, secretary, monkeypatch):
    began, job_done, may_go_on = threading.Event(), threading.Event(), threading.Event()
    write_csv = archive.write_csv

    def write_slowly(*arguments):
        began.set()
        may_go_on.wait(30)
        write_csv(*arguments)

    monkeypatch.setattr(archive, "write_csv", write_slowly)
    monkeypatch.setattr(worker_command, "PAUSE_SECONDS", 0.05)
    jobs.fill(app, {"test.job": lambda _arguments: job_done.set()})
    secretary.post(EVERYTHING)
    end_transaction()
    worker = worker_command.start_worker_thread(app)
    try:
        assert began.wait(20)
        db.session.execute(update(Member).where(Member.code == "V01").values(name="Renamed meanwhile"))
        enqueue("test", "test.job", {})
        end_transaction()
        assert job_done.wait(20)
        # Wiping sealed ballots needs SQLite to itself. It must not wait for the export with the write lock in hand.
        with patch.object(destruction, "_truncate_log") as waiting_checkpoint:
            destruction._rewrite_database_files()
        waiting_checkpoint.assert_not_called()
        may_go_on.set()
        until = time.monotonic() + 120
        while not list(get_folder().glob("*.zip")) and time.monotonic() < until:
            time.sleep(0.2)
    finally:
        may_go_on.set()
        worker.stop()
    assert b"Varda Hospital" in download(secretary)["tables/members/member.csv"]
    assert "Renamed meanwhile" in all_text(export(secretary))
