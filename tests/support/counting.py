"""Ballots and rules that several tests count."""

from hypothesis import strategies as st

from govern.counting.pb import Budget
from govern.people.members.rules.status import MemberStatus
from govern.people.members.rules.voting_rights import RollMember

WIKIPEDIA = {
    "A>C>B>E>D": 5,
    "A>D>E>C>B": 5,
    "B>E>D>A>C": 8,
    "C>A>B>E>D": 3,
    "C>A>E>B>D": 7,
    "C>B>A>D>E": 2,
    "D>C>E>B>A": 7,
    "E>B>A>D>C": 8,
}
LEGRAND = {
    "A>C>E>D>B": 98,
    "B>A>E>C>D": 64,
    "B>A>E>D>C": 12,
    "B>E>A>C>D": 98,
    "B>E>A>D>C": 13,
    "B>E>D>A>C": 125,
    "C>A>E>D>B": 124,
    "C>E>A>D>B": 76,
    "D>A>B>E>C": 21,
    "D>B>A>E>C": 30,
    "D>B>E>C>A": 98,
    "D>C>A>B>E": 139,
    "D>C>B>A>E": 23,
}


VOTE = st.sampled_from(["yes", "no", "abstain", "blank", "invalid", None])
SHARE = st.sampled_from(["0", "1/5", "1/3", "1/2", "2/3", "3/4", "1"])
SCOPE = st.sampled_from([None, "college:I", "college:II"])
COUNT = st.sampled_from(["heads", "weight"])
ELECTOR = st.fixed_dictionaries(
    {
        "vote": VOTE,
        "college": st.sampled_from(["I", "II", None]),
        "weight": st.sampled_from([1, 2, "3", "1/2"]),
        "recused": st.sampled_from([False, False, True]),
    }
)
CRITERION = st.fixed_dictionaries(
    {
        "name": st.just("c"),
        "of": st.sampled_from(["yes", "yes", "no"]),
        "count": COUNT,
        "within": SCOPE,
        "base": st.sampled_from(["cast", "present", "entitled"]),
        "threshold": SHARE,
        "comparison": st.sampled_from(["at_least", "more_than", "at_most"]),
    }
)
QUORUM = st.fixed_dictionaries(
    {
        "count": COUNT,
        "share": st.one_of(st.none(), SHARE),
        "number": st.integers(0, 6),
        "whichever": st.sampled_from(["greater", "less"]),
        "comparison": st.sampled_from(["at_least", "more_than"]),
        "within": st.one_of(SCOPE, st.just("each_college")),
    }
)
RULE = st.fixed_dictionaries(
    {
        "criteria": st.lists(CRITERION, min_size=1, max_size=2),
        "quorum": st.lists(QUORUM, max_size=2),
        "tie": st.sampled_from(["rejected", "casting_vote"]),
    },
    optional={
        "colleges": st.fixed_dictionaries({"needed": st.integers(1, 2), "count": COUNT}),
        "blocking_minority": st.fixed_dictionaries({"heads": st.integers(1, 4)}),
    },
)


def made(budget: int, costs: dict[str, int], *votes: str) -> Budget:
    """A budget in whole currency units; each vote names its projects by letter."""
    found = Budget("city.pb", "", budget * 100, tuple(costs), tuple(cost * 100 for cost in costs.values()))
    for vote in votes:
        marks = tuple(sorted(list(costs).index(letter) for letter in vote))
        found.votes[marks] = found.votes.get(marks, 0) + 1
    return found


MEMBER = RollMember(
    id=1,
    code="M01",
    name="Alpha",
    category_code="HOS",
    category_name="Hospitals",
    college_code="I",
    status=MemberStatus.ACTIVE,
    needs_mandate=False,
    public_body=False,
)
