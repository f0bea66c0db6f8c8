"""Votes held in a meeting."""

from dataclasses import replace
from datetime import timedelta
from fractions import Fraction

import pytest

from govern.counting.rule import Colleges, Criterion, Quorum, Rule
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.rules import room
from govern.voting.votes.rules.lifecycle import Room
from govern.voting.votes.rules.spreading import spread
from tests.rules.voting.refusals import refusal, says

SECRET = Terms(secrecy="secret")
MAJORITY = Criterion("Majority", "heads", "cast", Fraction(1, 2), "more_than")
PLAIN = Rule((MAJORITY,))


@pytest.mark.parametrize(
    ("after", "waited", "is_second"), [(30, 30, True), (30, 29, False), (1, 1, True), (0, 30, False), (30, None, False)]
)
def test_the_second_call_begins_after_its_minutes(after, waited, is_second):
    waited = None if waited is None else timedelta(minutes=waited)
    assert room.is_second_call(Terms(second_call=SecondCall(after_minutes=after)), waited) is is_second
    assert not room.is_second_call(Terms(), waited)


@pytest.mark.parametrize(
    ("terms", "how", "motion", "expected"),
    [
        (Terms(), "hands", True, ""),
        (Terms(), "paper", False, ""),
        (Terms(), "paper", True, "In Govern, people must vote on a motion by show of hands"),
        (
            Terms(least_days=3),
            "hands",
            True,
            "The rule requires this vote…at least 3 days…page to open it.",
        ),
        (SECRET, "phones", True, ""),
        (SECRET, "hands", True, "This vote is secret"),
        (SECRET, "paper", False, ""),
        (SECRET, "hands", False, "This election is secret"),
    ],
)
def test_how_a_vote_may_be_held(terms, how, motion, expected):
    assert says(refusal(room.check_room, terms, Room(how), motion=motion), expected)


@pytest.mark.parametrize(
    ("rule", "counting", "without_names"),
    [
        (PLAIN, "heads", True),
        (PLAIN, "weight", False),
        (replace(PLAIN, colleges=Colleges(2)), "heads", False),
        (replace(PLAIN, blocking_heads=2), "heads", False),
        (replace(PLAIN, tie="casting_vote"), "heads", False),
        (Rule((replace(MAJORITY, within="college:I"),)), "heads", False),
        (replace(PLAIN, quorum=(Quorum(count="weight"),)), "heads", False),
    ],
)
def test_hands_are_counted_without_names_only_where_all_are_alike(rule, counting, without_names):
    assert room.counts_heads(rule, counting) is without_names


@pytest.mark.parametrize(
    ("numbers", "expected"),
    [
        ((3, 2, 1), ""),
        ((6, 0, 0), ""),
        ((3, 2, 0), "You counted 5, but the number of eligible voters in the room is 6…correct the attendance list."),
        ((-1, 7, 0), "Each number must be 0 or more"),
        ((7, -1, 0), "Each number must be 0 or more"),
        ((7, 0, -1), "Each number must be 0 or more"),
    ],
)
def test_the_numbers_are_those_of_the_people_in_the_room(numbers, expected):
    assert says(refusal(room.check_numbers, room.Numbers(*numbers), 6), expected)


@pytest.mark.parametrize(
    ("hands", "gone", "expected"),
    [
        ({1: None}, 0, ""),
        ({}, 0, "Lake has entered the room."),
        ({1: None}, 1, "1 person has left"),
        ({1: None}, 2, "2 people have left"),
    ],
)
def test_the_list_of_hands_is_still_that_of_the_room(hands, gone, expected):
    assert says(refusal(room.check_list, hands, {1: "Lake"}, gone), expected)


def test_answers_fill_the_blocks_in_turn():
    answers = {"yes": 3, "no": 4, "abstain": 0}
    assert list(spread([3, 2, 5], answers)) == [(0, "no", 3), (1, "no", 1), (1, "yes", 1), (2, "yes", 2)]
