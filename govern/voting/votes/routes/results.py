"""A result at a glance: its headline, a bar for each majority, and the reader's own vote."""

from collections.abc import Mapping
from fractions import Fraction
from typing import Any, NamedTuple

from flask_babel import gettext as _

from govern.counting.motion import CriterionResult, MotionResult
from govern.counting.rule import Criterion, Rule
from govern.voting.votes.models import Elector
from govern.voting.votes.routes import words
from govern.voting.votes.rules.course import Choice
from govern.voting.votes.rules.results import read_motion_result
from govern.web.access import actor


class Glance(NamedTuple):
    """What stands at the top of a decision on a motion."""

    headline: str
    bars: list[words.Bar]


def glance_at(rule: Rule, stored: Mapping[str, Any]) -> Glance:
    """The stored result of a motion, as it was declared."""
    result = read_motion_result(rule, stored)
    bars = [
        words.bar_of(criterion, found, _absent(result, criterion, found))
        for criterion, found in zip(rule.criteria, result.criteria, strict=True)
    ]
    return Glance(words.headline(rule, result), bars)


def _absent(result: MotionResult, criterion: Criterion, found: CriterionResult) -> Fraction | None:
    """How many did not vote: the stored figures tell it where all count, or where a quorum looks at the same ones."""
    if criterion.base == "entitled":
        return found.base - found.yes - found.no - found.abstain
    alike = (each for each in result.quorum if (each.count, each.within) == (criterion.count, criterion.within))
    return next((each.entitled - each.took_part for each in alike), None)


def own_vote(elector: Elector | None, choice: Choice | None, cast_by: int | None) -> tuple[str, str, str] | None:
    """(tone, sentence, icon) of what the reader's member or seat did; None for whoever could not vote.

    ``cast_by``: who cast the ballot, also where nobody can read it; None where there is none.
    """
    if elector is None or elector.recused or not elector.entitled:
        return None
    name = "" if cast_by is None or cast_by == actor().user_id else elector.label
    if choice is not None:
        tone, _word, icon = words.VOTED[choice]
        return tone, words.voted(choice, name), icon
    if cast_by is None:
        return "mute", str(_("You did not vote")), "minus"
    return "ok", str(_("%(name)s voted", name=name) if name else _("You voted")), "check"
