"""Instant run-off: textbook and real counts, ties, weights, speed."""

import random
from typing import Any

import pytest

from govern.counting.ballots import parse_ballots
from govern.counting.errors import CountingError
from govern.counting.irv import count_irv
from tests.rules.counting.material import ranked, tennessee


def count(data: dict[str, Any]) -> dict[str, Any]:
    return count_irv(parse_ballots(data), 1).to_dict()


def test_tennessee():
    result = count(tennessee())
    assert result["winners"] == ["Knoxville"]
    assert [each["excluded"] for each in result["rounds"]] == [["Chattanooga"], ["Nashville"], []]
    assert result["totals"] == {"Memphis": "42", "Knoxville": "58"}


def test_ireland_1990():
    """The official count: Currie's papers made Mary Robinson president."""
    result = count(
        ranked({"R": 612_265, "L": 694_484, "C>L": 36_789, "C>R": 205_565, "C": 25_548}),
    )
    assert result["winners"] == ["R"]
    assert result["rounds"] == [
        {"totals": {"C": "267902", "L": "694484", "R": "612265"}, "excluded": ["C"], "exhausted": "0"},
        {"totals": {"L": "731273", "R": "817830"}, "excluded": [], "exhausted": "25548"},
    ]
    assert result["steps"] == [
        "Round 1: C is last with 267902 and is excluded.",
        "Round 2: R has 817830 of 1549103 and is elected.",
    ]


def test_burlington_2009():
    papers = {"M>K>W": 1332, "M>W>K": 767, "M": 455, "K>M>W": 2043, "K>W>M": 371, "K": 568}
    papers |= {"W>M>K": 1513, "W>K>M": 495, "W": 1289}
    result = count(ranked(papers))
    assert (result["winners"], result["totals"]) == (["K"], {"K": "4314", "W": "4064"})


def test_a_last_tie_of_two_stays_open():
    result = count(ranked({"A": 5, "B": 5}))
    assert (result["winners"], result["ties"]) == ([], [["A", "B"]])
    assert result["rounds"] == [{"totals": {"A": "5", "B": "5"}, "excluded": [], "exhausted": "0"}]
    assert "The count stops here" in result["steps"][-1]


def test_the_tie_order_says_who_goes():
    for order, winner in ((["A", "B"], "A"), (["B", "A"], "B")):
        result = count(ranked({"A": 5, "B": 5}, tie_order=order))
        assert (result["winners"], result["ties"]) == ([winner], [])
        assert result["rounds"][0]["excluded"] == [{"A", "B"}.difference([winner]).pop()]


def test_an_exclusion_tie_that_decides_stays_open():
    """B and C are last; without B the papers make C win, and the other way round."""
    result = count(ranked({"A": 5, "B>C": 3, "C>B": 3}))
    assert (result["winners"], result["ties"]) == ([], [["B", "C"]])


def test_an_exclusion_tie_that_decides_nothing_goes_on():
    """B and C are last with 3 each against D's 4; whoever goes, the papers go to A."""
    result = count(ranked({"A": 5, "B>A": 3, "C>A": 3, "D": 4}))
    assert (result["winners"], result["ties"]) == (["A"], [])
    assert any("it does not change who is elected" in step for step in result["steps"])


def test_those_who_cannot_overtake_go_together():
    result = count(ranked({"A": 5, "B": 4, "C>B": 1, "D>B": 1, "E": 0 + 3}))
    assert result["rounds"][0]["excluded"] == ["C", "D"]
    with_order = count(ranked({"A": 5, "B": 4, "C>B": 1, "D>B": 1, "E": 3}, tie_order=list("ABCDE")))
    assert [each["excluded"] for each in with_order["rounds"][:2]] == [["D"], ["C"]]


def test_half_is_not_more_than_half():
    result = count(ranked({"A": 4, "B": 3, "C>B": 1}))
    assert (result["winners"], result["ties"]) == ([], [["A", "B"]])
    assert len(result["rounds"]) == 2


def test_weights_and_blank_papers():
    data = ranked({"A": 1, "B": 1, "": 4})
    data["ballots"][0]["weight"] = "3/2"
    result = count(data)
    assert (result["winners"], result["totals"]) == (["A"], {"A": "3/2", "B": "1"})
    assert result["rounds"][0]["exhausted"] == "4"


def test_equal_ranks_several_seats_and_other_papers_are_refused():
    with pytest.raises(CountingError, match="ranks options equally"):
        count(ranked({"A=B": 1}))
    with pytest.raises(CountingError, match="fills one seat"):
        count_irv(parse_ballots(ranked({"A": 1, "B": 1})), 2)
    data = ranked({"A": 1})
    data["ballots"].append({"approve": ["A"]})
    with pytest.raises(CountingError, match=r"ballots\[1\]: has approve"):
        count(data)


def brute_winner(papers: list[tuple[str, ...]], options: str) -> str | None:
    """The definition, paper by paper; None where a tie for exclusion comes up."""
    live = set(options)
    while True:
        tops = [next((letter for letter in paper if letter in live), None) for paper in papers]
        totals = {letter: tops.count(letter) for letter in sorted(live)}
        best = max(totals, key=totals.__getitem__)
        if totals[best] * 2 > sum(totals.values()):
            return best
        worst = [letter for letter, total in totals.items() if total == min(totals.values())]
        if len(worst) > 1:
            return None
        live.remove(worst[0])


def test_against_the_definition_on_random_papers():
    dice = random.Random(7)  # noqa: S311 - papers for a test
    compared = 0
    for _ in range(300):
        papers = [tuple(dice.sample("ABCDE", dice.randint(1, 5))) for _ in range(dice.randint(5, 60))]
        data = ranked({}, "ABCDE")
        data["ballots"] = [{"ranking": [[letter] for letter in paper]} for paper in papers]
        expected = brute_winner(papers, "ABCDE")
        if expected is not None:
            compared += 1
            assert count(data)["winners"] == [expected]
    assert compared > 100


def test_a_million_papers_are_counted():
    """Ended at all: the benchmark says how fast."""
    dice = random.Random(1)  # noqa: S311 - papers for a test
    papers: dict[str, int] = {}
    for _ in range(20_000):
        order = ">".join(dice.sample("ABCDEFGHIJ", 6))
        papers[order] = papers.get(order, 0) + 50
    ballots = parse_ballots(ranked(papers, "ABCDEFGHIJ"))
    assert ballots.total() == 1_000_000
    assert len(count_irv(ballots, 1).winners) == 1
