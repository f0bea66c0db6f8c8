"""What a ballot says about the majority that a motion needs."""

from fractions import Fraction

import pytest

from govern.counting.rule import Criterion, Rule
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.routes.labels import majority


@pytest.mark.parametrize(
    ("base", "whole"),
    [
        ("cast", "those voting for or against"),
        ("present", "the votes, including abstentions,"),
    ],
)
def test_the_ballot_says_whether_abstentions_count(app, base, whole):
    criterion = Criterion(name="Majority", count="heads", base=base, threshold=Fraction(1, 2), comparison="more_than")
    words = majority(Rule(criteria=(criterion,)), BodyKind.ASSEMBLY)
    assert words == f"It passes if more than half of {whole} are in favour."
