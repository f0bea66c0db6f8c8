"""The pages of secret votes: from naming the holders to the result, and what no page ever shows."""

import json
import re
from dataclasses import replace

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.services.audit.actions import seal
from govern.services.audit.rules.merkle import includes, leaf_hash
from govern.voting.bylaws.rules.terms import SecondCall
from govern.voting.secret_ballots.queries.boxes import find_box
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.queries.calls import find_call_after
from govern.voting.votes.queries.votes import get_vote
from tests.support import contests as contests_material
from tests.support import factories
from tests.support import secrecy as secret
from tests.support import votes as story
from tests.support.competition import ticked_for
from tests.support.edits import post_seen
from tests.support.pages import has, leads_to, notices
from tests.support.secrecy import PASSPHRASE, SECRET
from tests.support.votes import certify

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]
TOKEN = re.compile(r'name="csrf_token" value="[^"]*"')


@pytest.fixture
def house(lite_app, at_d, monkeypatch):
    secret.quick(monkeypatch)
    return story.found(board=True)


@pytest.fixture
def staff(lite_app, house):
    return lite_app.test_client().as_user(house.staff_user.id, "staff")


@pytest.fixture
def doors(house):
    """Who each delegate is; kept apart from rows that a request detaches."""
    return {code: (user.id, f"member:{house.members[code].id}") for code, user in house.delegates.items()}


def member(app, doors, code):
    return app.test_client().as_user(*doors[code])


def at(status, answer):
    assert answer.status_code == status, answer.text
    return answer


@pytest.mark.slow
def test_secret_motion_from_the_key_to_the_result_through_the_pages(lite_app, house, doors, staff):
    vote_id, staff_id = secret.prepared(house).id, house.staff_user.id
    here = f"/votes/{vote_id}"
    assert "Choose the key holders" in staff.get(here).text
    refused = at(422, staff.post(f"{here}/check", data={"closes_on": "2026-12-04"}))
    assert "Choose the key holders first" in refused.text
    named = dict.fromkeys(("second", "third", "fourth", "fifth"), "") | {"first": str(staff_id), "needed": "1"}
    assert at(422, post_seen(staff, f"{here}/key-holders", named | {"needed": "3"})).text.count("a number from 1 to 1")
    at(303, post_seen(staff, f"{here}/key-holders", named))
    assert "Set your passphrase" in staff.get("/").text
    weak = {"passphrase": "short", "again": "short"}
    answer = at(422, staff.post(f"{here}/passphrase", data=weak))
    assert "at least 14 characters" in answer.text
    assert 'value="short"' not in answer.text
    at(303, staff.post(f"{here}/passphrase", data={"passphrase": PASSPHRASE, "again": PASSPHRASE}))
    at(303, staff.post(f"{here}/open", data=ticked_for(here) | {"closes_on": "2026-12-04"}))
    voter = member(lite_app, doors, "M01")
    assert "Secret: nobody can see how you vote" in voter.get(here).text
    at(422, voter.post(f"{here}/sealed-ballots", data={}))
    at(409, voter.post(f"{here}/ballots", data={"choice": "yes"}))
    at(303, voter.post(f"{here}/sealed-ballots", data={"choice": "no"}))
    after_no = TOKEN.sub("", voter.get(here).text)
    at(303, voter.post(f"{here}/sealed-ballots", data={"choice": "yes"}))
    assert notices(after_no, "ok", "ballot")
    assert "checked" not in after_no
    assert TOKEN.sub("", voter.get(here).text) == after_no
    at(303, member(lite_app, doors, "M02").post(f"{here}/sealed-ballots", data={"choice": "yes"}))
    with clock.frozen_at(get_vote(vote_id).closes_at):
        assert "not been opened" in voter.get(here).text
        assert "Open the ballots" in staff.get("/").text
        at(403, voter.get(f"{here}/ceremony"))
        assert "Only 2 ballots were cast" in staff.get(f"{here}/ceremony").text
        assert "not the passphrase" in at(422, staff.post(f"{here}/ceremony", data={"passphrase": "wrong"})).text
        at(303, staff.post(f"{here}/ceremony", data={"passphrase": PASSPHRASE}))
        assert notices(staff.get(f"{here}/ceremony"), "ok")
        page = voter.get(here).text
        assert "2 of 2" in page or "2 for" in page.lower() or "100" in page
        assert "govern count" in voter.get(f"{here}/count").text
        assert "Votes by" not in page
        roll = voter.get(f"{here}/roll").text
        assert roll.count("Voted") >= 2
        assert "For</" not in roll
        assert voter.get(f"{here}/commitments").text.count("<li><code") == 2
        at(303, certify(staff, here))


