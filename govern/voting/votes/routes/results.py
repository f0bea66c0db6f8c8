"""A result at a glance, and how it came about."""

from collections.abc import Mapping
from fractions import Fraction
from typing import Any, NamedTuple

from flask import Response
from flask_babel import gettext as _

from govern.counting.motion import CriterionResult, MotionResult
from govern.counting.rule import Criterion, Rule
from govern.voting.votes.models import CastBallot, Elector
from govern.voting.votes.queries.counting import recount
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes import bp, labels
from govern.voting.votes.rules.access import may_see, may_see_ballots
from govern.voting.votes.rules.decisions import method_of, read_motion_result, steps_of
from govern.voting.votes.rules.lifecycle import Choice
from govern.web.access import actor, allow
from govern.web.pages import page


class Glance(NamedTuple):
    """What stands at the top of a decision on a motion."""

    headline: str
    bars: list[labels.Bar]


def glance_at(rule: Rule, stored: Mapping[str, Any]) -> Glance:
    """The stored result of a motion, as it was declared."""
    result = read_motion_result(rule, stored)
    bars = [
        labels.bar_of(criterion, found, _absent(result, criterion, found))
        for criterion, found in zip(rule.criteria, result.criteria, strict=True)
    ]
    return Glance(labels.headline(rule, result), bars)


def _absent(result: MotionResult, criterion: Criterion, found: CriterionResult) -> Fraction | None:
    """How many did not vote: the stored figures tell it where all count, or where a quorum looks at the same ones."""
    if criterion.base == "entitled":
        return found.base - found.yes - found.no - found.abstain
    alike = (each for each in result.quorum if (each.count, each.within) == (criterion.count, criterion.within))
    return next((each.entitled - each.took_part for each in alike), None)


def own_vote(elector: Elector | None, choice: Choice | None, ballot: CastBallot | None) -> tuple[str, str, str] | None:
    """(tone, sentence, icon) of what the reader's member or seat did; None for whoever could not vote."""
    if elector is None or elector.recused or not elector.entitled:
        return None
    name = "" if ballot is None or ballot.user_id == actor().user_id else elector.label
    if choice is not None:
        tone, _word, icon = labels.VOTED[choice]
        return tone, labels.voted(choice, name), icon
    if ballot is None:
        return "mute", str(_("You did not vote")), "minus"
    return "ok", str(_("%(name)s voted", name=name) if name else _("You voted")), "check"


@bp.get("/<int:vote_id>/count")
@allow(may_see, vote=get_vote_detail)
def count(vote: VoteDetail) -> Response:
    """The arithmetic in sentences, and whether the ballots still give what was declared."""
    again, same = recount(vote)
    return page(
        "votes/count.html",
        vote=vote,
        outcome=labels.tag_of(vote.vote, again["outcome"]),
        same=same,
        steps=steps_of(again),
        method=method_of(again),
        may_take_file=may_see_ballots(actor(), vote),
    )
