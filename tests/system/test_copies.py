"""A backup counts once it has left the server."""

from datetime import timedelta

import pytest
from sqlalchemy import update

from govern import config
from govern.cli.copies import record_backup
from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import User
from govern.people.installation.queries import list_watched_signs
from govern.services.audit.queries.payloads import read_payloads
from tests.conftest import D
from tests.support import system
from tests.support.pages import text_in, to_do
from tests.support.system import SYSTEM, make_key, signed_in

pytestmark = pytest.mark.slow
COPY = f"{SYSTEM}#download"
KEY = f"{SYSTEM}/key"


@pytest.fixture
def house(app, at_d):
    house = system.found()
    log("backup.made")
    return house


def log(action):
    record_backup(action, "0" * 64, {})
    db.session.commit()


def asked_of(browser):
    return {COPY, KEY} & set(to_do(browser.get("/")))


def is_in_order(house):
    return "OK" in text_in(house.admin.get(SYSTEM), "backups")


def test_the_key_and_a_download_each_month_are_asked_for(house):
    assert (asked_of(house.admin), asked_of(house.auditor), asked_of(house.secretary)) == ({COPY}, {KEY}, set())
    assert not is_in_order(house)
    assert "copy" not in {sign.about for sign in list_watched_signs(config.current())}

    make_key(house.auditor)
    assert (asked_of(house.admin), asked_of(house.chair)) == ({COPY}, set())
    log("backup.downloaded")
    assert is_in_order(house)
    with clock.frozen_at(D + timedelta(days=31)):
        assert asked_of(signed_in(house.users["admin"])) == set()
    with clock.frozen_at(D + timedelta(days=31, minutes=1)):
        assert asked_of(signed_in(house.users["admin"])) == {COPY}


def test_a_new_key_needs_a_new_download_and_a_keeper_who_leaves_a_new_key(house):
    make_key(house.auditor)
    log("backup.downloaded")
    make_key(house.auditor)
    assert asked_of(house.admin) == {COPY}

    db.session.execute(update(User).where(User.id == house.users["auditor"].id).values(active=False))
    db.session.commit()
    with clock.frozen_at(D + timedelta(days=14)):
        assert asked_of(signed_in(house.users["chair"])) == {KEY}


def test_the_administrators_word_holds_until_it_is_taken_back_or_a_backup_is_restored(house):
    house.admin.post(f"{SYSTEM}/other-way")
    house.admin.post(f"{SYSTEM}/other-way")
    (logged,) = read_payloads(("backup.other_way_stated",))
    assert logged["name"] == "Ada Keller"
    assert (asked_of(house.admin), asked_of(house.auditor)) == (set(), set())
    assert is_in_order(house)

    house.admin.post(f"{SYSTEM}/other-way/end")
    assert asked_of(house.admin) == {COPY}

    house.admin.post(f"{SYSTEM}/other-way")
    assert is_in_order(house)
    log("backup.restored")
    assert not is_in_order(house)
