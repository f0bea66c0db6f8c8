"""How a result came about: counted again from the ballots whenever somebody asks."""

from flask import Response

from govern.voting.votes.queries.records import VoteDetail, get_sheet
from govern.voting.votes.queries.recounts import recount
from govern.voting.votes.routes import bp, words
from govern.voting.votes.rules.access import may_see, may_see_ballots
from govern.voting.votes.rules.results import method_of, steps_of
from govern.web.access import actor, allow
from govern.web.pages import page


@bp.get("/<int:vote_id>/count")
@allow(may_see, vote=get_sheet)
def count(vote: VoteDetail) -> Response:
    """The arithmetic in sentences, and whether the ballots still give what was declared."""
    again, same = recount(vote)
    return page(
        "votes/count.html",
        vote=vote,
        outcome=words.tag_of(vote.vote, again["outcome"]),
        state=words.stage_tag(vote),
        same=same,
        steps=steps_of(again),
        method=method_of(again),
        may_take_file=may_see_ballots(actor(), vote),
    )
