"""Which elections can be counted by hands or papers in the room, and which numbers cannot be true."""

import pytest

from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.elections.rules.freezing import freeze
from govern.voting.elections.rules.room_counts import RoomCount, check_room_count, is_added_up
from tests.rules.voting.refusals import refusal, says

THREE = ("Marsh", "Feld", "Vale")
VOTERS = 10


def frozen(method, names=THREE, counting="heads", most=None):
    options = [OptionDraft(name) for name in names]
    return freeze(ContestDraft(OptionKind.PERSONS, method, options, most=most), counting)


ONE_MARK = frozen(Method.PLURALITY)
TWO_MARKS = frozen(Method.APPROVAL, most=2)
ALONE = frozen(Method.IRV, ["Marsh"])


@pytest.mark.parametrize(
    ("question", "added_up"),
    [
        (ONE_MARK, True),
        (TWO_MARKS, True),
        (ALONE, True),
        (frozen(Method.IRV), False),
        (frozen(Method.SCORE), False),
        (frozen(Method.EQUAL_SHARES), False),
        (frozen(Method.PLURALITY, counting="weight"), False),
    ],
)
def test_totals_are_enough_only_for_marks_of_equal_weight(question, added_up):
    assert is_added_up(question) is added_up


@pytest.mark.parametrize(
    ("question", "count", "expected"),
    [
        (ONE_MARK, RoomCount({"Marsh": 4, "Feld": 3}, 7, blank=2, invalid=1), ""),
        (ONE_MARK, RoomCount({"Marsh": 4, "Feld": 3}, 7, blank=2, invalid=2), "You counted 11 ballots, but…is 10."),
        (ONE_MARK, RoomCount({"Marsh": 0}, 0), ""),
        (ONE_MARK, RoomCount({"Marsh": 0}, -1), "Each number must be 0 or more."),
        (ONE_MARK, RoomCount({"Marsh": 1}, 1, blank=-1), "Each number must be 0 or more."),
        (ONE_MARK, RoomCount({"Marsh": 1}, 1, invalid=-1), "Each number must be 0 or more."),
        (ONE_MARK, RoomCount({"Marsh": 2, "Feld": 1, "Vale": -1}, 2), "Each number must be 0 or more."),
        (
            ONE_MARK,
            RoomCount({"Marsh": 4, "Feld": 2}, 7),
            "The number of marks (6) is not possible with 7 valid ballots.",
        ),
        (
            ONE_MARK,
            RoomCount({"Marsh": 4, "Feld": 4}, 7),
            "The number of marks (8) is not possible with 7 valid ballots.",
        ),
        (TWO_MARKS, RoomCount({"Marsh": 5, "Feld": 3, "Vale": 2}, 5), ""),
        (
            TWO_MARKS,
            RoomCount({"Marsh": 5, "Feld": 3, "Vale": 3}, 5),
            "The number of marks (11) is not possible with 5 valid ballots.",
        ),
        (
            TWO_MARKS,
            RoomCount({"Marsh": 6, "Feld": 0}, 5),
            "The number of marks (6) is not possible with 5 valid ballots.",
        ),
        pytest.param(ALONE, RoomCount({"Marsh": 0}, 5), "", id="all against"),
        pytest.param(ALONE, RoomCount({"Marsh": 5}, 5), "", id="all for"),
        (ALONE, RoomCount({"Marsh": 6}, 5), "The number of marks (6) is not possible with 5 valid ballots."),
    ],
)
def test_the_numbers_must_fit_the_people_in_the_room_and_the_ballot_paper(question, count, expected):
    assert says(refusal(check_room_count, question, count, VOTERS, on_paper=False), expected)


@pytest.mark.parametrize(
    ("tellers", "expected"),
    [
        (["Ana", "Rui"], ""),
        (["Ana", "Rui", "Eva"], ""),
        ([], "Enter the names of two tellers"),
        (["Ana"], "Enter the names of two tellers"),
        (["Ana", " "], "Enter the names of two tellers"),
        (["Ana Lund", "ANA  lund"], "Enter the names of two tellers"),
        (["Ana", " marsh"], "Enter the names of two tellers who are not candidates."),
    ],
)
def test_papers_are_counted_by_two_people_who_do_not_stand(tellers, expected):
    count = RoomCount({"Marsh": 5}, 5, tellers=tellers)
    assert says(refusal(check_room_count, ONE_MARK, count, VOTERS, on_paper=True), expected)
