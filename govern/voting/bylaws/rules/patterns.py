"""Usual by-laws to begin with, one for each purpose: a new cluster changes what its statutes say otherwise. Pure.

The figures are those most associations use; none is in force until somebody adopts it. A pattern sets only what
the form shows, so that nobody adopts a value they have not seen.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.roll import BY_HEADS, BY_WEIGHT
from govern.voting.bylaws.rules.terms import Terms


@dataclass(frozen=True, slots=True)
class Pattern:
    """A by-law to begin with; ``rule`` as in a motion file, ``by_board``: the board decides, not the assembly."""

    terms: Terms
    rule: Mapping[str, Any]
    counting: str = BY_HEADS
    by_board: bool = False
    opening_days: int = 14
    review_days: int = 0


def _majority(share: str, comparison: str = "at_least", *, count: str = "heads", quorum: str = "") -> dict[str, Any]:
    """Yes against no: the share that must be reached or passed, and the share that must take part, or none."""
    criterion = {"name": "Majority", "count": count, "base": "cast", "threshold": share, "comparison": comparison}
    asked = {"count": count, "share": quorum, "comparison": "at_least"}
    return {"criteria": [criterion], "quorum": [asked] if quorum else []}


ORDINARY = _majority("1/2", "more_than", quorum="1/2")
"""More yes than no, half of the heads take part: what every body begins with."""
NAMED = Terms(ends_day_after=True)
"""The terms that named votes begin with: nobody waits for the closing day once all have voted."""
PATTERNS: Mapping[str, Pattern] = {
    "other": Pattern(replace(NAMED, purpose="other"), ORDINARY, review_days=15),
    "ordinary": Pattern(NAMED, ORDINARY, review_days=15),
    "budget": Pattern(
        replace(NAMED, purpose="budget", notice_days=14),
        _majority("1/2", "more_than", count="weight", quorum="1/2"),
        counting=BY_WEIGHT,
        review_days=15,
    ),
    "statutes": Pattern(
        replace(NAMED, purpose="statutes", notice_days=21), _majority("3/4", quorum="2/3"), opening_days=30
    ),
    "admission": Pattern(
        replace(NAMED, purpose="admission"), _majority("2/3", quorum="1/2"), by_board=True, opening_days=7
    ),
    "election": Pattern(Terms(purpose="election", notice_days=14, secrecy="secret"), _majority("1/2", "more_than")),
    "sanction": Pattern(replace(NAMED, purpose="sanction", notice_days=14), _majority("3/4", quorum="1/2")),
    "procedure": Pattern(replace(NAMED, purpose="procedure"), _majority("1/2", "more_than"), opening_days=3),
}
"""By purpose, in the order in which they are offered."""


def pattern_for(purpose: str, *, by_dues: bool) -> Pattern:
    """Return the usual by-law for a purpose. In a cluster that gives no votes ``by_dues``, each member has one."""
    pattern = PATTERNS[purpose]
    if by_dues or pattern.counting == BY_HEADS:
        return pattern
    return replace(pattern, rule=ORDINARY, counting=BY_HEADS)


def name_of_criterion(stored: str) -> str:
    """Return a criterion's name as it was typed, or in the reader's language if Govern gave it."""
    return _("Majority") if stored == "Majority" else stored
