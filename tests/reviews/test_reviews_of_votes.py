"""From a real vote to the departments' clocks: counted, declared, reviewed, all in one transaction."""

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.reviews.models import Review
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.reviews import reviews_of
from govern.reviews.rules.effects import EffectState
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]


def declared(house, tourism, choice):
    subjects = [
        SubjectDraft("budget_line", "L1", "Office", 100, {}),
        SubjectDraft("budget_line", "L2", "Campaign", 100, {tourism.id: 100}),
    ]
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple()), subjects=subjects))
    story.cast_all(house, vote, choice)
    with story.after_closing(vote):
        return declare(house.staff, vote)


def test_declaring_an_adopted_motion_creates_the_reviews():
    house, tourism = story.found(members=["M01", "M02"], weights=False), factories.department()
    decision = declared(house, tourism, story.YES)
    (review,) = reviews_of(decision.id)
    assert (review.subject_code, review.department_id, review.minor) == ("L2", tourism.id, 100)
    assert review.notified_at is None
    with clock.frozen_at(decision.declared_at):
        effect = states_of([decision.id])[decision.id]
        assert effect.of("L1").state is EffectState.EFFECTIVE
        assert effect.of("L2").state is EffectState.UNDER_REVIEW


def test_a_rejected_motion_starts_none():
    house, tourism = story.found(members=["M01", "M02"], weights=False), factories.department()
    decision = declared(house, tourism, story.NO)
    assert decision.outcome == "rejected"
    assert reviews_of(decision.id) == []


def test_a_declaration_that_is_undone_takes_its_clocks_along():
    house, tourism = story.found(members=["M01", "M02"], weights=False), factories.department()
    db.session.commit()
    declared(house, tourism, story.YES)
    db.session.rollback()
    assert db.session.query(Review).count() == 0
