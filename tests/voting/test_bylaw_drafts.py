"""A version of a by-law that a motion carries: in force once adopted, dropped with it, out with an annulment."""

from datetime import date, timedelta
from fractions import Fraction

import pytest

from govern.counting.rule import Quorum
from govern.extensions import db
from govern.kernel import clock
from govern.voting.bylaws.actions.versions import ProfileDraft
from govern.voting.bylaws.queries.profiles import find_profile_in_force, list_adopted_by
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.calls import open_due_calls
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.proposals import draft_with_motion
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.calls import list_waiting_calls
from govern.voting.votes.queries.votes import get_vote
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.motions import fields_of
from tests.support.votes import NO, STATUTES, YES

pytestmark = pytest.mark.usefixtures("app", "at_d")


@pytest.fixture
def house(app, at_d):
    return story.found(board=True)


def three_quarters(house):
    return ProfileDraft(
        code="statutes",
        name="Statutes",
        body=house.assembly,
        rule=story.simple("3/4", "at_least"),
        counting="heads",
        opening_days=14,
        review_days=0,
        source="",
        in_force_from=date(2020, 1, 1),
    )


def amend(house):
    """(the drafted version, the prepared vote on it)"""
    version = draft_with_motion(house.staff, three_quarters(house), clock.now().date())
    return version, db.session.scalars(db.select(Vote)).one()


def declared(house, vote):
    with story.after_closing(vote):
        return declare(house.staff, vote)


@pytest.mark.parametrize("hour", [15, 24])
def test_it_comes_into_force_when_the_vote_closes_and_never_backwards(house, hour):
    current = story.adopt(house, story.simple("2/3", "at_least"), code="statutes")
    version, vote = amend(house)
    assert find_profile_in_force("statutes", clock.today(ZONE)).id == current.id
    closes_at = clock.now().replace(hour=0) + timedelta(days=14, hours=hour)
    open_vote(house.staff, vote, closes_at=closes_at)
    story.cast_all(house, vote, YES)
    decision = declared(house, vote)
    closed = clock.local_day(vote.closes_at, ZONE)
    assert (version.status, version.in_force_from) == (ProfileStatus.ADOPTED, closed)
    assert find_profile_in_force("statutes", closed).id == version.id
    assert list_adopted_by(decision.number) == [version]


def test_it_is_dropped_with_a_rejected_motion(app, house):
    current = story.adopt(house, story.simple(), code="statutes")
    version, vote = amend(house)
    story.cast_all(house, story.open_now(house, vote), NO)
    declared(house, vote)
    assert version.status is ProfileStatus.DROPPED
    assert find_profile_in_force("statutes", date(2100, 1, 1)).id == current.id
    next_one = app.test_client().as_user(house.staff_user, "staff").get("/votes/rules/new?code=statutes")
    assert fields_of(next_one)["criteria-0-threshold"] == "1/2", "what was rejected is no by-law to begin with"


def test_it_waits_for_the_second_call_of_a_motion_without_quorum(house):
    second_call = SecondCall(after_days=14, opening_days=12, quorum=(Quorum(share=Fraction(1, 3)),))
    story.adopt(house, STATUTES, code="statutes", terms=Terms(second_call=second_call))
    version, vote = amend(house)
    story.open_now(house, vote)
    assert declared(house, vote).outcome == "no_quorum"
    assert version.status is ProfileStatus.DRAFT
    (call,) = list_waiting_calls()
    with clock.frozen_at(call.opens_at):
        open_due_calls()
        further = get_vote(call.vote_id)
        story.cast_all(house, further, YES)
    assert declared(house, further).outcome == "adopted"
    assert version.status is ProfileStatus.ADOPTED


def test_it_goes_out_of_force_when_the_decision_is_annulled(house):
    current = story.adopt(house, story.simple(), code="statutes", terms=Terms(annulling="secretariat"))
    version, vote = amend(house)
    story.cast_all(house, story.open_now(house, vote), YES)
    decision = declared(house, vote)
    with story.after_closing(vote):
        effects = annul_decision(house.staff, decision, reason="The text was not sent.").effects
    assert "is no longer in force" in effects
    assert (version.status, find_profile_in_force("statutes", date(2100, 1, 1)).id) == (
        ProfileStatus.DROPPED,
        current.id,
    )
