"""Which sentences a by-law has, and how two versions compare."""

from dataclasses import replace
from fractions import Fraction

import pytest

from govern.counting.rule import Criterion, Quorum, Rule
from govern.voting.bylaws.rules.sentences import Bylaw, compare, deciding, sentences, sentences_alone
from govern.voting.bylaws.rules.terms import SecondCall, Terms, parse_terms
from tests.rules.voting.refusals import refusal, says

HALF = Fraction(1, 2)
RULE = Rule((Criterion("Majority", "heads", "cast", HALF, "more_than"),), quorum=(Quorum(share=HALF),))
QUORUM = "Quorum: at least half of the members must take part."


def bylaw(**terms):
    return Bylaw(RULE, Terms(**terms), counting="heads", body="Assembly", review_days=15)


@pytest.mark.parametrize(
    ("terms", "expected"),
    [
        ({}, f"{QUORUM} Majority: more than half of the members"),
        ({"method": "approval", "seats": 3}, f"{QUORUM} 3 seats to fill. Method: Approval…several marks"),
        ({"method": "irv"}, f"{QUORUM} 1 seat to fill. Method: Instant run-off"),
        ({"method": "equal-shares"}, f"{QUORUM} Method: Equal shares…marks projects"),
    ],
)
def test_what_decides(terms, expected):
    assert says(" ".join(deciding(bylaw(**terms))), expected)


def test_a_rule_for_elections_has_no_majority_for_motions_and_no_review():
    assert sentences_alone(bylaw()) == sentences(bylaw())
    with_method = bylaw(method="irv")
    assert sentences_alone(with_method) == sentences(replace(with_method, review_days=0))
    without_method = bylaw(purpose="election")
    question = (QUORUM, "Each election sets its own method and the number of seats.")
    assert sentences_alone(without_method) == sentences(replace(without_method, review_days=0, question=question))


@pytest.mark.parametrize(
    ("terms", "part"),
    [
        ({}, "Who can vote (Assembly): the members in good standing"),
        ({"electorate": "college:II"}, "the members of college II in good"),
        ({"electorate": "category:HOS"}, "the members of category HOS in good"),
        ({"electorate": "class:A:B"}, "the members of class A:B in good"),
        ({"reserved": (("I", 1), ("II", 2))}, "1 seat is reserved for college I.…2 seats are reserved for college II."),
        ({"majority": "all"}, "A winner needs more than half of the ballots, blank ones included.…run-off"),
        ({"second_call": SecondCall(7, 3)}, "repeated 7 days after closing, for 3 days. A repeated vote needs no"),
        ({"second_call": SecondCall(0, after_minutes=30)}, "on second call, 30 minutes after its start."),
        (
            {"second_call": SecondCall(quorum=RULE.quorum, times=2)},
            f"up to 2 times. Repeat vote. {QUORUM} The result",
        ),
    ],
)
def test_each_term_is_said(terms, part):
    assert says(" ".join(sentences(bylaw(**terms))), f"Used for…{part}")


def test_versions_are_compared_sentence_by_sentence():
    assert compare(["A", "B"], ["A", "C"]) == [("same", "A"), ("removed", "B"), ("added", "C")]


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, ""),
        ({"format": "govern-terms/2"}, "terms…terms.format"),
        ({"seats": "many"}, "terms…terms.seats"),
        ({"seats": 2}, "Seats apply only to elections"),
    ],
)
def test_stored_terms_are_read_strictly(change, expected):
    assert says(refusal(parse_terms, Terms().to_dict() | change), expected)
