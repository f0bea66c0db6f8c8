"""Where the link in a notice leads once the vote's page is hidden from the notice's reader."""

from flask import redirect, url_for
from werkzeug.wrappers import Response

from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.access import may_discuss_vote, may_see_vote
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.web.access import any_role
from govern.web.pages import page
from govern.web.shell import wants_fragment


def follow_notice_link(vote: VoteDetail) -> Response | None:
    """Lead to the discussion, which the consulted may read even while the vote's page is only for voters."""
    has_discussion = vote.announced and vote.vote.kind is VoteKind.MOTION
    if has_discussion and _may_only_discuss(vote) and not wants_fragment():
        return redirect(url_for("discussion.index", vote_id=vote.vote.id))
    return show_lapsed_notice(vote)


def show_lapsed_notice(vote: VoteDetail) -> Response | None:
    """Say what became of a changed motion to those who could read its notice. Return None for anybody else."""
    if vote.vote.lapsed_notice_at is None or wants_fragment() or not _may_only_discuss(vote):
        return None
    # The page gets nothing of the motion: even its title may be one that has not been announced.
    return page("votes/lapsed_notice.html", number=vote.vote.id, state=vote.state)


def _may_only_discuss(vote: VoteDetail) -> bool:
    # Whoever sees the vote was refused for another reason, such as a conflict of interest.
    return any_role(may_discuss_vote, vote) and not any_role(may_see_vote, vote)
