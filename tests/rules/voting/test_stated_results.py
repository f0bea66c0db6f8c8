"""Figures without names prove a majority only if no way of voting behind them would miss it."""

import json
import random
from itertools import permutations

import pytest

from govern.counting.electors import Group
from govern.counting.motion import adopts
from govern.kernel.errors import InputError
from govern.voting.bylaws.queries.profiles import read_rule
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult, check_stated_result
from govern.voting.votes.rules.room import Numbers
from tests.support.votes import simple

BY_WEIGHT = {"criteria": [simple()["criteria"][0] | {"count": "weight"}], "quorum": []}
COLLEGES = simple(
    colleges={"needed": 2, "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}
)


def voter(weight=1, college=None, *, casting=False):
    return Group("member", college, None, weight, None, recused=False, casting=casting, number=1, present=True)


def is_accepted(rule, voters, outcome, figures=None, **more):
    stated = StatedResult(StatedOutcome(outcome), figures and Numbers(*figures), **more)
    try:
        check_stated_result(stated, read_rule(json.dumps(rule)), voters)
    except InputError:
        return False
    return True


@pytest.mark.parametrize(
    ("rule", "outcome", "figures", "accepted"),
    [
        (simple(), "adopted", None, True),
        (simple(), "adopted", (2, 2, 0), False),
        (simple(tie="casting_vote"), "adopted", (2, 2, 0), True),
        (simple(), "rejected", (3, 2, 0), False),
        (simple(), "unanimous", (4, 1, 0), False),
        (simple(), "unanimous", (4, 0, 1), True),
        (simple("2/3"), "adopted", None, False),
        (simple("2/3"), "unanimous", None, True),
        (simple("2/3"), "adopted", (3, 2, 0), False),
        (simple("2/3"), "rejected", (3, 2, 0), True),
        (BY_WEIGHT, "adopted", None, False),
        (BY_WEIGHT, "adopted", (4, 1, 0), True),
        (BY_WEIGHT, "adopted", (3, 2, 0), False),
    ],
)
def test_outcome_and_figures(rule, outcome, figures, accepted):
    voters = [voter(3), voter(casting=True), voter(), voter(), voter()]
    assert is_accepted(rule, voters, outcome, figures) is accepted


def test_weighted_figures():
    voters = [voter(5), voter(), voter()]
    verdicts = [
        is_accepted(BY_WEIGHT, voters, "adopted", figures, weighted=True)
        for figures in ((5, 2, 0), (2, 5, 0), (8, 0, 0))
    ]
    assert verdicts == [True, False, False]


@pytest.mark.parametrize("rule", [BY_WEIGHT, COLLEGES], ids=["weights", "colleges"])
def test_accepted_exactly_if_every_way_of_voting_adopts(rule):
    chance = random.Random(7)  # noqa: S311 - a seeded test
    counted_by = read_rule(json.dumps(rule))
    seen = set()
    for _round in range(40):
        voters = [voter(chance.randint(1, 5), chance.choice("ABC")) for _voter in range(6)]
        against = chance.randint(0, 2)
        ways = set(permutations(["no"] * against + ["yes"] * (6 - against)))
        always = all(
            adopts(counted_by, [one._replace(vote=vote) for one, vote in zip(voters, way, strict=True)]) for way in ways
        )
        assert is_accepted(rule, voters, "adopted", (6 - against, against, 0)) is always
        seen.add(always)
    assert seen == {True, False}


@pytest.mark.parametrize(
    ("rule", "outcome", "figures", "accepted"),
    [
        (simple(), "adopted", (3, 2, 0), True),
        (simple(), "adopted", (2, 3, 0), False),
        (simple(), "rejected", (3, 2, 0), False),
        (simple(), "adopted", (2, 2, 0), False),
        (simple(tie="casting_vote"), "adopted", (2, 2, 0), True),
    ],
)
def test_figures_must_fit_a_simple_majority_although_nobody_knows_who_attended(rule, outcome, figures, accepted):
    voters = [voter()._replace(present=False)] * 5
    assert is_accepted(rule, voters, outcome, figures) is accepted
