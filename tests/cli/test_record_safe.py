"""A backup that says done comes back, a failure reaches the administrator, and the database knows its keys."""

import json
import os
import shutil
import subprocess
import sys
import zipfile
from datetime import UTC, datetime, timedelta
from pathlib import Path
from secrets import token_hex

import pytest
from sqlalchemy import func, make_url, select, text

from govern import config
from govern.cli import databases, services
from govern.cli.archives import find_verdict
from govern.cli.locks import running
from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import User
from govern.people.installation.queries import list_alarms
from govern.people.installation.rules.alarms import Event
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import list_departments
from govern.services.notifications.models import Mail
from govern.voting.secret_ballots.actions.destruction import destroy_remains
from tests.conftest import _postgres_database
from tests.support import secrecy as secret
from tests.support import votes as story
from tests.support.commands import damage, opened, run
from tests.support.pages import leads_to, to_do
from tests.support.ports import free_port, wait_until_up

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

ROOT = Path(__file__).parents[2]
SAMPLE = ROOT / "tests" / "samples" / "376f59b"
on_sqlite = pytest.mark.parametrize("engine_name", ["sqlite"])
on_postgresql = pytest.mark.parametrize("engine_name", ["postgresql"])


def night(number):
    return clock.frozen_at(datetime(2026, 11, 21, 3, 30, tzinfo=UTC) + timedelta(days=number))


def as_administrator(app):
    return app.test_client().as_user(db.session.scalar(select(User.id).where(User.email == "ada@example.org")), "staff")


@pytest.mark.slow
@on_sqlite
def test_after_twenty_nights_with_a_damaged_record_the_last_good_copy_comes_back(live, machine):
    copies = machine / "backups"
    harm = {
        3: "UPDATE audit_entry SET actor_name = 'Nobody' WHERE id = 2",
        8: "DELETE FROM audit_entry WHERE id = 1",
        12: "UPDATE appointment SET user_id = 4711 WHERE id = 2",
    }
    run(live, "work", "--once")
    for number in (1, 2, 3, 8, 12, 18, 19):  # the nights between them change nothing
        if number in harm:
            damage(machine / "govern.db", harm[number])
        with night(number):
            said = run(live, "backup", "--keep", 2, copies, status=int(number >= 3))
    good, _yesterday, flawed = names = sorted(copies.iterdir())
    assert [path.name[7:] for path in names] == [
        "20261123T033000Z.zip",
        "20261209T033000Z-flawed.zip",
        "20261210T033000Z-flawed.zip",
    ]
    assert f"{good} is kept" in said
    assert "sealed ballots" not in said
    assert "it passes every check" in run(machine / "good", "restore", good)
    assert "--accept-flaws" in run(machine / "bad", "restore", flawed, status=1)
    assert not (machine / "bad" / "govern.db").exists()
    said = run(machine / "bad", "restore", "--accept-flaws", flawed)
    for flaw in ("Entry 2 was altered", "Entry 1 is missing", "user 4711"):
        assert flaw in said
    assert "Entry 2 was altered" in run(machine / "bad", "check", status=1)
    # Once a copy passes again, the one that was spared goes its way.
    with night(20):
        run(machine / "good", "backup", "--keep", 2, copies)
    assert good not in copies.iterdir()


@pytest.mark.slow
def test_a_flaw_blocks_no_upgrade_and_no_earlier_copy_is_given_up_for_a_flawed_one(old, machine):
    copies = machine / "copies"
    copies.mkdir()
    damage(
        old / "govern.db",
        "UPDATE task SET id = 4711 WHERE id = 1",
        "UPDATE appointment SET user_id = 4711 WHERE id = 9",
    )
    with night(0):
        assert "not checked" in run(old, "backup", "--keep", 1, copies)  # who has pulled the new code first
    (unchecked,) = copies.iterdir()
    assert "before the upgrade" in run(old, "upgrade")
    (before,) = old.glob("before-upgrade-*.zip")
    with zipfile.ZipFile(before) as archive, zipfile.ZipFile(SAMPLE / "backup.zip") as released:
        ours, theirs = (json.loads(each.read("manifest.json")) for each in (archive, released))
    assert (ours.keys(), ours["revision"]) == (theirs.keys(), theirs["revision"])  # so that version restores it
    with night(1):
        assert "user 4711" in run(old, "backup", "--keep", 1, copies, status=1)
    assert unchecked.exists()


