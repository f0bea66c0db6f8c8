"""What an association means by an election: whoever is elected has support; where there is none, the seat is empty."""

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from govern.counting.ballots import parse_ballots
from govern.counting.command import COUNTERS, PAIRED, count_ballots
from tests.rules.counting.material import approval, ranked, scores
from tests.support.selection import examples

NAMES = "ABCDE"
RANKED = ("plurality", "irv", "stv-scottish", "stv-meek", "schulze", "ranked-pairs")
ONE_SEAT = ("irv", "schulze", "ranked-pairs")
ORDERS = st.lists(st.permutations(NAMES), max_size=7).flatmap(
    lambda orders: st.tuples(*(st.integers(0, 5).map(lambda n, order=order: order[:n]) for order in orders))
)


def winners(data: dict[str, Any], method: str, seats: int) -> list[str]:
    result = count_ballots(parse_ballots(data | {"tie_order": list(data["options"])}), method, seats)
    assert result.ties == ()
    return list(result.winners)


@pytest.mark.slow
@settings(max_examples=examples(150))
@given(ORDERS, st.sampled_from(RANKED), st.integers(1, 5))
def test_whoever_is_elected_stands_on_a_ballot(orders, method, seats):
    papers: dict[str, int] = {}
    for order in orders:
        papers[">".join(order)] = papers.get(">".join(order), 0) + 1
    seats = 1 if method in ONE_SEAT else seats
    elected = winners(ranked(papers, NAMES), method, seats)
    supported = {order[0] for order in orders if order} if method == "plurality" else {n for o in orders for n in o}
    assert set(elected) <= supported
    # Nobody with support is passed over for an empty seat.
    assert len(elected) == min(seats, len(supported))


@settings(max_examples=examples(100))
@given(st.lists(st.sets(st.sampled_from(NAMES)), max_size=6), st.integers(1, 5), st.booleans())
def test_whoever_is_elected_has_a_mark_or_points(papers, seats, as_points):
    marked = set().union(*papers)
    if as_points:
        data = scores(*({name: int(name in paper) for name in NAMES} for paper in papers)) | {"options": list(NAMES)}
    else:
        data = approval({}, NAMES) | {"ballots": [{"approve": sorted(paper)} for paper in papers]}
    elected = winners(data, "score" if as_points else "approval", seats)
    assert set(elected) <= marked
    assert len(elected) == min(seats, len(marked))


@pytest.mark.parametrize("method", [*COUNTERS, *PAIRED])
@pytest.mark.parametrize("papers", [{}, {"": 3}], ids=["nobody voted", "all ballots blank"])
def test_the_lot_elects_nobody(method, papers):
    data = ranked(papers, "AB")
    if method in {"approval", "score"}:
        kind = {"approval": {"approve": []}, "score": {"scores": {}}}[method]
        data["ballots"] = [kind] * len(papers)
    assert winners(data, method, 1) == []


def test_who_stands_alone_needs_a_ballot_too():
    for method in RANKED:
        assert winners(ranked({"A": 1}), method, 1) == ["A"]


def test_equal_support_is_told_apart_by_the_opposition():
    """C over B 4 to 3, A over C and B over A 4 to 2: C over B is the weakest link of the circle, so B wins."""
    circle = {"C": 1, "B>A": 1, "A>C>B": 2, "B>A>C": 1, "C>B>A": 1, "B": 1}
    for method in ("schulze", "ranked-pairs"):
        assert winners(ranked(circle), method, 1) == ["B"]


def test_equals_on_every_ballot_are_a_tie_for_the_lot():
    """Whoever marks two as equals supports both, and has left no seat empty."""
    for method in ("schulze", "ranked-pairs"):
        assert winners(ranked({"A=B": 5}, "ABC"), method, 1) == ["A"]
