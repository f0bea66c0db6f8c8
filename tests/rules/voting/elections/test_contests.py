"""Votes between options: faults of a draft, the lot, vacancies, what small groups keep to themselves."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.counting.rule import Rule
from govern.kernel.errors import InputError
from govern.voting.elections.rules.certificates import question_of
from govern.voting.elections.rules.contests import (
    ContestDraft,
    Method,
    OptionDraft,
    OptionKind,
    surely_vacant,
    vacancies,
)
from govern.voting.elections.rules.drafts import check_contest
from govern.voting.elections.rules.freezing import freeze
from govern.voting.elections.rules.lots import draw, seed_of
from govern.voting.elections.rules.results import SMALLEST_GROUP, groups_safe_to_show

TWO = (OptionDraft("Marsh", college="II"), OptionDraft("Feld", college="II"))


def faults(**given):
    values = {"asked": OptionKind.PERSONS, "method": Method.APPROVAL, "options": TWO, "seats": 2}
    try:
        check_contest(ContestDraft(**values | given), {"I", "II"})
    except InputError as refused:
        return "\n".join(refused.faults)
    return ""


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({}, ""),
        ({"reserved": {"II": 2}}, ""),
        ({"method": Method.STV_SCOTTISH}, ""),
        ({"seats": 0}, "Enter a number of seats from 1 to 100."),
        ({"method": Method.SCHULZE}, "This method fills only one seat"),
        ({"method": Method.STV_SCOTTISH, "reserved": {"II": 1}}, "only with plurality or approval"),
        ({"reserved": {"II": 3}}, "3 seats, but the total number of seats is only 2"),
        ({"reserved": {"IX": 1}}, "There is no college called IX"),
        ({"electorate": "IX"}, "There is no college called IX"),
        ({"options": (TWO[0], TWO[0])}, "Marsh has been entered twice"),
        ({"options": (TWO[0], OptionDraft(" Marsh "))}, "Marsh has been entered twice"),
        (
            {"options": (OptionDraft("Zo\u00eb Lund"), OptionDraft("Zoe\u0308  Lund"))},
            "Zo\u00eb Lund has been entered twice",
        ),
        ({"options": (OptionDraft("Zo\u00eb Lund"), OptionDraft("Zoe Lund"))}, ""),
        ({"options": (OptionDraft(" "),)}, "Option 1: enter a name"),
        ({"most": 0}, "must be allowed to mark at least one option"),
        ({"method": Method.PLURALITY, "most": 2}, "voters can mark only one option"),
        ({"method": Method.SCORE, "top": 0}, "maximum score"),
        ({"method": Method.EQUAL_SHARES}, "can be used only to choose projects"),
        ({"asked": OptionKind.PROJECTS}, "chosen using the equal shares method"),
        ({"asked": OptionKind.PROJECTS, "method": Method.EQUAL_SHARES}, "Enter the budget"),
    ],
)
def test_faults_of_a_draft(given, said):
    found = faults(**given)
    assert said in found
    assert bool(said) == bool(found)


@pytest.mark.parametrize(
    ("given", "vacant"),
    [
        ({}, {}),
        ({"seats": 5}, {"": 3}),
        ({"seats": 3, "reserved": {"I": 1}}, {"I": 1}),
        ({"seats": 5, "asked": OptionKind.PROJECTS}, {}),
    ],
)
def test_seats_that_nobody_can_take_are_known_beforehand(given, vacant):
    values = {"asked": OptionKind.PERSONS, "method": Method.APPROVAL, "options": TWO, "seats": 2}
    assert surely_vacant(ContestDraft(**values | given)) == vacant


def test_the_lot_follows_from_what_was_frozen_and_the_public_input():
    seed = seed_of("a" * 64, "b" * 64, "c" * 64, "7 11 23 31 40")
    assert seed != seed_of("a" * 64, "b" * 64, "c" * 64, "7 11 23 31 41")
    drawn = draw(seed, "tie", ["A", "B", "C", "D"])
    assert sorted(drawn) == [1, 2, 3, 4]
    assert drawn == draw(seed, "tie", ["A", "B", "C", "D"])


def test_every_option_comes_first_about_equally_often():
    firsts = [draw(str(each), "tie", ["A", "B", "C"])[0] for each in range(3000)]
    assert all(900 < firsts.count(option) < 1100 for option in (1, 2, 3))


@pytest.mark.parametrize(
    ("asked", "said"), [(OptionKind.PERSONS, "2 seats to fill."), (OptionKind.PROPOSALS, "2 are chosen.")]
)
def test_a_certificate_has_seats_for_persons_alone(asked, said):
    frozen = freeze(ContestDraft(asked, Method.APPROVAL, TWO, seats=2), "heads")
    told = question_of(frozen, Rule(()), "members")
    assert [each for each in told if each.startswith("2 ")] == [said]


@pytest.mark.parametrize(
    ("seats", "reserved", "elected", "left"),
    [
        (2, {"II": 2}, ["II"], {"II": 1}),
        (3, {"II": 2}, ["I"], {"II": 2}),
        (3, {"II": 1}, ["II", "II", "II"], {}),
        (3, {}, ["I"], {"": 2}),
        (4, {"I": 1, "II": 1}, ["II"], {"I": 1, "": 2}),
    ],
)
def test_a_reserved_seat_nobody_was_elected_to_is_vacant(seats, reserved, elected, left):
    assert vacancies(seats, reserved, elected) == left


@given(st.dictionaries(st.sampled_from("ABCDEF"), st.integers(0, 12)))
def test_no_small_group_shows_directly_or_by_subtraction(sizes):
    shown = groups_safe_to_show(sizes)
    assert all(sizes[group] >= SMALLEST_GROUP for group in shown)
    hidden = sum(size for group, size in sizes.items() if group not in shown)
    assert hidden == 0 or hidden >= SMALLEST_GROUP or not shown
