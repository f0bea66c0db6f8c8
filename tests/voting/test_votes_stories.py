"""Acceptance stories of majorities within colleges and of caps, with the figures of the demo's roll."""

import pytest

from govern.kernel.errors import RuleBrokenError
from govern.voting.votes.actions.declaring import declare
from tests.support import votes as story
from tests.support.votes import NO, YES

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]

CARE = tuple(f"M{number:02}" for number in range(1, 13))


def declared(house, rule, counting, **votes):
    vote = story.open_now(house, story.prepare(house, story.adopt(house, rule, counting=counting)))
    story.cast_all(house, vote, NO, **votes)
    with story.after_closing(vote):
        return declare(house.staff, vote)


def test_a_majority_of_all_is_not_enough_when_the_bound_college_does_not_agree():
    house = story.found()
    agreeing = [code for code in house.members if code not in CARE and code != "M19"] + list(CARE[:5])
    decision = declared(house, story.STANDARD, "heads", **dict.fromkeys(agreeing, YES))
    assert decision.outcome == "rejected"
    assert "The bound college: 5 for out of 12 members of college I" in decision.result


def test_who_pays_most_does_not_decide_alone():
    house = story.found()
    decision = declared(house, story.BUDGET, "weight", **dict.fromkeys((*CARE, "M20"), YES))
    assert decision.outcome == "rejected"
    assert "Colleges: 2 of 3 must agree. 1 do. Not reached." in decision.result
    assert "33 for out of 58 votes" in decision.result


def test_a_vote_does_not_open_while_a_category_is_above_its_cap():
    house = story.found()
    profile = story.adopt(house, story.BUDGET | {"category_cap": "1/5"}, counting="weight")
    with pytest.raises(RuleBrokenError, match="Category GOV has 12 of the 58 votes"):
        story.open_now(house, story.prepare(house, profile))
