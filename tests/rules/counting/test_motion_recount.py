"""An independent recount of motions, written from the public description alone: loops, one elector at a time."""

from fractions import Fraction
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from govern.counting.electors import parse_motion
from govern.counting.motion import count_motion
from tests.support.counting import ELECTOR, RULE
from tests.support.selection import examples


def brute_sum(electors: list[dict[str, Any]], how: str, votes: list[Any], within: str | None) -> Fraction:
    total = Fraction(0)
    for elector in electors:
        inside = within is None or within == f"college:{elector['college']}"
        if not elector["recused"] and inside and elector["vote"] in votes:
            total += 1 if how == "heads" else Fraction(elector["weight"])
    return total


TOOK = ["yes", "no", "abstain", "blank", "invalid"]
BASES = {"cast": ["yes", "no"], "present": ["yes", "no", "abstain", "blank"], "entitled": [*TOOK, None]}


def brute_compare(value: Fraction, comparison: str, needed: Fraction) -> bool:
    return {"at_least": value >= needed, "more_than": value > needed, "at_most": value <= needed}[comparison]


def brute_quorum(electors: list[dict[str, Any]], quorum: dict[str, Any]) -> bool:
    scopes = [quorum["within"]]
    if quorum["within"] == "each_college":
        scopes = sorted({f"college:{e['college']}" for e in electors if e["college"] and not e["recused"]})
    for scope in scopes:
        entitled = brute_sum(electors, quorum["count"], BASES["entitled"], scope)
        needed = Fraction(quorum["number"])
        if quorum["share"] is not None:
            by_share = Fraction(quorum["share"]) * entitled
            needed = max(needed, by_share) if quorum["whichever"] == "greater" else min(needed, by_share)
        if not brute_compare(brute_sum(electors, quorum["count"], TOOK, scope), quorum["comparison"], needed):
            return False
    return True


def brute_criterion(electors: list[dict[str, Any]], c: dict[str, Any], blocking: int | None) -> bool:
    base = brute_sum(electors, c["count"], BASES[c["base"]], c["within"])
    value = brute_sum(electors, c["count"], [c["of"]], c["within"])
    needed = Fraction(c["threshold"]) * base
    holds = base > 0 and brute_compare(value, c["comparison"], needed)
    against = sum(1 for e in electors if not e["recused"] and e["vote"] != "yes")
    if base > 0 and c["count"] == "weight" and blocking is not None and against < blocking:
        holds = True
    return holds


def brute_tie(electors: list[dict[str, Any]], criteria: list[dict[str, Any]]) -> bool:
    """As many yes as no, where more than half of yes and no was all that was asked for."""
    c = criteria[0]
    asked = (len(criteria), c["of"], c["base"], c["threshold"], c["comparison"])
    if asked != (1, "yes", "cast", "1/2", "more_than"):
        return False
    yes, no = (brute_sum(electors, c["count"], [vote], c["within"]) for vote in ("yes", "no"))
    return yes == no > 0


def brute_outcome(data: dict[str, Any]) -> str:
    rule, electors = data["rule"], data["electors"]
    if not all(brute_quorum(electors, quorum) for quorum in rule["quorum"]):
        return "no_quorum"
    blocking = rule.get("blocking_minority", {}).get("heads")
    counted = [brute_criterion(electors, c, blocking) for c in rule["criteria"]]
    colleges = rule.get("colleges")
    enough = True
    if colleges:
        agree = 0
        for name in {e["college"] for e in electors} - {None}:
            yes = brute_sum(electors, colleges["count"], ["yes"], f"college:{name}")
            agree += yes > brute_sum(electors, colleges["count"], ["no"], f"college:{name}")
        enough = agree >= colleges["needed"]
    holds = all(counted) and enough
    tie = brute_tie(electors, rule["criteria"]) and not all(counted)
    if not tie or not enough or rule["tie"] == "rejected":
        return "adopted" if holds else "rejected"
    casting = [e["vote"] for e in electors if e["casting"] and not e["recused"]]
    return {"yes": "adopted", "no": "rejected"}.get(casting[0] if casting else None, "rejected")


@pytest.mark.slow
@settings(max_examples=examples(800))
@given(st.lists(ELECTOR, max_size=12), RULE, st.integers(0, 11))
def test_an_independent_recount_agrees(electors, rule, casting):
    for number, elector in enumerate(electors):
        elector |= {"id": f"E{number}", "casting": number == casting}
    data = {"format": "govern-motion/1", "rule": rule, "electors": electors}
    read = parse_motion(data)
    assert count_motion(read.rule, read.electors).outcome == brute_outcome(data)
