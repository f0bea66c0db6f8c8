"""The figures of a declared result in sentences, as minutes and certificates quote them."""

from collections.abc import Mapping
from datetime import date
from fractions import Fraction
from json import loads
from typing import Any, NamedTuple

from flask_babel import gettext as _

from govern.counting.motion_results import CriterionResult, MotionResult
from govern.counting.numbers import readable
from govern.counting.rule import Rule
from govern.kernel import messages
from govern.voting.bylaws.rules.patterns import name_of_criterion
from govern.voting.votes.models import Decision
from govern.voting.votes.routes.blueprint import bp


def figures_in_words(rule: Rule, result: MotionResult) -> list[str]:
    """Return a sentence for each criterion of a motion, with its name where there are several."""
    if len(result.criteria) == 1:
        return [count_in_words(result.criteria[0])]
    named = zip(rule.criteria, result.criteria, strict=True)
    return [f"{name_of_criterion(criterion.name)}: {count_in_words(found)}" for criterion, found in named]


def count_in_words(found: CriterionResult) -> str:
    figures = {answer: readable(getattr(found, answer)) for answer in ("yes", "no", "abstain")}
    return str(_("%(yes)s for, %(no)s against, %(abstain)s abstained", **figures))


class WordedCorrection(NamedTuple):
    on: date
    sentence: str
    reason: str


@bp.app_template_filter("count_corrections")
def describe_corrections(decision: Decision | None) -> list[WordedCorrection]:
    """Word each correction of a count, as minutes, register and certificate all give it."""
    if decision is None or not decision.corrected_counts:
        return []
    worded = []
    before = _totals_in_words(loads(decision.result))
    for correction in decision.count_corrections:
        on = date.fromisoformat(correction["on"])
        after = _totals_in_words(correction["result"])
        sentence = messages.gettext(
            "The count was corrected on %(day)s, from “%(before)s” to “%(after)s”. The outcome is the same.",
            day=on,
            before=before,
            after=after,
        )
        worded.append(WordedCorrection(on, sentence, correction["reason"]))
        before = after
    return worded


def _totals_in_words(result: Mapping[str, Any]) -> str:
    if "criteria" in result:
        sentences = []
        for criterion in result["criteria"]:
            figures = {answer: readable(Fraction(criterion[answer])) for answer in ("yes", "no", "abstain")}
            sentences.append(_("%(yes)s for, %(no)s against, %(abstain)s abstained", **figures))
        return "; ".join(dict.fromkeys(sentences))
    totals = list(result["count"].get("totals", {}).items())
    if ballots := result.get("ballots"):
        totals += [
            (_("Valid ballots"), ballots["valid"]),
            (_("Blank"), ballots["blank"]),
            (_("Invalid"), ballots["invalid"]),
        ]
    return "; ".join(f"{name}: {number}" for name, number in totals)


def turnout_in_words(stored: Mapping[str, Any], *, in_room: bool = False) -> str:
    """Say of each quorum of a stored result how many took part or, ``in_room``, were there, voting or not."""
    return " ".join(_quorum_in_words(quorum, in_room=in_room) for quorum in stored["quorum"])


def _quorum_in_words(quorum: Mapping[str, Any], *, in_room: bool) -> str:
    """Say how many took part, for one quorum of a stored result.

    That of a college ("college:I") begins with its name.
    """
    took_part = readable(Fraction(quorum["took_part"]))
    entitled = readable(Fraction(quorum["entitled"]))
    if quorum["count"] == "heads" and in_room:
        sentence = _("Quorum: %(took)s of %(all)s were present or represented.", took=took_part, all=entitled)
    elif quorum["count"] == "heads":
        sentence = _("Quorum: %(took)s of %(all)s took part.", took=took_part, all=entitled)
    else:
        sentence = _("Quorum: %(took)s of %(all)s votes were represented.", took=took_part, all=entitled)
    if not quorum.get("within"):
        return str(sentence)
    college = quorum["within"].partition(":")[2]
    return f"{college}: {sentence}"
