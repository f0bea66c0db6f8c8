"""Where the link in a notice leads once the motion has been changed, and is hidden again."""

from werkzeug.wrappers import Response

from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.access import may_discuss_vote, may_see_vote
from govern.web.access import any_role
from govern.web.pages import page
from govern.web.shell import wants_fragment


def show_lapsed_notice(vote: VoteDetail) -> Response | None:
    """Say what became of the vote to those who could read its notice. Return None for anybody else."""
    if vote.vote.lapsed_notice_at is None or wants_fragment():
        return None
    # Whoever sees the vote was refused for another reason, such as a conflict of interest.
    if any_role(may_see_vote, vote) or not any_role(may_discuss_vote, vote):
        return None
    # The page gets nothing of the motion: even its title may be one that has not been announced.
    return page("votes/lapsed_notice.html", number=vote.vote.id, state=vote.state)
