"""What is said of a tie, from the real count of each method."""

import pytest

from govern.counting.ballots import parse_ballots
from govern.counting.command import count_ballots
from govern.voting.votes.rules.ties import describe_ties

LOT = "There was a tie. It was decided by lot."
ON_THE_WAY = "A tie during the count was decided by lot."
EARLIER = "A tie during the count was decided by the totals of an earlier stage."
AGAIN = "There was a tie. It will be decided by a further round of voting."


def said(method, papers, *, seats=1, outcome="elected", **conditions):
    """``papers``: one word for each ballot, with a letter for each mark or rank."""
    ballots = [{"ranking": [[letter] for letter in paper]} for paper in papers.split()]
    if method == "approval":
        ballots = [{"approve": list(paper)} for paper in papers.split()]
    file = {"format": "govern-ballots/1", "options": list("ABC"), "tie_order": list("CBA"), "ballots": ballots}
    count = count_ballots(parse_ballots(file | conditions, "vote"), method, seats)
    return describe_ties({"outcome": outcome, "count": count.to_dict()})


@pytest.mark.parametrize("method", ["approval", "irv", "schulze", "ranked-pairs", "stv-scottish", "stv-meek"])
def test_each_method_says_that_the_lot_decided_and_only_then(method):
    assert said(method, "A A B B") == [ON_THE_WAY if method.startswith(("irv", "stv")) else LOT]
    assert said(method, "A A A A B B C") == []


def test_the_lot_among_colleagues_and_among_equal_duels_is_said_too():
    limits = [{"name": "Clinic", "seats": 1, "options": ["A", "B"]}]
    assert said("approval", "AB AB C", seats=2, limits=limits) == [LOT]
    assert said("ranked-pairs", "ABC BCA CAB") == [ON_THE_WAY]


def test_other_ways_to_break_a_tie_are_not_called_a_lot():
    assert said("stv-scottish", "A A A B B CB") == [EARLIER]
    assert said("approval", "A B", repeat_tie=True) == [AGAIN]


def test_equal_winners_a_missed_quorum_and_a_motion_have_no_tie_to_break():
    assert said("approval", "A B", seats=2) == []
    assert said("approval", "A B", outcome="no_quorum") == []
    assert describe_ties({"outcome": "rejected", "count": 2, "criteria": []}) == []
