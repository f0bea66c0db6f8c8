"""The election of the demo, from its result to a bundle that anybody can recompute."""

import json

import pytest

from govern.counting.command import run
from govern.extensions import db
from govern.kernel.canonical import canonical_bytes, sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.texts import in_fours
from govern.kernel.zips import pack, unpack
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.services.audit.actions import seal
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.queries.counting import tally_of
from govern.voting.elections.queries.seats import plan_seats
from govern.voting.secret_ballots.queries.receipts import list_receipts
from govern.voting.votes.queries.checks import CHECKS
from govern.voting.votes.queries.decisions import list_decisions
from govern.voting.votes.queries.votes import find_certificate, get_vote

pytestmark = pytest.mark.ci


@pytest.fixture
def election(demo_app):
    return next(row.Decision for row in list_decisions() if row.Decision.title == "Two board seats of college II")


def exported(decision):
    while seal():
        db.session.commit()
    db.session.commit()
    return build_bundle([decision], in_folders=False)


def refusal(data):
    try:
        return verify(data).faults
    except InputError as error:
        return error.faults


def test_comes_out_as_the_story_says(election):
    vote = get_vote(election.vote_id)
    tally = tally_of(vote)
    assert tally.result.count.figures["totals"] == {"Elena Marsh": "5", "Jonas Feld": "4", "Ruta Vale": "2"}
    assert tally.result.count.winners == ("Elena Marsh", "Jonas Feld")
    assert (tally.turnout.heads, tally.turnout.heads_entitled) == (6, 7)
    assert election.outcome == "elected"
    places = plan_seats(election, get_contest(vote.id), vote.record_date)
    assert [place.sits_already for place in places] == [True, True]
    assert [fault for check in CHECKS for fault in check().faults] == []


def test_the_bundle_is_recomputed_and_counted_by_the_command(election, tmp_path):
    data = exported(election)
    report = verify(data)
    assert report.faults == []
    assert any("the lot follows" in line for line in report.checked)
    path = tmp_path / "vote.json"
    path.write_bytes(unpack(data)["vote.json"])
    status, out, _told = run(str(path), "approval", as_json=True)
    assert status == 0
    assert json.loads(out) == json.loads(election.result)["count"]


def test_the_certificate_says_who_was_elected_and_how(election):
    document = json.loads(find_certificate(election.id).document)
    contest = document["contest"]
    assert contest["winners"] == ["Elena Marsh", "Jonas Feld"]
    assert (contest["method"], contest["seats"], contest["vacant"]) == ("approval", 2, {})
    assert contest["figures"]["totals"]["Ruta Vale"] == "2"
    assert set(contest["lot"]["tie_order"]) == {"Elena Marsh", "Jonas Feld", "Ruta Vale"}
    assert document["steps"] == json.loads(election.result)["count"]["steps"]
    assert "2 seats are reserved for college II. Without candidates they stay vacant." in document["sentences"]
    assert not any("yes" in sentence for sentence in document["sentences"])


def test_the_dossier_says_who_voted_and_lists_sealed_ballots_apart(election, demo_app):
    commitments = [receipt[2] for receipt in list_receipts(get_vote(election.vote_id))]
    number = election.number
    client = demo_app.test_client().as_user("petra.lund@example.org", "staff")
    page = client.get(f"/decisions/{number}").text
    assert page.count("Voted") == len(commitments) == 6
    assert not any(each in page or in_fours(each) in page for each in commitments)
    paper = client.get(f"/decisions/{number}/dossier").text
    places = [paper.index(in_fours(each)) for each in sorted(commitments)]
    assert places == sorted(places)
    assert places[0] > paper.rindex("Did not vote")


@pytest.mark.parametrize(
    ("name", "change"),
    [
        ("vote.json", lambda d: d["ballots"][0].update(count=d["ballots"][0]["count"] + 1)),
        ("vote.json", lambda d: d["tie_order"].reverse()),
        ("vote.json", lambda d: d.update(seats=3)),
        ("sealed.json", lambda d: d["contents"].pop()),
        ("sealed.json", lambda d: d["receipts"].pop()),
        ("sealed.json", lambda d: d.update(invalid=1)),
        ("contest.json", lambda d: d.update(public_input="1 2 3")),
        ("contest.json", lambda d: d["tie_order"].reverse()),
        ("contest.json", lambda d: d.pop("blocks")),
        ("options.json", lambda d: d["options"][0].update(label="Somebody else")),
        ("decision.json", lambda d: d["result"]["count"]["winners"].reverse()),
        ("certificate.json", lambda d: d.update(document=d["document"].replace("Elena Marsh", "Jonas Feld"))),
    ],
)
def test_whoever_changes_a_file_and_its_hash_is_still_found_out(election, name, change):
    files = dict(unpack(exported(election)))
    content = json.loads(files[name])
    change(content)
    files[name] = canonical_bytes(content)
    manifest = json.loads(files["manifest.json"])
    manifest["files"][name] = sha256_hex(files[name])
    files["manifest.json"] = canonical_bytes(manifest)
    told = refusal(pack(files))
    assert [fault for fault in told if "signature.json" not in fault], told