@pytest.mark.slow
@on_sqlite
@pytest.mark.usefixtures("at_d")
def test_a_spared_copy_is_said_to_hold_sealed_ballots(app, machine, monkeypatch, tmp_path_factory):
    secret.quick(monkeypatch)
    house, copies = story.found(weights=False, board=True), tmp_path_factory.mktemp("copies")
    secret.cast(house, secret.opened(house), "M01", "yes")
    db.session.commit()
    run(machine, "backup", "--keep", 1, copies, GOVERN_MODE="test")
    damage(machine / "govern.db", "UPDATE audit_entry SET actor_name = 'Nobody' WHERE id = 2")
    with night(0):
        assert "holds sealed ballots" in run(machine, "backup", "--keep", 1, copies, status=1, GOVERN_MODE="test")


@pytest.mark.slow
@on_sqlite
@pytest.mark.usefixtures("at_d")
def test_exposed_and_old_copies_go_once_a_later_one_has_passed(app, machine, monkeypatch, tmp_path_factory):
    secret.quick(monkeypatch)
    house, copies = story.found(weights=False, board=True), tmp_path_factory.mktemp("copies")
    vote = secret.opened(house)
    secret.cast(house, vote, "M01", "yes")
    db.session.commit()
    for day in ("20261101", "20261122"):
        (machine / f"before-upgrade-{day}T120000Z.zip").write_bytes(b"never checked")

    def back_up(number):
        """Return the days of the nightly backups that are left, and of the copies from before an upgrade."""
        with night(number):
            run(machine, "backup", "--keep", 3, copies, GOVERN_MODE="test")
        left = (sorted(copies.iterdir()), sorted(machine.glob("before-upgrade-*")))
        return [[path.name[-16:-12] for path in paths] for paths in left]

    back_up(0)
    assert back_up(3) == [["1121", "1124"], ["1101", "1122"]]
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        db.session.commit()
        destroy_remains()
    assert back_up(20) == [["1211"], []]


@on_sqlite
@pytest.mark.slow
def test_a_failure_reaches_the_administrator_until_it_is_mended(live, machine):
    def told():
        with opened(live) as app:
            mails = db.session.scalars(select(Mail.subject).where(Mail.to == "ada@example.org").order_by(Mail.id)).all()
            ada, monitor = as_administrator(app), app.test_client()
            assert monitor.get("/health").status_code == 200
            return mails, ada.get("/").text, ada.get("/settings/system").text, monitor.get("/health/all")

    run(live, "work", "--once")
    config.store(live, {"GOVERN_MAIL_URL": "smtp://127.0.0.1:9"})  # without one the monitor is never content
    for _twice in range(2):
        run(live, "backup", "--keep", 3, machine / "disk", status=2)
    mails, home, page, watched = told()
    assert mails == ["The last backup failed"]
    assert list(mails) == [to_do(home)["/settings/system"]]
    assert "disk is not a folder" in page
    assert (watched.status_code, watched.text) == (503, "Not in order: backup\n")

    run(live, "backup", machine / "nightly.zip")
    _mails, home, _page, watched = told()
    assert ("/settings/system" in to_do(home), watched.status_code) == (False, 200)

    damage(machine / "govern.db", "UPDATE audit_entry SET actor_name = 'Nobody' WHERE id = 2")
    run(live, "check", status=1)
    mails, home, _page, watched = told()
    assert mails[1:] == ["The check found errors in the records"]
    assert to_do(home)["/settings/system"] == mails[1]
    assert watched.text == "Not in order: check\n"
    run(live, "backup", machine / "nightly.zip", status=1)
    assert find_verdict(machine / "nightly.zip").flaws == []
    assert "Entry 2" in find_verdict(machine / "nightly-flawed.zip").flaws[0]