def test_a_lost_passphrase_and_a_number_that_is_too_long_say_what_to_do(lite_app, house, doors, staff):
    house.members["M20"].needs_mandate = True
    vote = secret.opened(house, terms=replace(SECRET, mandate_number=True))
    here, closes_at = f"/votes/{vote.id}", vote.closes_at
    voter = member(lite_app, doors, "M20")
    refused = voter.post(f"{here}/sealed-ballots", data={"choice": "yes", "mandate": "2026/118 " * 40})
    assert "Field cannot be longer than" in at(422, refused).text
    with clock.frozen_at(closes_at):
        assert has(staff.get(here), "passphrases-lost")
        at(303, staff.post(f"{here}/withdraw", data={"reason": "The passphrase is lost."}))
        assert leads_to(staff.get(here), here.replace("/votes/", "/votes/new?follows="))
        assert has(staff.get(f"{here}/ceremony"), "withdrawn")


@pytest.mark.reads_back("export:secret_ballots.receipt_file")
def test_a_receipt_proves_inclusion_and_nothing_else(lite_app, house, doors, staff):
    vote = secret.opened(house)
    commitment = secret.cast(house, vote, "M01", "yes")
    here = f"/votes/{vote.id}"
    voter = member(lite_app, doors, "M01")
    assert has(voter.get(f"{here}/receipt"), "no-proof")
    seal()
    db.session.merge(house.delegates["M01"]).name = "Another name"
    db.session.commit()
    assert "Receipt with proof" in voter.get(f"{here}/receipt").text
    told = json.loads(voter.get(f"{here}/receipt-file").data)
    assert told["commitment"] == commitment
    payload = told["entry"]["payload"]
    assert commitment in payload
    assert "yes" not in payload
    head = told["head"]
    path = [bytes.fromhex(step) for step in told["entry"]["path"]]
    leaf = leaf_hash(payload.encode())
    assert includes(bytes.fromhex(head["root"]), leaf, told["entry"]["position"], head["size"], path)
    other = member(lite_app, doors, "M02")
    assert has(other.get(f"{here}/receipt"), "no-receipt")
    at(404, other.get(f"{here}/receipt-file"))


def test_an_election_is_marked_looked_back_at_and_sealed(lite_app, house, doors, staff):
    vote = contests_material.prepare(house, contests_material.board_election(house), terms=SECRET)
    story.open_now(house, secret.locked_up(house, vote))
    known = contests_material.numbers(vote)
    vote_id, here = vote.id, f"/votes/{vote.id}"
    voter = member(lite_app, doors, "M13")
    assert "Secret: nobody can see how you vote" in voter.get(here).text
    marks = {"mark": [str(known["Elena Marsh"])]}
    assert "Elena Marsh" in voter.post(f"{here}/marks/check", data=marks).text
    at(303, voter.post(f"{here}/marks", data=marks))
    page = voter.get(here).text
    assert notices(page, "ok", "ballot")
    assert "checked" not in page
    vote = get_vote(vote_id)
    holder = db.session.merge(house.staff_user)
    with clock.frozen_at(vote.closes_at):
        secret.give(vote, factories.actor_of(holder, Capacity.STAFF, Role.SECRETARIAT))
        page = voter.get(here).text
        assert "Secret ballots" in page
        assert not has(page, "ballots")
        assert find_box(vote_id).invalid == 0


def test_whoever_prepares_is_told_that_a_second_secret_vote_needs_its_key_holders(lite_app, house, doors, staff):
    half = story.simple(quorum=[{"count": "heads", "share": "1/2"}])
    vote = secret.opened(house, half, terms=replace(SECRET, second_call=SecondCall(after_days=7)))
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        assert declare(house.staff, vote).outcome == "no_quorum"
        further = f"/votes/{find_call_after(vote.id).vote_id}"
        db.session.commit()
        told = [
            "The key holders must be ready by then" in who.get(further).text
            for who in (staff, member(lite_app, doors, "M13"))
        ]
    assert told == [True, False]
