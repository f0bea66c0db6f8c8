"""What a stored result says, and what becomes of a decision later. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from enum import StrEnum
from fractions import Fraction
from typing import Any, Protocol, TypeVar

from govern.counting.motion import CollegeResult, CriterionResult, MotionResult, QuorumResult
from govern.counting.parameters import EACH_COLLEGE
from govern.counting.rule import Rule
from govern.counting.versions import figures_of, version_of
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

# --- What becomes of a decision later: superseded, rescinded, stayed by an appeal.
#
# Acts are added and never changed; an act is ended by another one. Which state follows is derived on the day asked for.

TAKES_EFFECT = frozenset({"adopted", "elected", "chosen", "selected"})
"""Outcomes after which something is to be carried out."""


class ActKind(StrEnum):
    """``ended`` ends an earlier act: a stay that is lifted, or an entry that was a mistake."""

    SUPERSEDED = "superseded"
    RESCINDED = "rescinded"
    STAYED = "stayed"
    ENDED = "ended"


CERTIFICATE_DOCUMENT = "certificate"
"""The kind of issued document that a certificate is stored as."""
BY_DECISION = frozenset({ActKind.SUPERSEDED, ActKind.RESCINDED})
"""Acts that only another decision can do."""
PRECEDENCE = (ActKind.RESCINDED, ActKind.SUPERSEDED, ActKind.STAYED)


class Act(Protocol):
    """One dated act of the register; ``ends_id``: the act it ends."""

    id: int
    kind: ActKind
    effective_on: date
    ends_on: date | None
    ends_id: int | None


A = TypeVar("A", bound=Act)


def standing_act(acts: Iterable[A], day: date) -> A | None:
    """The act that decides the state on ``day``: rescinded before superseded before stayed, the newest of a kind."""
    known = list(acts)
    ended = {act.ends_id for act in known if act.kind is ActKind.ENDED and act.effective_on <= day}
    standing = [
        act
        for act in known
        if act.kind is not ActKind.ENDED
        and act.id not in ended
        and act.effective_on <= day
        and (act.ends_on is None or day <= act.ends_on)
    ]
    return min(standing, key=lambda act: (PRECEDENCE.index(act.kind), -act.id), default=None)


def may_manage_register(actor: Actor, *_: object) -> bool:
    """The secretariat may enter what became of a decision, and confirm or correct it after a recount."""
    return actor.is_staff


def check_act(  # noqa: PLR0913 - all that an act rests on
    kind: ActKind,
    *,
    outcome: str,
    annulled: bool,
    reason: str,
    effective_on: date,
    ends_on: date | None,
    decided_on: date,
) -> None:
    """RuleBrokenError or InputError unless the act may be entered for a decision of ``decided_on``."""
    if kind is ActKind.ENDED:
        raise InputError(_("Choose what happened."))
    if outcome not in TAKES_EFFECT:
        raise RuleBrokenError(_("This decision was never in force."))
    if annulled:
        raise RuleBrokenError(_("This decision is annulled. It can no longer change."))
    if not reason.strip():
        raise InputError(_("Give the reason."))
    if effective_on < decided_on:
        raise InputError(_("Choose the day of the decision or a later one."))
    if ends_on is not None and ends_on < effective_on:
        raise InputError(_("The last day lies before the first. Change one of them."))


def check_other(*, own: bool, outcome: str, annulled: bool, earlier: bool) -> None:
    """RuleBrokenError unless the other decision can supersede or rescind this one; ``earlier``: it was taken before."""
    if own:
        raise RuleBrokenError(_("Enter the number of the later decision, not of this one."))
    if outcome not in TAKES_EFFECT or annulled:
        raise RuleBrokenError(_("The later decision was never in force. Enter another one."))
    if earlier:
        raise RuleBrokenError(_("This decision is the older one. Enter the number of the later decision."))


# --- What stored results say, whatever the vote asked: results of every version stay readable.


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
