"""Backups, downloads and checks from the browser. Nobody opens a download alone."""

import zipfile
from datetime import timedelta
from hashlib import sha256
from itertools import count

import pytest
from sqlalchemy import select, update

from govern import config
from govern.cli.archives import find_verdict
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.encryption import decrypt_backup, make_recovery_key, public_half
from govern.people.accounts.models import Appointment
from govern.people.installation.queries import list_alarms
from govern.people.installation.rules.alarms import Event
from govern.services.audit.models import AuditEntry
from govern.services.audit.queries.payloads import read_payloads
from govern.services.files.signals import content_erased
from govern.system.models import SystemTask
from govern.system.queries.findings import find_last_check
from govern.system.queries.keys import find_recovery_key
from govern.system.queries.tasks import get_download_folder
from govern.system.rules.tasks import Step
from tests.conftest import D
from tests.support import factories, secrecy, system
from tests.support.mailbox import Mailbox
from tests.support.pages import has, leads_to, refusal, text_in, to_do
from tests.support.system import SYSTEM, make_key, shown_key, signed_in, work

pytestmark = pytest.mark.slow


@pytest.fixture
def house(app, at_d):
    return system.found()


@pytest.fixture
def backups(house, tmp_path_factory, monkeypatch):
    folder = tmp_path_factory.mktemp("backups")
    monkeypatch.setenv("GOVERN_BACKUPS", str(folder))
    return folder


def press(browser, button):
    assert browser.post(f"{SYSTEM}/{button}").status_code == 303


def plain_copies():
    return [path for pattern in ("*.zip", "database.*") for path in config.current().instance.rglob(pattern)]


def test_the_worker_backs_up_and_shows_how_far_it_is(house, backups):
    press(house.secretary, "backup")
    press(house.secretary, "backup")
    assert "progress-backup" in house.secretary.get(SYSTEM).text
    work()
    (file,) = backups.iterdir()
    assert find_verdict(file).flaws == []
    assert "progress-backup" not in house.secretary.get(SYSTEM).text
    assert (find_last_check().at, find_last_check().faults) == (D, [])


def test_pressing_again_does_not_push_out_the_backups_of_other_days(house, backups):
    for later in (timedelta(), timedelta(days=1), timedelta(days=1, minutes=5)):
        with clock.frozen_at(D + later):
            press(house.secretary, "backup")
            work()
    assert len(list(backups.iterdir())) == 2


def test_a_backup_that_fails_raises_the_alarm_that_leads_to_system(house, monkeypatch):
    monkeypatch.setenv("GOVERN_BACKUPS", "/no/such/disk")
    box = Mailbox()
    press(house.secretary, "backup")
    work()
    assert [alarm.event for alarm in list_alarms()] == [Event.BACKUP_FAILED]
    assert SYSTEM in to_do(house.admin.get("/"))
    assert SYSTEM in box.one("alarm").button
    assert "/no/such/disk" in text_in(house.secretary.get(SYSTEM), "backups")


def test_a_worker_that_stops_leaves_its_task_to_the_next_and_one_that_was_killed_says_so(house):
    press(house.auditor, "check")
    questions = count()
    work(lambda: next(questions) < 2)
    assert db.session.scalars(select(SystemTask.step)).one() is Step.WAITING
    assert (find_last_check(), list_alarms()) == (None, [])

    db.session.execute(update(SystemTask).values(step=Step.CHECKING))
    db.session.commit()
    work()
    assert "was stopped" in text_in(house.auditor.get(SYSTEM), "check")
    press(house.auditor, "check")
    work()
    assert "was stopped" not in text_in(house.auditor.get(SYSTEM), "check")
    assert find_last_check().faults == []


@pytest.mark.reads_back("mail:system-key-asked", "mail:system-key-made", "export:system.download")
def test_a_download_opens_with_the_auditors_key_which_the_server_never_keeps(house, tmp_path_factory):
    box = Mailbox()
    assert "must create the recovery key" in refusal(house.secretary.post(f"{SYSTEM}/download"))
    press(house.secretary, "key/request")
    box.one("system-key-asked", to=house.users["auditor"].email).says("Petra Lund", "create the recovery key")
    key = make_key(house.auditor)
    for role in ("chair", "admin"):
        box.one("system-key-made", to=house.users[role].email).says("Otto Reiss", "a new recovery key")

    press(house.secretary, "download")
    work()
    assert plain_copies() == []
    folder = tmp_path_factory.mktemp("laptop")
    with house.secretary.post(f"{SYSTEM}/download/file") as answer:
        (folder / "download").write_bytes(answer.data)
    decrypt_backup(folder / "download", folder / "plain.zip", key)
    with zipfile.ZipFile(folder / "plain.zip") as archive:
        everything = b"".join(archive.read(name) for name in archive.namelist())
    assert (public_half(key).encode() in everything, key.encode() in everything) == (True, False)

    (logged,) = read_payloads(("backup.downloaded",))
    assert (logged["name"], logged["with"]["after"]["sha256"]) == ("Petra Lund", sha256(answer.data).hexdigest())
    # It is no backup on the server, so it must not hide that those have stopped.
    assert "backup.made" not in db.session.scalars(select(AuditEntry.action)).all()