@pytest.mark.slow
def test_a_restored_copy_works_where_it_was_put_and_never_on_the_old_database(live, machine, engine_name, request):
    run(live, "setup", "--keep", 60, "--port", 8123)
    run(live, "backup", machine / "copy.zip")
    given = {}
    if engine_name == "postgresql":
        server = request.getfixturevalue("postgres_server")
        given["GOVERN_DATABASE_URL"] = _postgres_database(server, f"trial_{token_hex(4)}", None)
    (machine / "backups").rmdir()
    trial = machine / "trial"
    assert "GOVERN_DATABASE_URL differs from the backup" in run(trial, "restore", machine / "copy.zip", **given)
    with opened(live):
        entries = db.session.scalar(select(func.count(AuditEntry.id)))
    run(trial, "department", "health", "Health")
    with opened(live):
        assert (list_departments(), db.session.scalar(select(func.count(AuditEntry.id)))) == ([], entries)
    with opened(trial):
        assert [department.name for department in list_departments()] == ["Health"]
    assert services.find_plan(trial) == services.Plan(8123, machine / "backups", 60)
    assert (machine / "backups").is_dir()
    assert [path for path in (*trial.glob("services/*"), trial / "govern") if str(live) in path.read_text()] == []


def alarms(folder):
    with opened(folder):
        return [alarm.event for alarm in list_alarms()]


@on_sqlite
@pytest.mark.slow
def test_only_a_sound_backup_ends_the_alarm_of_a_flawed_one(live, machine):
    damage(machine / "govern.db", "UPDATE appointment SET user_id = user_id + 4711 WHERE id = 2")
    run(live, "backup", machine / "first.zip", status=1)
    damage(machine / "govern.db", "UPDATE appointment SET user_id = user_id - 4711 WHERE id = 2")
    run(live, "check")
    assert alarms(live) == [Event.BACKUP_FLAWED]
    run(live, "backup", machine / "second.zip")
    assert alarms(live) == []


@on_sqlite
@pytest.mark.slow
def test_a_restored_copy_sends_nothing_until_it_is_confirmed(live, machine):
    run(live, "backup", machine / "disk" / "copy.zip", status=1)  # which leaves a mail in the queue
    run(live, "backup", machine / "copy.zip")
    trial, demo = machine / "trial", {"GOVERN_MODE": "demo"}  # its mails are files
    run(trial, "restore", machine / "copy.zip")
    run(trial, "work", "--once", **demo)
    assert not list(trial.glob("mail/*"))
    with opened(trial) as app:
        ada = as_administrator(app)
        assert "/settings/alarms" in to_do(ada.get("/"))
        assert leads_to(ada.get("/settings/alarms"), "/settings/alarms/restore")
        assert ada.post("/settings/alarms/restore", data={"used": "no"}).status_code == 303
    run(trial, "work", "--once", **demo)
    assert len(list(trial.glob("mail/*"))) == 1


@on_sqlite
@pytest.mark.slow
def test_a_backup_of_the_first_release_starts_on_a_machine_made_by_setup_once_its_server_is_stopped(live, machine):
    before = config.read_file(live / config.FILE)
    restoring = ("restore", "--force", SAMPLE.with_name("15ee3b4") / "backup.zip")
    with opened(live) as app, running(app):
        assert "Stop them first" in run(live, *restoring, status=1)
    run(live, *restoring)
    assert config.read_file(live / config.FILE) == before
    assert (live / "services" / "govern-backup.timer").exists()
    assert "sending emails again" in run(live, "confirm-restore")


@on_postgresql
def test_a_backup_is_judged_as_it_was_copied_and_shows_no_password(live, machine, database_url, monkeypatch):
    """The programs of PostgreSQL are the real ones, behind a script that notes their words and harms the record."""
    watching, plain = machine / "bin", database_url.replace("+psycopg", "")
    watching.mkdir()
    harm = "ALTER TABLE audit_entry DISABLE TRIGGER USER; UPDATE audit_entry SET actor_name = 'Nobody' WHERE id = 2"
    after = f"import psycopg; c = psycopg.connect({plain!r}); c.execute({harm!r}); c.commit()"
    (machine / "after.py").write_text(after)
    (watching / "pg_dump").write_text(
        f'#!/bin/sh\n[ "$1" != --version ] || exec {databases.find_tool("pg_dump")} --version\n'
        f'echo "$@" > {machine}/words; echo "$PGPASSWORD" > {machine}/password\n'
        f'{databases.find_tool("pg_dump")} "$@" && {sys.executable} {machine}/after.py\n'
    )
    (watching / "pg_dump").chmod(0o700)
    monkeypatch.setenv("PATH", str(watching), prepend=":")
    url = make_url(database_url).set(password="s3cr@t").render_as_string(hide_password=False)
    assert "passes every check" in run(live, "backup", machine / "copy.zip", GOVERN_DATABASE_URL=url)
    assert "s3cr" not in (machine / "words").read_text()
    assert (machine / "password").read_text() == "s3cr@t\n"
    assert "Entry 2 was altered" in run(live, "check", status=1)


