"""The addresses of votes that only earlier releases post to."""

from werkzeug import Response

from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.reminders import send_reminders
from govern.voting.votes.rules.access import may_remind_voters
from govern.web.access import allow


@bp.post("/<int:vote_id>/remind-invited")
@allow(may_remind_voters, vote=get_vote_detail)
def remind_invited(vote: VoteDetail) -> Response:
    """The reminder reaches the invited too, and its link accepts their invitation."""
    return send_reminders(vote)
