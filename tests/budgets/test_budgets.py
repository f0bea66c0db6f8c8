"""The budget of a year: who pays what, and what may be used."""

import re
from datetime import UTC, datetime

import pytest

from govern.budgets.queries.motions import year_of
from govern.budgets.queries.plans import list_lines
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.reviews.queries.reviews import reviews_of
from govern.reviews.rules.clock import Answer, Ground
from govern.reviews.rules.effects import EffectState
from govern.services.cluster.models import Cluster
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import get_motion
from tests.support import budgets as shared
from tests.support import factories
from tests.support import votes as story
from tests.support.budgets import adopt, line
from tests.support.pages import is_empty
from tests.support.reviews import answer_review

house = shared.house

pytestmark = pytest.mark.usefixtures("app", "at_d")


def test_a_motion_of_new_years_morning_belongs_to_the_new_year(house):
    """In Auckland it is the 1st of January while UTC still has the 31st of December."""
    db.session.get_one(Cluster, 1).zone = "Pacific/Auckland"
    with clock.frozen_at(datetime(2026, 12, 31, 20, tzinfo=UTC)):
        motion = draft_motion(house.staff, title="Fair", text="Yes.", mover="Board", subjects=[line("L9", 5)])
    assert year_of(motion) == 2027


def read(app, house, address):
    """What a reader sees, each cell behind the one before."""
    db.session.commit()
    page = app.test_client().as_user(house.staff_user.id, "staff").get(address)
    return " ".join(re.sub(r"<[^>]+>", " ", page.text).replace("\N{EN DASH}", "-").split())


def test_each_payer_has_a_column_and_a_line_says_whether_it_may_be_used(app, house):
    adopt(house, "Budget 2026", line("L1", 900), line("L6", 700))
    tourism, health = house.tourism.id, house.health.id
    shared = line("L6", 6000, {tourism: 8000, health: 10000}, cost="aftercare")
    budget = adopt(house, "Budget 2027", line("L1", 1000), shared)
    with clock.frozen_at(budget.declared_at):
        said = read(app, house, "/budgets/2027")
    assert "Cluster's contribution Department of Health Department of Tourism Total 2026" in said
    assert "L1 Line L1 1,000.00 - - 1,000.00 900.00" in said
    assert "L6 Line L6 aftercare 6,000.00 10,000.00 8,000.00 24,000.00 700.00" in said
    assert "L1 Line L1 1,000.00 - 1,000.00 L6 Line L6 Under review until" in said
    assert "24,000.00 - Cannot be" in said
    assert "All lines 7,000.00 10,000.00 8,000.00 EUR 25,000.00 1,600.00" in said


def test_a_line_that_was_objected_to_and_voted_again_is_that_of_the_second_vote(app, house):
    budget = adopt(house, "Budget 2027", line("L3", 12, {house.tourism.id: 12}), line("L8", 2))
    (review,) = reviews_of(budget.id)
    person = factories.liaison(house.tourism)
    liaison = factories.actor_of(person, Capacity.LIAISON, Role.LIAISON, department_id=house.tourism.id)
    with clock.frozen_at(budget.declared_at):
        answer_review(
            liaison,
            review,
            answer=Answer.OBJECTED,
            ground=Ground.EQUAL_ACCESS,
            remark="Two supply it",
            remedy="View",
        )
        objected, free = list_lines(2027, budget.declared_at.date())
        assert (objected.effect.state, free.effect.state) == (EffectState.OBJECTED, EffectState.EFFECTIVE)
        again = adopt(house, "Line L3 with an open call", line("L3", 10), follows=budget)
    number = again.number
    with clock.frozen_at(again.declared_at):
        said = read(app, house, "/budgets/2027")
    assert f"L3 Line L3 Decision {number} 10.00 - 10.00 L8 Line L8 2.00" in said


def test_money_adopted_without_a_year_belongs_to_the_year_of_its_motion(app, house):
    taxi = adopt(house, "A night taxi", line("L9", 5))
    assert [one.code for one in list_lines(taxi.declared_at.year, taxi.declared_at.date())] == ["L9"]


def test_a_motion_that_is_voted_twice_counts_with_its_second_decision(app, house):
    first = adopt(house, "Budget 2027", line("L3", 12))
    vote = db.session.get_one(Vote, first.vote_id)
    again = prepare_vote(house.staff, get_motion(vote.motion_id), get_profile(vote.profile_id))
    story.open_now(house, again)
    story.cast_all(house, again, story.YES)
    with story.after_closing(again):
        second = declare(house.staff, again)
        assert [one.number for one in list_lines(2027, second.declared_at.date())] == [second.number]


def test_without_a_budget_the_page_says_so(app, house):
    assert is_empty(app.test_client().as_user(house.staff_user.id, "staff").get("/budgets/"))


def test_the_money_of_two_departments_is_never_one_sum(app, house):
    decision = adopt(house, "Budget 2027", line("L6", 6000, {house.tourism.id: 8000, house.health.id: 10000}))
    said = read(app, house, f"/decisions/{decision.number}")
    assert "Department of Health : EUR 10,000.00 (41.67 %) Department of Tourism : EUR 8,000.00" in said
    assert "18,000" not in said