@on_postgresql
def test_a_second_server_needs_the_keys_sees_the_worker_and_stops_a_restore(live, machine):
    second = machine / "second"
    second.mkdir(mode=0o700)
    shutil.copy(live / config.FILE, second)
    said = run(second, "serve", status=1)
    assert "Copy audit.key there" in said
    assert "Copy signing.key there" in said
    assert list(second.glob("*.key")) == []
    for key in live.glob("*.key"):
        shutil.copy(key, second)
    run(live, "backup", machine / "copy.zip")
    with clock.frozen_at(datetime.now(UTC)):  # the server has the true clock
        run(live, "work", "--once")
    port, env = free_port(), os.environ | {"GOVERN_INSTANCE": str(second), "PYTHONPATH": str(ROOT)}
    with subprocess.Popen([sys.executable, "-P", "-m", "govern", "serve", "--port", str(port)], env=env) as server:
        try:
            wait_until_up(f"http://127.0.0.1:{port}/health", server)
            assert "Stop them first" in run(live, "restore", "--force", machine / "copy.zip", status=1)
        finally:
            server.terminate()


@on_sqlite
@pytest.mark.slow
def test_with_other_keys_nothing_is_written_and_the_database_is_still_copied(live, machine):
    right = {key.name: key.read_text() for key in live.glob("*.key")}
    for name in right:
        (live / name).write_text("07" * 32)
    for command in (["work", "--once"], ["department", "health", "Health"], ["doctor"]):
        said = run(live, *command, status=1)
        assert f"{live}/audit.key is not the key of this database" in said
        assert f"{live}/signing.key is not the key of this database" in said
    (live / "signing.key").unlink()
    assert "signing.key is missing" in run(live, "backup", machine / "copy.zip", status=1)
    restored = machine / "restored"
    assert f"{restored}/signing.key is missing" in run(restored, "restore", "--accept-flaws", machine / "copy.zip")
    (restored / "audit.key").unlink()
    for name, key in right.items():
        config.private_file(restored / name, key)
    run(restored, "check")
    assert "is the right one" in run(restored, "replace-key", "signing", status=1)


@pytest.mark.slow
def test_lost_keys_are_replaced_on_purpose_and_old_signatures_stay_valid(old, machine):
    for key in old.glob("*.key"):
        key.unlink()
    said = run(old, "upgrade", status=1)  # it learns from the log which keys there were
    assert "govern replace-key audit" in said
    assert "signing.key is missing" in run(old, "replace-key", "audit", status=1)
    assert list(old.glob("*.key")) == []
    fingerprint = run(old, "replace-key", "audit", "signing").split()[-1]
    run(old, "check")
    run(old, "export", "--decision", "2026-001", machine / "bundle.zip")
    assert "The bundle has been verified." in run(old, "verify", "--key", fingerprint, machine / "bundle.zip")
    with opened(old):
        found = db.session.execute(
            select(AuditEntry.action, AuditEntry.payload).where(text("object_kind = 'audit_key'"))
        )
        after = {action: json.loads(payload)["with"]["after"] for action, payload in found}
    assert after["audit_key.changed"] == {"key": fingerprint}
    assert len(after["audit_key.replaced"]["entries"]) == 1  # the note of the sample's backup waited for its seal


@on_sqlite
@pytest.mark.slow
def test_backups_of_a_restored_copy_go_to_the_usual_place_where_their_disk_is_missing(live, machine, tmp_path_factory):
    disk = tmp_path_factory.mktemp("disk") / "backups"
    disk.mkdir()
    run(live, "setup", "--backups", disk)
    run(live, "backup", machine / "copy.zip")
    shutil.rmtree(disk.parent)
    said = run(machine / "trial", "restore", machine / "copy.zip")
    assert f"There is no folder {disk} here" in said
    assert f"the daily backup goes to {machine / 'backups'}." in said
    assert not disk.parent.exists()
