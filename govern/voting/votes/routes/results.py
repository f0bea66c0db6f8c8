"""A result at a glance, and how it came about."""

from collections.abc import Mapping
from fractions import Fraction
from typing import Any, NamedTuple

from flask import Response
from flask_babel import gettext as _

from govern.counting.motion_results import CriterionResult, MotionResult
from govern.counting.rule import Criterion, Rule
from govern.voting.votes.models import CastBallot, Elector
from govern.voting.votes.queries.ballots import find_voter_in_seat
from govern.voting.votes.queries.recounts import recount
from govern.voting.votes.queries.room import check_not_left_open
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.rules.access import may_see_ballots, may_see_vote
from govern.voting.votes.rules.lifecycle import Choice
from govern.voting.votes.rules.results import method_of, read_motion_result, steps_of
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
        labels.bar_of(criterion, found, _count_absent(result, criterion, found))
        for criterion, found in zip(rule.criteria, result.criteria, strict=True)
    ]
    return Glance(labels.headline(rule, result), bars)


def _count_absent(result: MotionResult, criterion: Criterion, found: CriterionResult) -> Fraction | None:
    """Return how many did not vote, for the bar of one criterion; None if the stored result does not tell.

    It does if the criterion's base is everybody entitled, or if a quorum counts the same electors in the same way.
    """
    # Not the quorum's turnout, which includes those who were in the room and did not vote.
    voted = found.yes + found.no + found.abstain
    if criterion.base == "entitled":
        return found.base - voted
    alike = (quorum for quorum in result.quorum if (quorum.count, quorum.within) == (criterion.count, criterion.within))
    return next((quorum.entitled - voted for quorum in alike), None)


def own_vote(elector: Elector | None, choice: Choice | None, ballot: CastBallot | None) -> tuple[str, str, str] | None:
    """(tone, sentence, icon) of what the reader's member or seat did; None for whoever could not vote."""
    if elector is None or elector.recused or not elector.entitled:
        return None
    # The member or the seat's holder is named unless the reader cast the ballot; otherwise the sentence says "you".
    name = ""
    if ballot is not None and ballot.user_id != actor().user_id:
        name = find_voter_in_seat(elector, ballot) or elector.label
    if choice is not None:
        tone, _word, icon = labels.VOTED[choice]
        return tone, labels.voted(choice, name), icon
    if ballot is None:
        return "mute", str(_("You did not vote")), "minus"
    return "ok", str(_("%(name)s has voted", name=name) if name else _("You voted")), "check"


@bp.get("/<int:vote_id>/count")
@allow(may_see_vote, vote=get_vote_detail)
def count(vote: VoteDetail) -> Response:
    """Show how a result was counted, step by step, and whether a recount still gives what was declared."""
    check_not_left_open(vote.vote)
    recounted, is_as_declared = recount(vote)
    return page(
        "votes/count.html",
        vote=vote,
        outcome=labels.tag_of(vote.vote, recounted["outcome"]),
        same=is_as_declared,
        steps=steps_of(recounted),
        method=method_of(recounted),
        may_take_file=may_see_ballots(actor(), vote),
    )
