"""The by-laws of the Aurel Coast cluster as data: each rule as ``govern count`` reads it."""

from fractions import Fraction
from typing import Any, NamedTuple

from govern.counting.rule import Quorum
from govern.voting.bylaws.rules.terms import SecondCall, Terms


class Bylaw(NamedTuple):
    """A rule profile to adopt: name, body code, counting (heads or weight), the rule, its source, its terms."""

    name: str
    body: str
    counting: str
    rule: dict[str, Any]
    source: str
    terms: Terms = Terms()
    mandate_days: int = 0


def _criterion(name: str, threshold: str, comparison: str, **more: str) -> dict[str, Any]:
    return {"name": name, "count": "heads", "base": "cast", "threshold": threshold, "comparison": comparison} | more


def _quorum(share: str, **more: str) -> dict[str, Any]:
    return {"count": "heads", "share": share, "comparison": "at_least"} | more


BYLAWS = {
    "standard": Bylaw(
        "Adoption of a standard",
        "GA",
        "heads",
        {
            "criteria": [
                _criterion("All members", "2/3", "at_least"),
                _criterion("The bound college", "1/2", "more_than", within="college:I"),
            ],
            "quorum": [_quorum("1/2"), _quorum("1/3", within="each_college")],
        },
        "Statutes, article 21",
        Terms(consultation_days=60),
    ),
    "budget": Bylaw(
        "Budget and co-funded lines",
        "GA",
        "weight",
        {
            "criteria": [_criterion("Votes", "1/2", "more_than", count="weight")],
            "colleges": {"needed": 2, "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"},
            "quorum": [_quorum("1/2", count="weight")],
            "category_cap": "1/3",
        },
        "Statutes, article 23",
        Terms(purpose="budget"),
    ),
    "statutes": Bylaw(
        "Change of the statutes",
        "GA",
        "heads",
        {"criteria": [_criterion("Members", "3/4", "at_least")], "quorum": [_quorum("2/3")]},
        "Statutes, article 30",
        Terms(
            purpose="statutes",
            mandate_number=True,
            second_call=SecondCall(after_days=14, opening_days=12, quorum=(Quorum(share=Fraction(1, 3)),)),
        ),
        mandate_days=30,
    ),
    "admission": Bylaw(
        "Admission of a member",
        "BOARD",
        "heads",
        {"criteria": [_criterion("Seats", "2/3", "at_least")], "quorum": [_quorum("1/2")]},
        "Statutes, article 7",
        Terms(purpose="admission"),
    ),
    "admission-appeal": Bylaw(
        "Appeal against a refused admission",
        "GA",
        "heads",
        {"criteria": [_criterion("Members", "2/3", "at_least")], "quorum": [_quorum("1/3")]},
        "Statutes, article 8",
        Terms(purpose="admission"),
    ),
    "election": Bylaw(
        "Election to the board",
        "GA",
        "heads",
        {"criteria": [_criterion("Seats", "1/2", "more_than")], "quorum": []},
        "Statutes, article 12",
        Terms(purpose="election"),
    ),
    "board-election": Bylaw(
        "Secret election to the board",
        "GA",
        "heads",
        {"criteria": [_criterion("Seats", "1/2", "more_than")], "quorum": []},
        "Statutes, article 12",
        Terms(purpose="election", secrecy="secret", voters_stand=True),
    ),
}
