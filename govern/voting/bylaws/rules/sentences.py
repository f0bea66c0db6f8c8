"""A by-law as plain sentences: what the ballot, the check page, the result and the certificate print. Pure.

Each sentence stands with the parameter it belongs to (``terms``, ``govern.counting.rule``); here is their order.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
lazy from difflib import SequenceMatcher

from govern.counting.parameters import Choice, Declared, Kind, Whole, declare
from govern.counting.rule import Rule
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.voting.bylaws.rules.choices import COUNTING, METHOD_EXPLANATIONS, METHODS, WEIGHED
from govern.voting.bylaws.rules.terms import DAYS, MOST_DAYS, Terms, days

COURSE = ("who", "count", "election", "when", "ballot", "again", "after")
"""The parts of a by-law in the order in which a vote meets them."""


@dataclass(frozen=True, slots=True)
class Bylaw(Declared):
    """Everything a rule profile says. ``noun``: members or seats; ``body``: the name of the body that votes.

    ``question``: how a vote between options is decided, in sentences that stand in place of those of a motion.
    """

    rule: Rule
    terms: Terms
    counting: str = declare(
        Choice(COUNTING), _("Votes per member"), lambda counting, _of: WEIGHED[counting], part="who"
    )
    body: str = declare(Kind(), _("Who decides"), part="who")
    noun: str = "members"
    opening_days: int = declare(
        Whole(most=MOST_DAYS),
        _("Voting period (days)"),
        lambda n, _of: _("A vote is usually open %(days)s.", days=days(n)),
        default=14,
        part="when",
    )
    review_days: int = declare(
        DAYS,
        _("Department review period (days)"),
        lambda n, _of: n and _("Departments concerned have %(days)s to review what is adopted.", days=days(n)),
        default=0,
        part="after",
    )
    mandate_days: int = declare(
        DAYS,
        _("Minimum voting period (days) where a member needs a resolution of its own governing body"),
        lambda n, _of: (
            n and _("It is open at least %(days)s where a member needs a resolution of its own organ.", days=days(n))
        ),
        default=0,
        part="when",
    )
    question: Sequence[str] = ()


def sentences(bylaw: Bylaw) -> list[str]:
    """Return the whole by-law in the order in which a vote meets it: who, how it is counted, when, what follows."""
    lines: list[str] = []
    for part in COURSE:
        if part == "count":
            lines += deciding(bylaw)
        lines += bylaw.terms.said(bylaw, part)
        lines += bylaw.said(bylaw, part)
    return lines


def sentences_alone(bylaw: Bylaw) -> list[str]:
    """Return a by-law as it reads without a particular vote. One for elections leaves out the majority for motions."""
    terms = bylaw.terms
    if terms.method != "motion":
        return sentences(replace(bylaw, review_days=0))
    if terms.purpose != "election":
        return sentences(bylaw)
    open_yet = _("Each election sets its own method and the number of seats.")
    return sentences(replace(bylaw, review_days=0, question=(*bylaw.rule.quorums(bylaw.noun), open_yet)))


def deciding(bylaw: Bylaw) -> list[str]:
    """Return the sentences that decide the result: quorum and majorities, or how seats are filled."""
    if bylaw.question:
        return list(bylaw.question)
    if bylaw.terms.method == "motion":
        return bylaw.rule.sentences(bylaw.noun)
    return [*bylaw.rule.quorums(bylaw.noun), *_election(bylaw.terms)]


def provisos(bylaw: Bylaw) -> list[str]:
    """Return what qualifies the majority and quorum of a vote that may yet be held online or in a meeting."""
    if not bylaw.terms.binding:
        return [_("The result is advice and not binding.")]
    return list(bylaw.terms.said(bylaw, "count"))


def _election(terms: Terms) -> list[str]:
    method = _("Method: %(method)s.", method=METHODS[terms.method])
    if terms.method == "equal-shares":
        return [method, METHOD_EXPLANATIONS[terms.method]]
    return [
        ngettext("%(num)s seat to fill.", "%(num)s seats to fill.", terms.seats),
        method,
        METHOD_EXPLANATIONS[terms.method],
    ]


def compare(before: Sequence[str], after: Sequence[str]) -> list[tuple[str, str]]:
    """Compare two versions of a by-law: return each sentence behind its fate, "same", "added" or "removed"."""
    changes: list[tuple[str, str]] = []
    matcher = SequenceMatcher(None, before, after, autojunk=False)
    for operation, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        old_lines = before[old_start:old_end]
        if operation == "equal":
            changes += [("same", line) for line in old_lines]
        else:
            changes += [("removed", line) for line in old_lines]
            changes += [("added", line) for line in after[new_start:new_end]]
    return changes
