"""The figures of a declared result in sentences, as minutes and certificates quote them."""

from collections.abc import Mapping
from fractions import Fraction
from typing import Any

from flask_babel import gettext as _

from govern.counting.motion_results import CriterionResult, MotionResult
from govern.counting.numbers import readable
from govern.counting.rule import Rule


def figures_in_words(rule: Rule, result: MotionResult) -> list[str]:
    """Return a sentence for each criterion of a motion, with its name where there are several."""
    if len(result.criteria) == 1:
        return [count_in_words(result.criteria[0])]
    named = zip(rule.criteria, result.criteria, strict=True)
    return [f"{criterion.name}: {count_in_words(found)}" for criterion, found in named]


def count_in_words(found: CriterionResult) -> str:
    figures = {answer: readable(getattr(found, answer)) for answer in ("yes", "no", "abstain")}
    return str(_("%(yes)s for, %(no)s against, %(abstain)s abstained", **figures))


def turnout_in_words(stored: Mapping[str, Any]) -> str:
    """Say of each quorum of a stored result how many took part."""
    return " ".join(map(_quorum_in_words, stored["quorum"]))


def _quorum_in_words(quorum: Mapping[str, Any]) -> str:
    """Say how many took part, for one quorum of a stored result.

    That of a college ("college:I") begins with its name.
    """
    took_part = readable(Fraction(quorum["took_part"]))
    entitled = readable(Fraction(quorum["entitled"]))
    if quorum["count"] == "heads":
        sentence = _("Quorum: %(took)s of %(all)s took part.", took=took_part, all=entitled)
    else:
        sentence = _("Quorum: %(took)s of %(all)s votes were represented.", took=took_part, all=entitled)
    if not quorum.get("within"):
        return str(sentence)
    college = quorum["within"].partition(":")[2]
    return f"{college}: {sentence}"
