"""How few can carry a motion and how many always do, compared with trying every way to vote."""

from collections import Counter
from dataclasses import replace
from fractions import Fraction
from itertools import combinations

import pytest

from govern.counting.electors import Elector
from govern.counting.motion import count_motion
from govern.counting.rule import Colleges, Criterion, Quorum, Rule
from govern.voting.bylaws.rules.simulation import Voice, simulate

HALF = Fraction(1, 2)
HEADS = Criterion("Heads", "heads", "cast", HALF, "more_than")
WEIGHT = Criterion("Weight", "weight", "cast", HALF, "more_than")
TWO_THIRDS = replace(WEIGHT, threshold=Fraction(2, 3), comparison="at_least")
FEW_AGAINST = Criterion("Against", "weight", "entitled", Fraction(1, 4), "at_most", of="no")
RULES = {
    "heads": Rule((HEADS,)),
    "weight": Rule((WEIGHT,)),
    "both": Rule((HEADS, TWO_THIRDS)),
    "chair, heads": Rule((HEADS,), tie="casting_vote"),
    "chair, weight": Rule((WEIGHT,), tie="casting_vote"),
    "few against": Rule((FEW_AGAINST,)),
    "one college": Rule((HEADS, replace(WEIGHT, within="college:II"))),
    "either college": Rule((WEIGHT,), colleges=Colleges(1)),
    "both colleges": Rule((WEIGHT,), colleges=Colleges(2)),
    "blocking": Rule((replace(TWO_THIRDS, threshold=Fraction(9, 10)),), blocking_heads=3),
    "blocking, heads": Rule((HEADS, TWO_THIRDS), blocking_heads=4),
    "capped": Rule((WEIGHT,), weight_cap=Fraction(1, 5)),
}
ROLLS = {
    "one large": [("II", 1), ("I", 6), ("II", 2), ("I", 1), ("II", 1), ("II", 1)],
    "two large": [("I", 3), ("I", 3), ("II", 1), ("II", 1)],
}


def carries(rule, roll, supporters):
    """The first elector is the chair."""
    electors = [
        Elector(str(at), "yes" if at in supporters else "no", college=college, weight=Fraction(weight), casting=at == 0)
        for at, (college, weight) in enumerate(roll)
    ]
    return count_motion(rule, electors).outcome == "adopted"


@pytest.mark.parametrize("roll", ROLLS.values(), ids=ROLLS)
@pytest.mark.parametrize("rule", RULES.values(), ids=RULES)
def test_the_figures_are_exact(rule, roll):
    found = simulate(rule, [Voice(college, None, weight, casting=at == 0) for at, (college, weight) in enumerate(roll)])

    def outcomes(size):
        return (carries(rule, roll, chosen) for chosen in combinations(range(len(roll)), size))

    assert (found.heads, found.votes) == (len(roll), sum(weight for _college, weight in roll))
    assert any(outcomes(found.least))
    assert not any(outcomes(found.least - 1))
    assert all(outcomes(found.sure))
    assert not all(outcomes(found.sure - 1))
    assert Counter(found.coalition).total() == found.least


EIGHT = [Voice(None, "HOS", 1) for _member in range(8)]
QUORUM_ONLY = "Abstentions count only towards the quorum."


@pytest.mark.parametrize(
    ("rule", "voices", "sentence"),
    [
        (
            RULES["heads"],
            EIGHT,
            (
                "Abstentions count only towards the quorum. If 2 abstain, it is enough for 4 of the other 6 to vote in "
                "favour."
            ),
        ),
        (RULES["heads"], EIGHT[:3], QUORUM_ONLY),
        (RULES["weight"], EIGHT, QUORUM_ONLY),
        (RULES["both"], EIGHT, QUORUM_ONLY),
        (Rule((HEADS,), colleges=Colleges(1)), EIGHT, QUORUM_ONLY),
        (Rule((replace(HEADS, within="college:I"),)), EIGHT, QUORUM_ONLY),
        (Rule((replace(HEADS, base="present"),)), EIGHT, "An abstention has the same effect as a vote against."),
        (RULES["heads"], EIGHT, "If everybody votes and nobody abstains, at least 5 of 8 members must vote in favour."),
        (
            Rule((HEADS,), colleges=Colleges(1)),
            EIGHT,
            "With this list of voters, the motion cannot pass even if everybody agrees.",
        ),
        (
            RULES["weight"],
            [Voice("I", None, 3), Voice(None, None, 1), Voice(None, None, 1)],
            "Smallest group that can pass a motion: 0 of 2 outside the colleges and 1 of 1 in college I.",
        ),
    ],
)
def test_the_preview_says(rule, voices, sentence):
    assert sentence in simulate(rule, voices).sentences


def test_of_an_election_only_the_quorum_and_the_shares_are_known():
    found = simulate(Rule((), quorum=(Quorum(share=HALF),), category_cap=HALF), EIGHT, limit=Fraction(2, 3))
    assert (found.heads, found.votes, found.least, found.sure) == (8, 8, None, None)
    assert found.sentences == ["Quorum: at least 4 of 8 members."]
    assert [(share.name, share.weight, share.limit) for share in found.shares] == [("HOS", 8, HALF)]
