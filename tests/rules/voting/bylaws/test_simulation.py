"""The simulation against every coalition there is: its minimum passes, and one less never does."""

from fractions import Fraction
from itertools import combinations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from govern.counting.rule import Colleges, Criterion, Quorum, Rule
from govern.voting.bylaws.rules import simulation
from govern.voting.bylaws.rules.simulation import Voice, category_shares, fewest, passes, simulate, sufficient
from tests.support.selection import examples

SHARES = st.sampled_from([Fraction(1, 3), Fraction(1, 2), Fraction(3, 5), Fraction(2, 3), Fraction(3, 4), Fraction(1)])
COLLEGE = st.sampled_from(["I", "II", "III"])
VOICE = st.builds(Voice, COLLEGE, st.sampled_from(["HOS", "GOV"]), st.integers(1, 4))


@st.composite
def rolls(draw):
    voices = draw(st.lists(VOICE, min_size=1, max_size=8))
    if draw(st.booleans()):
        voices[0] = Voice(voices[0].college, voices[0].category, voices[0].weight, casting=True)
    return voices


@st.composite
def criteria(draw):
    return Criterion(
        name="c",
        count=draw(st.sampled_from(["heads", "weight"])),
        base=draw(st.sampled_from(["cast", "present", "entitled"])),
        threshold=draw(SHARES),
        comparison=draw(st.sampled_from(["at_least", "more_than"])),
        within=draw(st.sampled_from([None, None, None, "college:I"])),
    )


@st.composite
def rules(draw):
    return Rule(
        criteria=tuple(draw(st.lists(criteria(), min_size=1, max_size=2))),
        quorum=(Quorum(share=Fraction(1, 2)),),
        colleges=draw(st.none() | st.builds(Colleges, needed=st.integers(1, 3), threshold=SHARES)),
        blocking_heads=draw(st.none() | st.integers(1, 4)),
        tie=draw(st.sampled_from(["rejected", "casting_vote"])),
    )


def sides(voices, number):
    return combinations(voices, number)


@pytest.mark.slow
@settings(max_examples=examples(250))
@given(rules(), rolls())
def test_the_stated_minimum_passes_and_one_less_never_does(rule, voices):
    least, coalition = fewest(rule, voices)
    winning = [n for n in range(len(voices) + 1) if any(passes(rule, voices, side) for side in sides(voices, n))]
    assert least == (winning[0] if winning else None)
    if least is not None:
        assert sum(coalition.values()) == least


@pytest.mark.slow
@settings(max_examples=examples(250))
@given(rules(), rolls())
def test_what_always_suffices_does_and_one_less_can_fail(rule, voices):
    sure = sufficient(rule, voices)
    if sure is None:
        assert not passes(rule, voices, voices)
        return
    for n in range(sure, len(voices) + 1):
        assert all(passes(rule, voices, side) for side in sides(voices, n))
    if sure:
        assert any(not passes(rule, voices, side) for side in sides(voices, sure - 1))


def heads(number, college="I"):
    return [Voice(college, "HOS", 1) for _ in range(number)]


def majority(threshold, comparison="at_least", **more):
    return Rule((Criterion("Members", "heads", "cast", Fraction(threshold), comparison),), **more)


def test_two_thirds_of_23_are_16():
    found = simulate(majority("2/3"), heads(23))
    assert (found.least, found.sure) == (16, 16)
    assert (
        found.sentences[0] == "If everybody votes and nobody abstains, at least 16 of 23 members must vote in favour."
    )


def test_exactly_two_thirds_pass_at_least_and_exactly_half_fails_more_than():
    assert simulate(majority("2/3"), heads(9)).least == 6
    assert simulate(majority("1/2", "more_than"), heads(10)).least == 6


def test_quorum_and_abstentions_are_said_in_figures():
    rule = majority("3/4", quorum=(Quorum(share=Fraction(2, 3)),))
    said = " ".join(simulate(rule, heads(23)).sentences)
    assert "Quorum: at least 16 of 23 members." in said
    assert "If 5 abstain, it is enough for 14 of the other 18 to vote in favour." in said
    assert "If 1 abstains, it is enough for 3 of the other 4" in " ".join(simulate(rule, heads(5)).sentences)


@pytest.mark.parametrize(
    "rule",
    [
        majority("1/2", "more_than", colleges=Colleges(2)),
        Rule(majority("1/2").criteria + majority("2/3").criteria),
        Rule((Criterion("Against", "heads", "cast", Fraction(1, 4), "at_most", of="no"),)),
    ],
    ids=["colleges", "a second condition", "votes against"],
)
def test_no_number_is_called_enough_where_more_is_asked(rule):
    """Of 16, four abstain: seven of college I alone do not carry what college II must agree to."""
    assert simulate(rule, [*heads(8), *heads(8, "II")]).sentences[-1] == "Abstentions count only towards the quorum."


def test_a_bound_college_needs_its_own():
    bound = Criterion("Bound", "heads", "cast", Fraction(1, 2), "more_than", within="college:I")
    rule = Rule((*majority("1/2", "more_than").criteria, bound))
    found = simulate(rule, [*heads(5), *heads(10, "II")])
    assert found.least == 8
    assert found.sure == 13  # the ten of college II and two of college I still fail
    assert "Smallest group that can pass a motion" in " ".join(found.sentences)


def test_a_motion_that_cannot_pass_is_said_to():
    bound = Criterion("Bound", "heads", "cast", Fraction(1, 2), "more_than", within="college:IX")
    assert (
        simulate(Rule((bound,)), heads(3)).sentences[0].startswith("With this list of voters, the motion cannot pass")
    )


def test_shares_name_category_weight_and_limit():
    voices = [Voice("I", "HOS", 4), Voice("I", "HOS", 4), Voice("III", "GOV", 4), Voice("II", "REC", 3)]
    shares = {share.name: share for share in category_shares(voices, Fraction(1, 3))}
    assert [name for name, share in shares.items() if share.over] == ["HOS"]
    assert shares["HOS"].sentence == "Category HOS has 8 of the 15 votes, and the limit is one third (5)."


def test_nobody_on_the_roll():
    assert simulate(majority("1/2"), []).least is None
    assert simulation.sufficient(majority("1/2"), []) is None
