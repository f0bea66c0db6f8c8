"""What the count of a vote between options means, and what its certificate says."""

from dataclasses import replace
from fractions import Fraction

import pytest

from govern.counting.ballots import parse_ballots
from govern.counting.motion_results import QuorumResult
from govern.counting.result import CountResult
from govern.counting.rule import Quorum, Rule
from govern.voting.elections.rules.ballots import ballots_file_head
from govern.voting.elections.rules.certificates import conditions_words, contest_to_dict, places_words, question_of
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.elections.rules.freezing import freeze
from govern.voting.elections.rules.results import ContestResult, conclude, count_contest, groups_safe_to_show
from tests.rules.voting.refusals import says

MARSH = OptionDraft("Marsh", college="I")
BOARD = ContestDraft(
    OptionKind.PERSONS, Method.APPROVAL, (MARSH, OptionDraft("Feld", college="II"), OptionDraft("Vale")), 2
)
REACHED = QuorumResult("heads", None, took_part=Fraction(5), entitled=Fraction(10), needed=Fraction(5), holds=True)
MISSED = replace(REACHED, took_part=Fraction(4), holds=False)
TIE = (("Feld", "Vale"),)
RUN_OFF = {"for": "majority", "seats": 1, "options": ["Feld", "Vale"]}
LOT = "A tie is decided by a lot"
ALONE = "One person stands, and needs more votes for than against."


def frozen(conditions=None, **changes):
    return freeze(replace(BOARD, **changes), "heads", conditions)


def count(*winners, ties=(), **figures):
    return CountResult("approval", 2, winners, ties, steps=("Counted.",), figures=figures)


def assert_sentences(sentences, beginnings):
    for sentence, beginning in zip(sentences, beginnings, strict=True):
        assert says(sentence, beginning), sentence


def test_ballots_are_counted_by_the_frozen_method_for_the_frozen_seats():
    question = frozen()
    papers = [{"approve": ["Vale", "Feld"]}, {"approve": ["Vale"]}]
    result = count_contest(
        question, parse_ballots(ballots_file_head(question, "Board", [1, 2, 3]) | {"ballots": papers})
    )
    assert (result.method, result.seats, result.winners) == ("approval", 2, ("Vale", "Feld"))


@pytest.mark.parametrize(
    ("changes", "counted", "outcome", "vacant"),
    [
        ({}, count("Marsh", "Feld"), "elected", {}),
        ({}, count("Marsh"), "elected", {"": 1}),
        ({"reserved": {"II": 1}}, count("Marsh"), "elected", {"II": 1}),
        ({"reserved": {"II": 1}}, count("Feld"), "elected", {"": 1}),
        ({}, count(), "vacant", {"": 2}),
        ({}, count("Marsh", ties=TIE), "tied", {}),
        ({}, count(ties=TIE), "tied", {}),
        ({}, count(further=RUN_OFF), "further_ballot", {}),
        ({}, count(ties=TIE, further=RUN_OFF), "further_ballot", {}),
        ({}, count("Marsh", further=RUN_OFF), "elected", {}),
        ({}, count("Marsh", ties=TIE, further=RUN_OFF), "elected", {}),
        ({"asked": OptionKind.PROPOSALS}, count("Marsh"), "chosen", {}),
        ({"asked": OptionKind.PROJECTS}, count("Marsh"), "selected", {}),
    ],
)
def test_a_seat_is_vacant_only_when_no_tie_and_no_run_off_can_fill_it(changes, counted, outcome, vacant):
    assert conclude(frozen(**changes), counted, [REACHED]) == ContestResult(outcome, counted, (REACHED,), vacant)


@pytest.mark.parametrize("counted", [count("Marsh", "Feld"), count(ties=TIE), count(further=RUN_OFF)])
def test_one_missed_quorum_voids_any_count(counted):
    assert conclude(frozen(), counted, [REACHED, MISSED]).outcome == "no_quorum"


def test_the_stored_result_has_outcome_count_quorum_and_vacancies():
    assert ContestResult("elected", count("Marsh"), (REACHED,), {"II": 1}).to_dict() == {
        "outcome": "elected",
        "count": count("Marsh").to_dict(),
        "quorum": [REACHED.to_dict()],
        "vacant": {"II": 1},
    }


