"""``govern run`` makes one backup each night, at the cluster's 03:30, and makes up for one that it has missed."""

from datetime import UTC, datetime, timedelta

import click
import pytest

from govern.cli.application import make_app, opened
from govern.cli.archives import find_verdict
from govern.cli.copies import WORK_PREFIX, record_backup
from govern.cli.locks import running
from govern.cli.nightly import NightlyBackup, is_due
from govern.extensions import db
from govern.kernel import clock
from govern.people.installation.actions import note_restored
from govern.people.installation.queries import list_alarms
from govern.people.installation.rules.alarms import Event
from tests.support import factories

pytestmark = pytest.mark.ci


def utc(text):
    return datetime.fromisoformat(text).replace(tzinfo=UTC)


@pytest.mark.parametrize(
    ("last", "now", "due"),
    [
        ("2027-01-10 01:31", "2027-01-11 01:29", False),
        ("2027-01-10 01:31", "2027-01-11 01:30", True),
        ("2027-01-11 01:00", "2027-01-11 01:30", True),
        ("2027-01-10 01:31", "2027-01-13 12:00", True),
        # In Athens the clocks skip 03:30 on 28 March 2027, and show it twice on 31 October.
        ("2027-03-27 01:31", "2027-03-28 01:00", True),
        ("2027-10-31 00:31", "2027-10-31 01:31", False),
    ],
)
def test_a_backup_is_due_once_a_night(last, now, due):
    assert is_due(utc(last), utc(now), "Europe/Athens") is due


@pytest.fixture
def nightly(app, tmp_path, monkeypatch):
    """The nightly backup of a cluster that has none, with a command that fails; ``tries`` counts its starts."""
    factories.cluster()
    db.session.commit()
    made = NightlyBackup(app, tmp_path, 3)
    made.tries = []
    monkeypatch.setattr(made, "_back_up", lambda: made.tries.append(clock.now()))
    return made


def test_a_backup_that_fails_is_tried_again_after_an_hour(nightly):
    start = clock.now()
    for minutes in (0, 1, 59, 60, 61):
        with clock.frozen_at(start + timedelta(minutes=minutes)):
            nightly.back_up_if_due()
    assert nightly.tries == [start, start + timedelta(hours=1)]


def test_a_restored_copy_makes_no_backup_until_it_is_confirmed(nightly):
    note_restored()
    db.session.commit()
    nightly.back_up_if_due()
    assert nightly.tries == []


@pytest.mark.parametrize(("is_here", "tries"), [(True, 0), (False, 1)])
def test_a_backup_that_the_log_names_counts_only_on_the_machine_that_has_it(nightly, tmp_path, is_here, tries):
    record_backup("backup.made", "0" * 64, {"bytes": 1})
    db.session.commit()
    if is_here:
        (tmp_path / "govern-20261120T090000Z.zip").touch()
    nightly.back_up_if_due()
    assert len(nightly.tries) == tries


@pytest.fixture
def real(live, machine, monkeypatch):
    """The nightly backup of a running installation. A process of its own would only leave the file "apart"."""
    monkeypatch.setattr("govern.kernel.memory.trim", lambda: None)
    app = make_app(instance=str(live))
    (machine / "copies").mkdir()
    made = NightlyBackup(app, machine / "copies", 3)
    made.command = ["touch", str(made.folder / "apart")]
    with running(app):
        yield made


def alarms_of(nightly):
    with opened(nightly.app):
        return [alarm.event for alarm in list_alarms()]


@pytest.mark.slow
def test_the_backup_needs_no_second_govern_and_leaves_the_workers_connections_open(real):
    with real.app.app_context():
        engine = db.engine
    pool = engine.pool
    real.back_up_if_due()
    [copy] = real.folder.glob("govern-*.zip")
    assert find_verdict(copy).flaws == []
    assert engine.pool is pool


@pytest.mark.slow
def test_after_a_backup_that_was_killed_the_next_has_a_process_of_its_own(real, live):
    (live / f"{WORK_PREFIX}left").mkdir()
    real.back_up_if_due()
    assert [file.name for file in real.folder.iterdir()] == ["apart"]


@pytest.mark.slow
def test_a_backup_raises_an_alarm_when_it_fails_but_not_when_govern_stops(real, live):
    real.stopping.set()
    real.back_up_if_due()
    assert [*real.folder.iterdir(), *live.glob(f"{WORK_PREFIX}*"), *alarms_of(real)] == []

    real.tried_at = None
    real.folder.rmdir()
    with pytest.raises(click.UsageError):
        real.back_up_if_due()
    assert alarms_of(real) == [Event.BACKUP_FAILED]
