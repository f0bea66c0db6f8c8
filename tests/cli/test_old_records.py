"""What commit 15ee3b4 stored stays provable: its database is checked, its bundle verified, its backup restored.

The sample is the demo's cluster with 42 decisions of every kind: motions that were adopted, rejected, tied or without
quorum, votes between options by every method, secret ones, one by proxy, one certified by an officer, one annulled, and
some whose result a later count corrects. Its keys were made for it alone.
"""

from datetime import UTC, date, datetime
from functools import partial
from html import unescape
from pathlib import Path

import pytest
from sqlalchemy import select, update

from govern import database
from govern.cli.checking import check, run_checks
from govern.cli.restore import restore
from govern.extensions import db
from govern.kernel.actor import Role
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.models import Appointment, User
from govern.reviews.models import ReviewPause
from govern.standards.queries.editions import in_force
from govern.voting.votes.actions.recounts import compare_counts
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.decisions import get_decision_by_number, list_decisions
from tests.conftest import running_app
from tests.support.commands import invoke
from tests.support.pages import has, leads_to, notices, to_do
from tests.support.samples import copy_upgraded

pytestmark = pytest.mark.ci

SAMPLE = Path(__file__).parents[1] / "samples" / "15ee3b4"
DECISIONS = 42
NOW = datetime(2027, 2, 1, 9, tzinfo=UTC)


@pytest.fixture(autouse=True)
def writable_again():
    """Checks leave the database refusing writes; the next test may need them."""
    yield
    database.set_mode(database.WRITE)


@pytest.fixture
def old_app(tmp_path, tmp_path_factory):
    folder = copy_upgraded("15ee3b4", tmp_path / "old", tmp_path_factory)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield app


@pytest.mark.slow
def test_every_check_holds_on_the_old_database(old_app):
    findings = run_checks()
    assert [fault for finding in findings for fault in finding.faults] == []
    recounted = next(finding for finding in findings if "recount" in finding.name)
    assert recounted.count == DECISIONS


CORRECTED = {
    "casting vote at two thirds": "rejected",
    "tied at two thirds": "rejected",
    "tied, the chair did not vote": "rejected",
    "casting vote at half of those present": "rejected",
    "irv, nobody voted": "vacant",
    "stv-scottish, nobody voted": "vacant",
    "stv-meek, nobody voted": "vacant",
    "schulze, nobody voted": "vacant",
    "ranked-pairs, nobody voted": "vacant",
    "plurality, nobody voted": "vacant",
    "approval, the second seat without a mark": "elected (Ana)",
    "score, nobody voted": "vacant",
    "schulze in a circle": "chosen (Bela)",
    "equal shares": "selected (P2; P1)",
}
"""What today's count gives where that of then was wrong, by the title of the decision."""


@pytest.mark.usefixtures("old_app")
def test_a_question_asked_then_gets_a_day_for_its_reply():
    (asked,) = db.session.query(ReviewPause).filter_by(answered_at=None)
    assert (asked.asked_at.date(), asked.due_on) == (date(2026, 11, 4), date(2026, 11, 25))


def test_a_standard_adopted_then_is_in_force_now(old_app):
    day = date(2027, 2, 1)
    held = next(each for each in in_force(day) if each.standard.code == "CARE")
    assert (held.edition.label, held.number) == ("1.0", "2026-003")
    assert "Care Standard v1.0" in staff_of(old_app).get(f"/standards/?day={day}").text


def staff_of(old_app):
    user = db.session.scalars(
        select(User).join(Appointment, Appointment.user_id == User.id).where(Appointment.role == Role.SECRETARIAT)
    ).first()
    return old_app.test_client().as_user(user.id, "staff")


@pytest.mark.slow
def test_a_note_says_what_todays_count_corrects(old_app):
    finding = next(finding for finding in run_checks() if finding.notes)
    titles = {row.Decision.number: row.Decision.title.removeprefix("Sample: ") for row in list_decisions()}
    said = {titles[note[9:17]]: note.partition("by today's count it is ")[2].rstrip(".") for note in finding.notes}
    assert said == CORRECTED


@pytest.mark.slow
def test_every_result_of_then_is_shown_and_counts_the_same(old_app):
    votes = {row.Decision.number: row.Decision.vote_id for row in list_decisions()}
    client = staff_of(old_app)
    for number, vote_id in votes.items():
        assert leads_to(client.get(f"/decisions/{number}"), f"/votes/{vote_id}/count")
        assert notices(client.get(f"/votes/{vote_id}/count"), "ok")


def noted_on(client, address):
    return unescape(client.get(address).text).count("recount gives a different result")


@pytest.mark.slow
def test_the_secretariat_sees_it_until_it_is_dealt_with(old_app):
    database.set_mode(database.WRITE)
    assert compare_counts() == DECISIONS
    assert compare_counts() == 0
    db.session.commit()
    client = staff_of(old_app)
    noted = partial(noted_on, client)
    assert str(len(CORRECTED)) in to_do(client.get("/"))["/to-do/recount"]
    assert len(to_do(client.get("/to-do/recount"))) == noted("/decisions") == len(CORRECTED)
    address = f"/recounts/{get_decision_by_number('2026-012').id}"
    assert "Rejected" in client.get(address).text
    assert client.post(address, data={"reason": ""}).status_code == 422
    confirmed = {"reason": "The board, on 3 February"}
    assert noted("/decisions/2026-012") == 1
    assert client.post(address, data=confirmed).status_code == 303
    assert len(to_do(client.get("/to-do/recount"))) == len(CORRECTED) - 1
    assert "The board, on 3 February" in client.get("/decisions/2026-012").text
    # An annulled one waits for nobody either.
    db.session.execute(update(Vote).where(Vote.id == get_decision_by_number("2026-015").vote_id), {"annulled_at": NOW})
    db.session.commit()
    assert noted("/decisions") == len(CORRECTED) - 2
    address = f"/recounts/{get_decision_by_number('2026-015').id}"
    assert (has(client.get(address), "now"), bool(notices(client.get(address), "ok"))) == (False, True)
    assert client.post(address, data=confirmed).status_code == 422
    assert sum(len(finding.notes) for finding in run_checks()) == len(CORRECTED) - 2


@pytest.mark.slow
def test_the_old_bundle_is_verified():
    report = verify((SAMPLE / "bundle.zip").read_bytes())
    assert report.faults == []
    assert len(report.notes) == len(CORRECTED)
    assert len([said for said in report.checked if "recounted" in said]) == DECISIONS


@pytest.mark.slow
def test_the_old_backup_is_restored(tmp_path, monkeypatch):
    monkeypatch.setenv("GOVERN_MODE", "test")
    monkeypatch.setenv("GOVERN_SECRET_KEY", "t" * 40)
    monkeypatch.setenv("GOVERN_INSTANCE", str(tmp_path / "new"))
    monkeypatch.delenv("GOVERN_DATABASE_URL", raising=False)
    restored = invoke(restore, [str(SAMPLE / "backup.zip")])
    assert restored.exit_code == 0, restored.output
    checked = invoke(check)
    assert checked.exit_code == 0, checked.output