@pytest.mark.parametrize(
    ("sizes", "shown"),
    [
        pytest.param({"I": 5, "II": 5}, {"I", "II"}, id="five ballots are enough"),
        pytest.param({"I": 9, "II": 4}, set(), id="the small one would show by subtraction"),
        pytest.param({"I": 9, "II": 3, "III": 2}, {"I"}, id="small ones hide each other"),
        pytest.param({"I": 9, "II": 6, "III": 1}, {"I"}, id="the next smallest is hidden too"),
        pytest.param({"II": 6, "I": 6, "III": 4}, {"II"}, id="of equal ones the first by code is hidden"),
        pytest.param({"I": 5, "II": 6, "III": 0}, {"I", "II"}, id="no ballot needs no cover"),
        pytest.param({"I": 5, "II": 0}, {"I"}, id="only one college voted"),
        pytest.param({"I": 9}, set(), id="a single college repeats the total"),
    ],
)
def test_figures_by_college_never_reveal_fewer_than_five_ballots(sizes, shown):
    assert groups_safe_to_show(sizes) == shown


@pytest.mark.parametrize(
    ("asked", "seats", "sentences"),
    [
        ("persons", 1, ["1 seat to fill."]),
        ("persons", 3, ["3 seats to fill."]),
        ("proposals", 1, ["1 is chosen."]),
        ("proposals", 3, ["3 are chosen."]),
        ("projects", 1, []),
    ],
)
def test_the_certificate_says_how_many_win_except_of_projects(asked, seats, sentences):
    assert_sentences(places_words(asked, seats), sentences)


@pytest.mark.parametrize(
    ("question", "sentences"),
    [
        (frozen(), [LOT]),
        (frozen({"repeat_tie": True}), ["A tie is put to the vote once more."]),
        (frozen({"majority": "valid"}), ["A winner needs…not blank", "Seats that stay open go to a run-off", LOT]),
        (frozen(options=[MARSH]), [ALONE]),
        (frozen({"majority": "valid"}, options=[MARSH]), [ALONE]),
        (frozen({"majority": "all"}, options=[MARSH]), [ALONE, "A winner needs…blank ones included"]),
        (
            frozen({"limits": [{"name": "Tarrega", "seats": 1, "options": ["Feld", "Vale"]}]}),
            [LOT, "Seats that Tarrega can still get: 1. Its candidates: Feld; Vale."],
        ),
    ],
)
def test_the_certificate_says_what_it_takes_to_win(question, sentences):
    assert_sentences(conditions_words(question), sentences)


def test_the_certificate_says_how_it_was_decided():
    method = ["2 seats to fill.", "Method: Approval", "Each ballot may have several marks"]
    assert_sentences(question_of(frozen(), Rule(()), "members"), ["There is no quorum.", *method, LOT])
    half = Quorum(share=Fraction(1, 2))
    assert_sentences(
        question_of(frozen(electorate="I", reserved={"II": 1}), Rule((), quorum=(half,)), "seats"),
        [half.sentence("seats"), "Only members of college I vote.", *method, "1 seat is…for college II.", LOT],
    )


def certified(outcome):
    question = frozen(
        electorate="I", reserved={"II": 1}, budget_minor=900, options=[MARSH, OptionDraft("Feld", cost_minor=5)]
    )
    result = ContestResult(outcome, count("Marsh", ties=TIE, totals={"Marsh": "4"}), (), {"II": 1})
    return contest_to_dict(question, result.to_dict(), {"public_input": "7 11", "seed": "ab", "tie_order": [2, 1]})


def test_the_certificate_holds_question_result_figures_and_lot():
    assert certified("elected") == {
        "asked": "persons",
        "method": "approval",
        "seats": 2,
        "electorate": "I",
        "reserved": [{"college": "II", "seats": 1}],
        "budget_minor": 900,
        "options": [
            {"label": "Marsh", "college": "I", "cost_minor": 0},
            {"label": "Feld", "college": "", "cost_minor": 5},
        ],
        "winners": ["Marsh"],
        "ties": [["Feld", "Vale"]],
        "vacant": {"II": 1},
        "figures": {"totals": {"Marsh": "4"}},
        "lot": {"public_input": "7 11", "seed": "ab", "tie_order": ["Feld", "Marsh"]},
    }


def test_without_quorum_the_certificate_names_no_winner():
    assert certified("no_quorum")["winners"] == []
