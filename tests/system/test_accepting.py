"""Two people accept a named finding about a row. A further change is a new one, and a broken log is never accepted."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import text

from govern import database
from govern.cli.archives import find_verdict
from govern.cli.checking import run_checks
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.installation.queries import list_alarms
from govern.people.members.models import Member
from govern.system.queries.findings import find_last_check
from govern.voting.votes.rules.lifecycle import Choice
from tests.conftest import D
from tests.support import factories, system
from tests.support import votes as story
from tests.support.commands import damage, run
from tests.support.mailbox import Mailbox
from tests.support.pages import has, refusal, text_in
from tests.support.system import SYSTEM, faults, work

pytestmark = pytest.mark.slow
REASON = "The old server ran during the upgrade."
RENAMED = "UPDATE member SET name = 'Other' WHERE code = 'M01'"


@pytest.fixture
def house(app, at_d):
    return system.found()


def past_govern(statement):
    db.session.rollback()
    with database.short_write() as connection:
        assert connection.execute(text(statement)).rowcount


def check(house):
    house.admin.post(f"{SYSTEM}/check")
    work()
    return find_last_check()


def propose(house, ids=None):
    ids = ids or list(check(house).acceptable)
    return house.admin.post(f"{SYSTEM}/findings", data={"findings": ids, "reason": REASON})


def answer(browser, how="acceptance", key=None):
    key = key or proposal_key(browser)
    return browser.post(f"{SYSTEM}/findings/{how}", data={"proposal": key})


def proposal_key(browser):
    return re.search(r'name="proposal" value="(\w+)"', browser.get(SYSTEM).text).group(1)


def accept_all(house):
    assert propose(house).status_code == 303
    assert answer(house.auditor).status_code == 303
    work()


@pytest.mark.reads_back("mail:system-findings-answered")
def test_it_takes_both_and_stays_visible(house):
    box = Mailbox()
    past_govern(RENAMED)
    (fault,) = check(house).faults
    assert fault in text_in(house.auditor.get(SYSTEM), "check")
    assert fault not in house.chair.get(SYSTEM).text
    assert propose(house).status_code == 303
    assert faults() == [fault]
    box.one("second-person-asked", to=house.users["chair"].email).says("Ada Keller", fault, REASON)

    assert answer(house.chair).status_code == 303
    box.one("system-findings-answered", to=house.users["auditor"].email).says("Clara Stein", "has accepted", fault)
    work()
    assert (find_last_check().faults, list_alarms()) == ([], [])
    shown = text_in(house.auditor.get(SYSTEM), "accepted")
    (note,) = [note for finding in run_checks() for note in finding.notes]
    for words in (fault, REASON, "Ada Keller", "Clara Stein"):
        assert (words in shown, words in note) == (True, True)


def test_an_acceptance_is_noted_with_the_clusters_day(house):
    past_govern(RENAMED)
    with clock.frozen_at(D + timedelta(hours=17)):  # 20:00 in Chicago, and the next day in UTC
        accept_all(house)
        (note,) = [note for finding in run_checks() for note in finding.notes]
    assert "Accepted on 2026-11-20" in note


@pytest.mark.parametrize(
    "harm",
    [
        "INSERT INTO holiday (month, day, name) VALUES (6, 10, 'Added')",
        "DELETE FROM appointment WHERE role = 'delegate'",
    ],
)
def test_added_and_removed_rows_are_accepted_too(house, harm):
    past_govern(harm)
    accept_all(house)
    assert faults() == []


def test_govern_may_change_an_accepted_row_and_nobody_else(house):
    past_govern(RENAMED)
    accept_all(house)
    db.session.scalars(db.select(Member).filter_by(code="M01")).one().name = "Renamed in Govern"
    db.session.commit()
    assert faults() == []
    past_govern(RENAMED)  # even back to what was once accepted
    assert len(faults()) == 1


def test_a_further_change_to_an_accepted_ballot_is_a_new_finding(house):
    cluster = system.story_of(house)
    vote = story.open_now(cluster, story.prepare(cluster, story.adopt(cluster, story.simple())))
    story.cast_all(cluster, vote, None, M01=Choice.YES)
    db.session.commit()
    past_govern("UPDATE ballot SET choice = 'no'")
    accepted = faults()
    accept_all(house)
    assert (len(accepted), faults()) == (1, [])
    past_govern("UPDATE ballot SET choice = 'abstain'")
    assert faults() == accepted


def test_what_changes_after_the_proposal_is_not_accepted_with_it(house):
    past_govern(RENAMED)
    propose(house)
    past_govern("UPDATE member SET name = 'Yet another' WHERE code = 'M01'")
    assert "have changed since" in refusal(answer(house.auditor))
    assert len(faults()) == 1


def test_nobody_agrees_with_themselves_or_with_a_proposal_they_have_not_seen(house):
    past_govern(RENAMED)
    propose(house)
    seen = proposal_key(house.auditor)
    factories.appointment(house.users["admin"], Capacity.OFFICE, Role.AUDITOR)
    as_auditor = house.admin.application.test_client().as_user(house.users["admin"], "office")
    assert "outside the secretariat" in refusal(answer(as_auditor))

    house.admin.as_user(house.users["admin"], "staff")
    assert propose(house).status_code == 303
    assert "dealt with or replaced" in refusal(answer(house.auditor, key=seen))
    assert answer(house.auditor, "refusal").status_code == 303
    assert (has(house.auditor.get(SYSTEM), "proposal"), len(faults())) == (False, 1)


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_with_a_broken_log_nothing_is_accepted(house):
    past_govern(RENAMED)
    ids = list(check(house).acceptable)
    propose(house)
    db.session.rollback()
    damage(db.engine.url.database, "UPDATE audit_entry SET actor_name = 'Nobody' WHERE id = 1")
    result = check(house)
    assert (len(result.faults), result.acceptable) == (2, {})
    assert propose(house, ids).status_code == 422
    assert answer(house.auditor).status_code == 422


@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_backups_pass_again_and_the_last_clean_one_is_kept(house, tmp_path, tmp_path_factory):
    folder = tmp_path_factory.mktemp("backups")

    def back_up(day, status=0):
        db.session.rollback()
        with clock.frozen_at(D + timedelta(days=day)):
            settings = {"GOVERN_MODE": "test", "GOVERN_SECRET_KEY": "t" * 40, "GOVERN_DATABASE_URL": str(db.engine.url)}
            return run(tmp_path, "backup", "--keep", 1, folder, status=status, **settings)

    back_up(0)
    past_govern(RENAMED)
    back_up(1, status=1)
    with clock.frozen_at(D + timedelta(days=2)):
        accept_all(house)
    back_up(3)
    assert "from before an accepted error" in back_up(4)
    assert [(find_verdict(file).flaws, find_verdict(file).accepted) for file in sorted(folder.iterdir())] == [
        ([], 0),
        ([], 1),
    ]
    assert list_alarms() == []


def test_lost_search_texts_need_no_acceptance(house):
    cluster = system.story_of(house)
    story.prepare(cluster, story.adopt(cluster, story.simple()))
    db.session.commit()
    past_govern("DELETE FROM search_document")
    assert len(faults()) == 1
    assert check(house).faults == []
