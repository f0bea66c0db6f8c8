"""What a rule asks of a vote that is held online."""

import pytest

from govern.extensions import db
from govern.kernel.errors import InputError
from govern.overview.mails import tell_results
from govern.overview.rules.verification.bundle import verify
from govern.voting.bylaws.actions.versions import adopt_ordinary
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.actions.calls import open_call
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.room import open_in_room
from govern.voting.votes.queries.calls import find_call
from govern.voting.votes.queries.votes import get_vote, get_vote_detail
from govern.voting.votes.rules.room import InMeeting, Room
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.mailbox import Mailbox
from tests.support.motions import fields_of
from tests.support.moving_in import faults_of_check
from tests.support.pages import text_in
from tests.support.statutes import answer_statutes
from tests.support.votes import ABSTAIN, NO, YES, cast_ballot

pytestmark = pytest.mark.ci

MEMBERS = ("M01", "M02", "M03", "M04", "M05", "M06")
HALF = story.simple(quorum=[{"share": "1/2"}])
AGAIN = SecondCall(after_days=0)


@pytest.fixture
def house(app, at_d):
    return story.found(members=MEMBERS, weights=False)


def hold(house, outside, ballots, rule=HALF, **terms):
    """Five may vote, and the sixth is recused. ``ballots``: a letter for each who does."""
    profile = story.adopt(house, rule, terms=Terms(outside_meeting=outside, **terms))
    vote = story.open_now(house, story.prepare(house, profile), recusals={"M06": "Supplier"})
    for code, letter in zip(MEMBERS, ballots, strict=False):
        cast_ballot(house.delegate(code), vote, {"y": YES, "n": NO, "a": ABSTAIN}[letter])
    with story.after_closing(vote):
        return declare(house.staff, vote)


@pytest.mark.parametrize(
    ("outside", "rule", "ballots", "outcome"),
    [
        ("same", HALF, "yyn", "adopted"),
        ("majority_of_all", HALF, "yyn", "rejected"),
        ("majority_of_all", HALF, "yyy", "adopted"),
        ("majority_of_all", story.STATUTES, "yyynn", "rejected"),
        ("majority_of_all", story.simple(silence="consent"), "y", "rejected"),
        ("all_vote", HALF, "yyyy", "no_quorum"),
        ("all_vote", HALF, "yynaa", "adopted"),
        ("all_vote", story.simple(silence="abstention"), "yyyy", "no_quorum"),
        ("all_agree", HALF, "yyyyy", "adopted"),
        ("all_agree", HALF, "yyyya", "rejected"),
        ("all_agree", story.simple(silence="consent"), "yyyy", "no_quorum"),
    ],
)
def test_the_count(house, outside, rule, ballots, outcome):
    assert hold(house, outside, ballots, rule).outcome == outcome


def test_pages_email_and_recount_agree(app, house):
    hold(house, "all_agree", "yyynn")
    clerk = app.test_client().as_user(house.staff_user, "staff")
    db.session.commit()
    seal_all()
    tell_results()
    why = "Outside a meeting, everybody eligible to vote must vote in favour."
    Mailbox().take("results")[0].says("Rejected", why)
    assert text_in(clerk.get("/votes/1"), "footing-1") == text_in(clerk.get("/votes/1/certificate"), "footing") == why
    report = verify(clerk.get("/decisions/2026-001/bundle.zip").data)
    assert (report.faults, faults_of_check()) == ([], [])
    assert "Decision 2026-001 recounted: rejected." in report.checked


@pytest.mark.parametrize("outside", ["majority_of_all", "all_vote", "all_agree"])
def test_a_second_call_needs_as_much(house, outside):
    hold(house, outside, "y", second_call=AGAIN)
    with story.after_closing(get_vote(1)):
        open_call(2)
    assert (find_call(2).call, get_vote(2).rule) == (2, get_vote(1).rule)


@pytest.mark.parametrize(("outside", "is_first"), [("same", False), ("all_agree", True), ("advice", True)])
def test_a_meeting_keeps_its_own_rule_and_its_first_call(house, outside, is_first):
    hold(house, outside, "y", second_call=AGAIN)
    with story.after_closing(get_vote(1)):
        open_in_room(house.staff, get_vote(2), InMeeting(Room.PHONES), called_at=None)
    held = get_vote_detail(2)
    assert (held.vote.rule == held.profile.rule, find_call(2) is None) == (is_first, is_first)
    assert held.vote.terms == held.profile.terms


@pytest.mark.parametrize(
    "terms", [Terms(purpose="election", outside_meeting="all_vote"), Terms(least_days=3, outside_meeting="advice")]
)
def test_a_rule_that_could_not_work_is_refused(house, terms):
    with pytest.raises(InputError, match="meeting"):
        story.adopt(house, HALF, terms=terms)


def test_setting_up_asks_once_and_new_rules_follow_the_answer(app, house):
    adopt_ordinary(house.staff, house.assembly)
    clerk = app.test_client().as_user(house.staff_user, "staff")
    db.session.commit()
    answer_statutes(clerk, outside="all_agree")
    for like, proposed in (("budget", "all_agree"), ("election", "advice")):
        assert fields_of(clerk.get(f"/votes/rules/new?like={like}"))["outside_meeting"] == proposed
