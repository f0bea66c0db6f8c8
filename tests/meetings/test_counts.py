"""A slip in a typed count becomes a dated correction, and changes no ballot or hash."""

import pytest

from govern.extensions import db
from govern.meetings.queries.seal import check_minutes
from govern.overview.queries.register_check import check_register
from govern.overview.rules.verification.bundle import verify
from govern.services.audit.signals import checks
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.votes import get_vote, get_vote_detail
from govern.voting.votes.rules.lifecycle import Choice
from tests.support.assembly import NAMES, Assembly
from tests.support.meetings import mails
from tests.support.votes import cast_ballot

pytestmark = [pytest.mark.slow, pytest.mark.postgresql_in_all]


@pytest.fixture
def hall(app, at_d):
    made = Assembly(app)
    made.vote = made.prepare(3, "Hours", "We open at eight.")
    made.call()
    made.mark(*NAMES[:7])
    return made


def hand(code):
    return f"hand{db.session.scalars(db.select(Elector.id).filter_by(code=code)).one()}"


def test_a_hand_is_corrected_in_circulated_minutes_and_every_paper_says_so(hall):
    hall.adopt_by_hands(hall.press(hall.block(3), "Put to the vote"))
    declared = get_vote_detail(hall.vote).decision.result
    hall.circulate()
    assert "Correct the count" in hall.block(3)
    assert hall.correct(3, hall.vote, **{hand("M02"): "no"}).status_code == 303
    hall.approve()
    assert "until the minutes are approved" in hall.correct(3, hall.vote, **{hand("M03"): "no"}).text
    said = "corrected on Mon 30 Nov 2026, from “7 for, 0 against, 0 abstained” to “6 for, 1 against, 0 abstained”"
    papers = ["~/minutes", "~/minutes/print", "~/minutes/extract?item=3&form=print", "/decisions"]
    papers += [f"/decisions/2026-001{page}" for page in ("", "/certificate", "/dossier")]
    papers += [f"/votes/{hall.vote}{page}" for page in ("", "/certificate", "/count")]
    assert [address for address in papers if said not in hall.read(address)] == []
    assert hall.read("~/minutes").count("7 for") == 1
    hall.work()
    report = verify(hall.get("/decisions/2026-001/bundle.zip").data)
    assert (report.faults, len(report.notes)) == ([], 1)
    with hall.at():
        assert [fault for check in checks.receivers() for fault in check().faults] == []

    decision = get_vote_detail(hall.vote).decision
    assert decision.result == declared
    decision.corrected_counts = None
    assert check_register().faults
    assert check_minutes().faults


def test_totals_are_corrected_only_within_their_outcome_and_the_email_has_the_last(hall):
    hall.count(3, "Put to the vote", 6, 1)
    refusals = {
        "would change the outcome": {"yes": 1, "no": 6},
        "add up to 7": {"yes": 7},
        "have not made any changes": {},
        "just corrected": {"yes": 5, "no": 2, "seen": "1"},
        "Description of the problem": {"yes": 5, "no": 2, "reason": " "},
        "A hand was missed": {"yes": 8, "no": -1},
    }
    for words, typed in refusals.items():
        answer = hall.correct(3, hall.vote, **typed)
        assert (answer.status_code, words in answer.text) == (422, True), words
    hall.correct(3, hall.vote, yes=5, no=2)
    hall.correct(3, hall.vote, yes=4, abstain=1)
    assert len(get_vote_detail(hall.vote).decision.count_corrections) == 2
    hall.post("~/end")
    hall.work()
    assert "4 for, 2 against, 1 abstained" in mails("results")[0].text


def test_a_ballot_from_a_phone_is_not_the_secretarys_to_correct(hall):
    hall.press(hall.block(3), "Put to the vote", "Show of hands")
    with hall.at():
        cast_ballot(hall.house["hana"], get_vote(hall.vote), Choice.NO)
    db.session.commit()
    hall.press(hall.block(3), "Continue the vote", "Mark the rest in favour", "Close and count")
    assert "have not made any changes" in hall.correct(3, hall.vote, **{hand("M01"): "yes"}).text
