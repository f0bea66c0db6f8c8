"""Which votes between options may be prepared, what their by-law fixes, and when nominations are complete."""

from dataclasses import replace

import pytest

from govern.kernel.errors import InputError, RuleBrokenError
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.rules.contests import (
    ContestDraft,
    Method,
    OptionDraft,
    OptionKind,
    Standing,
    part_given_notice,
    plain_label,
)
from govern.voting.elections.rules.drafts import check_answer, check_bylaw, check_contest, check_ready
from tests.rules.voting.refusals import refusal, says

COLLEGES = {"I", "II"}
BOARD = ContestDraft(OptionKind.PERSONS, Method.APPROVAL, (OptionDraft("Marsh"), OptionDraft("Feld")), seats=2)
PROJECTS = ContestDraft(OptionKind.PROJECTS, Method.EQUAL_SHARES, (OptionDraft("Fair", cost_minor=1),), budget_minor=1)
CHANGE = "Edit the details of the vote, or choose another voting rule."


def faults_of(draft):
    try:
        check_contest(draft, COLLEGES)
    except InputError as refused:
        return [str(fault) for fault in refused.faults]
    return []


@pytest.mark.parametrize(
    "changes",
    [
        {"seats": 1},
        {"seats": 100},
        {"most": 1},
        {"most": 2},
        {"top": 0},
        {"method": Method.SCORE, "top": 1},
        {"method": Method.SCORE, "top": 100},
        {"method": Method.PLURALITY},
        {"method": Method.PLURALITY, "most": 1},
        {"method": Method.IRV, "seats": 1},
        {"method": Method.STV_MEEK, "reserved": {"I": 0}},
        {"reserved": {"I": 1, "II": 1}},
        {"electorate": "II"},
        {"options": [OptionDraft("M" * 200, college="I")]},
        {"options": [OptionDraft(f"Option {number}") for number in range(500)]},
        {"options": [OptionDraft("Marsh", user_id=1), OptionDraft("Feld", user_id=2)]},
    ],
)
def test_an_election_within_every_limit_can_be_prepared(changes):
    assert faults_of(replace(BOARD, **changes)) == []


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"seats": 0}, "Enter a number of seats from 1 to 100."),
        ({"seats": 101}, "Enter a number of seats from 1 to 100."),
        ({"method": Method.EQUAL_SHARES}, "The equal shares method can be used only to choose projects"),
        ({"method": Method.SCORE, "top": 0}, "Enter a maximum score between 1 and 100."),
        ({"method": Method.SCORE, "top": 101}, "Enter a maximum score between 1 and 100."),
        ({"most": 0}, "Voters must be allowed to mark at least one option."),
        ({"method": Method.PLURALITY, "most": 2}, "With plurality voting, voters can mark only one option."),
        ({"method": Method.IRV}, "This method can fill only one seat. To fill 2 seats, choose"),
        (
            {"method": Method.SCORE, "reserved": {"I": 1}},
            "Seats can be reserved only with plurality or approval voting.",
        ),
        ({"reserved": {"I": -1}}, "The number of reserved seats cannot be negative."),
        ({"reserved": {"I": 2, "II": 1}}, "You have reserved 3 seats, but the total number of seats is only 2."),
        ({"reserved": {"IX": 1}}, "There is no college called IX."),
        ({"electorate": "IX"}, "There is no college called IX."),
        ({"options": [OptionDraft("Marsh"), OptionDraft(" Marsh")]}, "Marsh has been entered twice."),
        ({"options": [OptionDraft("Marsh"), OptionDraft(" ")]}, "Option 2: enter a name."),
        ({"options": [OptionDraft("M" * 201)]}, "M" * 40 + "...: the name is longer than 200 characters."),
        ({"options": [OptionDraft("Marsh", college="IX")]}, "Marsh: there is no college called IX."),
        (
            {"options": [OptionDraft(f"Option {number}") for number in range(501)]},
            "A vote can have at most 500 options.",
        ),
        (
            {"options": [OptionDraft("Marsh", user_id=1), OptionDraft("Dr Marsh", user_id=1)]},
            "The same person has been entered",
        ),
    ],
)
def test_an_election_beyond_a_limit_is_refused_for_that_alone(changes, expected):
    (fault,) = faults_of(replace(BOARD, **changes))
    assert says(fault, expected)


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, ""),
        ({"method": Method.APPROVAL}, "Projects must be chosen using the equal shares method."),
        ({"budget_minor": 0}, "Enter the budget for the projects."),
        ({"options": [OptionDraft("Fair")]}, "Fair: enter a cost above 0."),
        ({"options": [OptionDraft("Fair", cost_minor=-1)]}, "Fair: enter a cost above 0."),
    ],
)
def test_projects_need_equal_shares_a_budget_and_costs(changes, expected):
    assert says(refusal(check_contest, replace(PROJECTS, **changes), COLLEGES), expected)


