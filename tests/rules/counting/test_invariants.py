"""Invariants of counting a motion over random rolls, weights, recusals and ballots."""

from fractions import Fraction

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from govern.counting.electors import parse_motion
from govern.counting.motion import count_motion
from tests.support.counting import ELECTOR, RULE, VOTE
from tests.support.selection import examples

ROLL = st.lists(ELECTOR, max_size=12)


def count(electors, rule):
    named = [elector | {"id": f"E{number}"} for number, elector in enumerate(electors)]
    read = parse_motion({"format": "govern-motion/1", "rule": rule, "electors": named})
    return count_motion(read.rule, read.electors)


def figures(result):
    return result.outcome, result.criteria, result.quorum


def plain(threshold, comparison):
    criterion = {"name": "c", "count": "heads", "base": "cast", "threshold": threshold, "comparison": comparison}
    return {"criteria": [criterion], "quorum": []}


@pytest.mark.slow
@settings(max_examples=examples(200))
@given(ROLL, st.sampled_from(["heads", "weight"]), st.sampled_from(["1/3", "1/2", "2/3"]))
def test_an_abstention_is_no_vote_cast(electors, how, threshold):
    rule = plain(threshold, "at_least")
    rule["criteria"][0]["count"] = how
    silent = [elector | {"vote": None} if elector["vote"] == "abstain" else elector for elector in electors]
    (with_them,), (without,) = count(electors, rule).criteria, count(silent, rule).criteria
    assert (with_them.base, with_them.value, with_them.holds) == (without.base, without.value, without.holds)


@pytest.mark.slow
@settings(max_examples=examples(200))
@given(ROLL, RULE, st.lists(st.tuples(VOTE, st.integers(1, 9)), min_size=12, max_size=12))
def test_a_recused_elector_is_in_no_numerator_and_no_denominator(electors, rule, others):
    """Whatever a recused elector holds or says, and whether it is there at all."""
    turned = [
        elector | {"vote": vote, "weight": weight} if elector["recused"] else elector
        for elector, (vote, weight) in zip(electors, others, strict=False)
    ]
    absent = [elector for elector in electors if not elector["recused"]]
    assert figures(count(electors, rule)) == figures(count(turned, rule))
    assert count(electors, rule).outcome == count(absent, rule).outcome


@pytest.mark.slow
@settings(max_examples=examples(200))
@given(st.integers(0, 40), st.integers(0, 40), st.integers(1, 9), st.integers(1, 9))
def test_at_least_and_more_than_are_exact(yes, no, above, below):
    threshold = Fraction(min(above, below), max(above, below))
    electors = [{"vote": vote, "college": None, "weight": 1, "recused": False} for vote in ["yes"] * yes + ["no"] * no]
    left, right = yes * threshold.denominator, (yes + no) * threshold.numerator
    for comparison, expected in (("at_least", left >= right), ("more_than", left > right)):
        (criterion,) = count(electors, plain(str(threshold), comparison)).criteria
        assert criterion.holds == (expected and yes + no > 0)
