"""What statutes add to a method: more than half, a repeat before the lot, the limit for one organisation."""

import random

import pytest

from govern.counting.ballots import parse_ballots
from govern.counting.command import count_ballots
from govern.counting.errors import CountingError

HALF, REPEAT, LOT = {"majority": "valid"}, {"repeat_tie": True}, {"tie_order": list("DCBA")}
ONE_OF_AB = {"limits": [{"name": "General", "seats": 1, "options": ["A", "B"]}]}


def count(piles, seats=1, method="approval", **asked):
    """``piles``: such as "AB3 C2 -1", the names marked or ranked and on how many ballots."""
    ballots = []
    for pile in piles.split():
        names = list(pile[:-1].strip("-"))
        said = {"approve": names} if method == "approval" else {"ranking": [[name] for name in names]}
        ballots.append(said | {"count": int(pile[-1])})
    file = {"format": "govern-ballots/1", "options": list("ABCD"), "ballots": ballots} | asked
    return count_ballots(parse_ballots(file), method, seats)


@pytest.mark.parametrize(
    ("piles", "seats", "asked", "winners", "further"),
    [
        ("A4 B2 C1 -5", 1, HALF, "A", None),
        ("A4 B2 C1 -1", 1, {"majority": "all"}, "", ("majority", 1, "AB")),
        ("A3 B2 C1", 1, HALF | LOT, "", ("majority", 1, "AB")),
        ("A3 B2 C2", 1, HALF | LOT, "", ("majority", 1, "ABC")),
        ("A2 B2 C1", 1, LOT, "B", None),
        ("A2 B2 C1", 1, LOT | REPEAT, "", ("tie", 1, "AB")),
        ("AB3 AC3 A1", 2, HALF, "A", ("majority", 1, "BC")),
        ("ABC4 AB1 A1 D1", 2, HALF | ONE_OF_AB, "AC", None),
        ("AB4 AC2 D1", 2, HALF | ONE_OF_AB, "A", ("majority", 1, "CD")),
        ("AB2 C1", 2, ONE_OF_AB | LOT, "BC", None),
        ("AB2 C1", 2, ONE_OF_AB | LOT | REPEAT, "C", ("tie", 1, "AB")),
        ("A4 B3 C1", 1, HALF | {"withdrawn": ["A"]}, "", ("majority", 1, "BC")),
        ("", 1, HALF | {"counted": {"marks": {"A": 5, "B": 4}, "valid": 9, "blank": 3}}, "A", None),
        ("A3 B2 C1 D1", 2, HALF | {"reserved": [{"seats": 1, "options": ["D"]}]}, "", ("majority", 2, "ABCD")),
    ],
)
def test_who_is_elected_and_who_stands_again(piles, seats, asked, winners, further):
    result = count(piles, seats, **asked)
    again = result.figures.get("further")
    assert "".join(result.winners) == winners
    assert (again and (again["for"], again["seats"], "".join(again["options"]))) == further


def test_colleagues_with_the_same_total_stay_tied_without_a_lot():
    result = count("AB2 C1", 2, **ONE_OF_AB)
    assert (result.winners, result.ties) == (("C",), (("A", "B"),))


@pytest.mark.parametrize("method", ["stv-scottish", "stv-meek"])
def test_rankings_go_on_past_whoever_is_over_the_limit(method):
    result = count("ABC5 BAC4 D2 C1", 2, method, **ONE_OF_AB)
    assert (set(result.winners), result.figures["passed_over"]) == ({"A", "C"}, ["B"])


@pytest.mark.parametrize("method", ["irv", "schulze", "ranked-pairs", "stv-scottish", "stv-meek", "plurality"])
def test_rankings_go_on_past_whoever_withdrew(method):
    assert count("AC3 B2 C1", 1, method, withdrawn=["A"]).winners == ("C",)


@pytest.mark.parametrize(("yes", "no", "elected"), [(1, 1, False), (2, 1, True), (1, 5, False)])
def test_one_person_needs_more_for_than_against(yes, no, elected):
    ballots = [{"approve": ["A"], "count": yes}, {"against": ["A"], "count": no}, {"approve": [], "count": 6}]
    result = count("", 1, "irv", options=["A"], for_and_against=True, ballots=ballots, **HALF)
    assert (bool(result.winners), result.figures["against"], "further" in result.figures) == (elected, str(no), False)


@pytest.mark.parametrize(
    ("method", "asked", "where"),
    [
        ("irv", HALF, "majority"),
        ("approval", {"majority": "most"}, "majority"),
        ("approval", {"for_and_against": True}, "for_and_against"),
        ("approval", {"withdrawn": list("ABCD")}, "withdrawn"),
        ("approval", {"limits": [{"name": "X", "seats": 1, "options": ["E"]}]}, "limits[0].options[0]"),
        ("approval", {"counted": {"marks": {"A": 3}, "valid": 2}}, "counted.marks.A"),
        ("plurality", {"counted": {"marks": {"A": 2, "B": 2}, "valid": 3}}, "counted"),
    ],
)
def test_what_cannot_hold_is_refused_at_its_place(method, asked, where):
    with pytest.raises(CountingError) as refused:
        count("A1", 1, method, **asked)
    assert [fault.where for fault in refused.value.faults] == [where]


@pytest.mark.slow
def test_nobody_wins_without_the_majority_or_over_the_limit_and_no_seat_is_lost():
    draw = random.Random(26)  # noqa: S311 - seeded cases
    for _case in range(1500):
        piles = [(draw.sample("ABCD", draw.randint(1, 3)), draw.randint(1, 3)) for _pile in range(4)]
        seats, room, theirs = draw.randint(1, 3), draw.randint(0, 2), draw.sample("ABCD", 3)
        limits = [{"name": "General", "seats": room, "options": theirs}]
        written = " ".join(f"{''.join(names)}{number}" for names, number in piles)
        result = count(written, seats, limits=limits, **HALF | LOT)
        able = {name for name in "ABCD" if 2 * int(result.figures["totals"][name]) > sum(n for _names, n in piles)}
        assert set(result.winners) <= able
        assert len(set(result.winners) & set(theirs)) <= room
        assert len(result.winners) == min(seats, len(able - set(theirs)) + min(room, len(able & set(theirs))))