def test_all_faults_are_named_at_once_and_empty_names_are_no_doubles():
    draft = replace(BOARD, seats=0, options=[OptionDraft(""), OptionDraft("")], electorate="IX")
    assert faults_of(draft) == [
        "Enter a number of seats from 1 to 100.",
        "Option 1: enter a name.",
        "Option 2: enter a name.",
        "There is no college called IX.",
    ]


@pytest.mark.parametrize(
    ("typed", "stored"), [(" Ana \t Marsh\n", "Ana Marsh"), ("Zoe\u0308", "Zo\u00eb"), ("Hall m\u00b2", "Hall m\u00b2")]
)
def test_names_that_look_alike_on_paper_are_stored_alike(typed, stored):
    assert plain_label(typed) == stored


def test_the_notice_binds_projects_but_neither_candidates_nor_the_words_for_the_lot():
    assert part_given_notice(replace(BOARD, public_input="7 11")) == replace(BOARD, options=())
    assert part_given_notice(replace(PROJECTS, public_input="7 11")) == PROJECTS


@pytest.mark.parametrize(
    ("draft", "terms", "expected"),
    [
        (BOARD, Terms(), ""),
        (BOARD, Terms(majority="valid"), ""),
        (BOARD, Terms(method="approval", seats=2), ""),
        (
            BOARD,
            Terms(method="plurality", seats=2),
            f"Under the rule for this vote, the method must be: Plurality…{CHANGE}",
        ),
        (
            BOARD,
            Terms(method="approval", seats=3),
            f"Under the rule for this vote, the number of seats must be 3. {CHANGE}",
        ),
        (
            BOARD,
            Terms(method="approval", seats=2, reserved=(("I", 1),)),
            "Under the rule for this vote…for college I must be 1.",
        ),
        (replace(BOARD, reserved={"I": 1}), Terms(method="approval", seats=2, reserved=(("I", 1),)), ""),
        (
            replace(BOARD, reserved={"I": 2}),
            Terms(method="approval", seats=2, reserved=(("I", 1),)),
            "Under…I must be 1.",
        ),
        (replace(BOARD, method=Method.SCORE), Terms(repeat_tie=True), f"This rule provides for a run-off…{CHANGE}"),
        (
            replace(BOARD, method=Method.SCORE),
            Terms(method="approval", majority="all"),
            "This rule…method must be…must be 1.",
        ),
        (PROJECTS, Terms(majority="valid"), ""),
        (PROJECTS, Terms(method="equal-shares", seats=3), ""),
    ],
)
def test_a_by_law_for_elections_fixes_method_seats_and_reserved_seats(draft, terms, expected):
    assert says(refusal(check_bylaw, draft, terms), expected)


@pytest.mark.parametrize("answer", [Standing.ACCEPTED, Standing.DECLINED])
def test_a_nomination_is_answered_until_the_vote_opens(answer):
    check_answer(answer, prepared=True)
    with pytest.raises(RuleBrokenError, match="Nominations are closed"):
        check_answer(answer, prepared=False)


@pytest.mark.parametrize("answer", [Standing.NOMINATED, Standing.WITHDRAWN])
def test_only_accepting_and_declining_are_answers(answer):
    with pytest.raises(InputError, match="Accept or decline"):
        check_answer(answer, prepared=True)


@pytest.mark.parametrize(
    ("nominations", "expected"),
    [
        ({"Marsh": "accepted"}, ""),
        ({"Marsh": "accepted", "Feld": "declined", "Vale": "withdrawn"}, ""),
        ({"Marsh": "nominated", "Feld": "nominated", "Vale": "accepted"}, "Marsh…Feld have not responded"),
        ({"Marsh": "declined", "Feld": "withdrawn"}, "This vote has no options"),
        ({}, "This vote has no options"),
    ],
)
def test_a_vote_opens_when_all_have_answered_and_somebody_stands(nominations, expected):
    options = [(name, Standing(standing)) for name, standing in nominations.items()]
    assert says(refusal(check_ready, options), expected)