@pytest.mark.reads_back("export:system.key_file")
def test_the_key_counts_only_once_it_was_saved_and_pasted_back(house):
    key = shown_key(house.chair)
    for typed, reason in (
        (make_recovery_key(), "does not match the one on this page"),
        ("age1abc", "not a recovery key"),
    ):
        answer = house.chair.post(f"{SYSTEM}/key", data={"shown": key, "typed": typed})
        assert (reason in refusal(answer), key in answer.text, find_recovery_key()) == (True, True, None)
    saved = house.chair.post(f"{SYSTEM}/key/file", data={"shown": key}).text
    assert house.chair.post(f"{SYSTEM}/key", data={"shown": key, "typed": saved}).status_code == 303
    assert find_recovery_key().public == public_half(key)


def test_the_secretariat_cannot_put_in_a_key_of_its_own(house):
    own = dict.fromkeys(("shown", "typed"), make_recovery_key())
    for browser in (house.admin, house.secretary):
        assert browser.post(f"{SYSTEM}/key", data=own).status_code == 403

    factories.appointment(house.users["admin"], Capacity.OFFICE, Role.AUDITOR)
    as_auditor = house.admin.application.test_client().as_user(house.users["admin"], "office")
    assert "also work in the secretariat" in refusal(as_auditor.post(f"{SYSTEM}/key", data=own))

    with clock.frozen_at(D + timedelta(days=60)):
        db.session.execute(update(Appointment).where(Appointment.role == Role.CHAIR).values(ended_at=clock.now()))
        straw_man = signed_in(factories.officer(Role.AUDITOR, "Sam Straw"))
        assert "appointed only recently" in refusal(straw_man.post(f"{SYSTEM}/key", data=own))
    assert find_recovery_key() is None


def test_no_download_for_a_key_whose_maker_has_joined_the_secretariat(house):
    make_key(house.auditor)
    factories.appointment(house.users["auditor"], Capacity.STAFF, Role.SECRETARIAT)
    db.session.commit()
    assert "A new key is needed" in refusal(house.secretary.post(f"{SYSTEM}/download"))
    assert leads_to(house.secretary.get(SYSTEM), f"{SYSTEM}/key/request")


def test_no_download_while_ballots_are_sealed_even_if_it_was_asked_for_before(house, monkeypatch):
    secrecy.quick(monkeypatch)
    make_key(house.auditor)
    press(house.secretary, "download")
    secrecy.opened(system.story_of(house))
    db.session.commit()
    assert has(house.secretary.get(SYSTEM), "no-download")
    for button in ("download", "download/file"):
        assert "sealed ballots" in refusal(house.secretary.post(f"{SYSTEM}/{button}"))

    # As if the vote had opened between the worker's look and its copy.
    monkeypatch.setattr("govern.cli.system_tasks.get_key_for_download", find_recovery_key)
    work()
    assert "sealed ballots" in db.session.scalars(select(SystemTask.fault)).one()
    assert list(get_download_folder().iterdir()) + plain_copies() == []


@pytest.mark.parametrize("cause", ["a new key", "an erasure", "a day"])
def test_a_prepared_download_goes_after(house, cause):
    make_key(house.auditor)
    press(house.secretary, "download")
    work()
    assert leads_to(house.secretary.get(SYSTEM), f"{SYSTEM}/download/file")
    if cause == "a new key":
        make_key(house.auditor)
    if cause == "an erasure":
        content_erased.send()
        db.session.commit()
    with clock.frozen_at(D + timedelta(hours=25 if cause == "a day" else 1)):
        assert "no longer available" in refusal(house.secretary.post(f"{SYSTEM}/download/file"))
        work()
    assert list(get_download_folder().iterdir()) == []
