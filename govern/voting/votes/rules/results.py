"""What stored results say, whatever the vote asked: results of every version stay readable. Pure."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from govern.counting.motion import CollegeResult, CriterionResult, MotionResult, QuorumResult
from govern.counting.parameters import EACH_COLLEGE
from govern.counting.rule import Rule
from govern.counting.versions import figures_of, version_of


def count_of(result: Mapping[str, Any]) -> int:
    """Which count made a stored result; one between options names it with its own count."""
    return version_of(result if _is_motion(result) else result["count"])


def recountable(result: Mapping[str, Any]) -> Mapping[str, Any]:
    """What a recount must give again: outcome and figures, not the sentences that explain them."""
    return figures_of(result) if _is_motion(result) else {**result, "count": figures_of(result["count"])}


def correction(result: Mapping[str, Any], again: Mapping[str, Any]) -> str:
    """What a later count gives where it decides otherwise, in a sentence; nothing where it decides the same.

    The same winners in another order are no other decision.
    """
    same = result["outcome"] == again["outcome"] and sorted(winners_of(result)) == sorted(winners_of(again))
    return "" if same else f"declared as {_decided(result)}; by today's count it is {_decided(again)}."


def winners_of(result: Mapping[str, Any]) -> Sequence[str]:
    """Who won by a stored result; nobody on a motion, and nobody without quorum."""
    none = _is_motion(result) or result["outcome"] == "no_quorum"
    won: Sequence[str] = [] if none else result["count"]["winners"]
    return won


def _decided(result: Mapping[str, Any]) -> str:
    """What a result decides: its outcome, and of a vote between options who won."""
    won = winners_of(result)
    return " ".join([result["outcome"].replace("_", " "), *([f"({'; '.join(won)})"] if won else [])])


def read_motion_result(rule: Rule, result: Mapping[str, Any]) -> MotionResult:
    """The figures of a motion's stored result, as its count gave them under ``rule``."""
    return MotionResult(
        outcome=result["outcome"],
        criteria=tuple(CriterionResult(**_exact(each, "name", "holds")) for each in result["criteria"]),
        quorum=tuple(
            QuorumResult(**_exact(each, "count", "within", "holds"), strict=_is_strict(rule, **each))
            for each in result["quorum"]
        ),
        colleges=tuple(CollegeResult(**_exact(each, "college", "holds")) for each in result["colleges"]),
        steps=tuple(result["steps"]),
        version=version_of(result),
    )


def _exact(figures: Mapping[str, Any], *others: str) -> dict[str, Any]:
    """Stored figures as numbers; ``others`` are none."""
    return {name: value if name in others else Fraction(value) for name, value in figures.items()}


def _is_strict(rule: Rule, count: str, within: str | None, **_figures: Any) -> bool:
    """Whether more than the share is needed: the stored result says only how much that is."""
    places = {within, EACH_COLLEGE} if within else {None}
    return any(each.comparison == "more_than" for each in rule.quorum if each.count == count and each.within in places)


def _is_motion(result: Mapping[str, Any]) -> bool:
    return "criteria" in result


def method_of(result: Mapping[str, Any]) -> str:
    """What ``govern count --method`` calls the count of a result."""
    return "motion" if _is_motion(result) else str(result["count"]["method"])


def steps_of(result: Mapping[str, Any]) -> Sequence[str]:
    """The arithmetic of a stored result; a vote between options keeps it with its count."""
    steps: Sequence[str] = (result if _is_motion(result) else result["count"])["steps"]
    return steps
