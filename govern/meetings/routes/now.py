"""The part of a meeting's page that follows the room by itself: the ballot, and for the chair who is here.

The page polls with a mark of what it shows, as ``seen``: the key of the open vote or 0, and behind a hyphen the mark of
the count. The ballot is sent only when that key changes, so no later poll touches what somebody has marked.
"""

from datetime import timedelta
from typing import Any

from flask import redirect, request, url_for
from markupsafe import Markup
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.meetings.queries.glance import Glance, get_glance
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.presence import count_here
from govern.meetings.routes import labels
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_oversee_meeting, may_read_meeting
from govern.meetings.rules.lifecycle import MeetingState, is_running
from govern.voting.votes.queries.ballots import find_own_elector
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes.ballots import show_any
from govern.voting.votes.routes.blank_ballot import describe_blank_ballot
from govern.voting.votes.rules.access import may_see_vote
from govern.voting.votes.rules.lifecycle import VoteState
from govern.web.access import LARGEST_KEY, actor, allow
from govern.web.pages import page
from govern.web.shell import wants_fragment

WATCHED_BEFORE = timedelta(days=1)
"""A page opened this long before the meeting may still be open in the hall, so it watches for the start."""
NOT_BEGUN = "early"
"""The mark of such a page."""


@bp.get("/<int:meeting_id>/now")
@allow(may_read_meeting, meeting=get_glance)
def now(meeting: Glance) -> Response:
    """Answer the polling of the meeting's page with what has changed, or with 204."""
    if not wants_fragment():
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    seen = request.args.get("seen", "")
    if seen == NOT_BEGUN:
        if _begins_soon(meeting):
            return Response(status=204)
        # The whole page changes at the start: the reply goes, objections and the choice of role come.
        return Response(status=204, headers={"HX-Refresh": "true"})

    shown = describe_now(meeting)
    if not shown["runs"]:
        return _show("now", shown)
    if shown["mark"] == seen:
        return Response(status=204)
    seen_vote = request.args.get("seen", type=_vote_of_mark)
    if seen_vote == shown["vote_id"]:
        count_alone = _show("watch", shown)
        count_alone.headers["HX-Retarget"] = "#now-watch"
        return count_alone
    previous = _find_vote(seen_vote)
    # A vote can be withdrawn and put again between two polls. Whoever has voted must learn to vote again.
    shown["is_withdrawn"] = previous is not None and previous.state is VoteState.WITHDRAWN
    if shown["vote_id"]:
        return _show_ballot(shown)
    if previous is not None:
        shown |= _describe_ended(previous)
    return _show("now", shown)


def describe_now(glance: Glance) -> dict[str, Any]:
    """Return what is happening in the meeting at this moment, and its mark."""
    if _begins_soon(glance):
        return {"runs": False, "begins_soon": True, "glance": glance, "mark": NOT_BEGUN}
    if not is_running(glance, clock.now()):
        return {"runs": False}
    sees_vote = glance.vote is not None and may_see_vote(actor(), glance.vote)
    vote_id = glance.vote_id if sees_vote else 0
    shown = {"runs": True, "glance": glance, "vote_id": vote_id, "mark": str(vote_id)}
    # Only chair and secretariat get the quorum: a thousand polling phones would each count the room.
    if may_oversee_meeting(actor(), glance):
        meeting = get_meeting(glance.id)
        count = count_here(meeting)
        shown |= {"meeting": meeting, "count": count, "mark": f"{vote_id}-{meeting.changes}-{count.mark}"}
    return shown


def _show_ballot(shown: dict[str, Any]) -> Response:
    """Send the ballot as the vote's own page draws it for this reader, with the same locks and hidden words."""
    if blank := describe_blank_ballot(shown["vote_id"]):
        return _show("now", shown | blank)
    vote = get_vote_detail(shown["vote_id"])
    if vote.state is not VoteState.OPEN:  # it has closed this instant
        return Response(status=204)
    ballot = Markup(show_any(vote).get_data(as_text=True))  # noqa: S704 - its template has escaped it
    return _show("now", shown | {"ballot_html": ballot})


def _find_vote(vote_id: int | None) -> VoteDetail | None:
    """Return the vote that a browser says it showed, if there is one that the reader may see."""
    if vote_id is None or not 0 < vote_id <= LARGEST_KEY:
        return None
    try:
        vote = get_vote_detail(vote_id)
    except NotFoundError:
        return None
    return vote if may_see_vote(actor(), vote) else None


def _describe_ended(vote: VoteDetail) -> dict[str, Any]:
    """Say whether the reader's ballot arrived, because it may have been lost on a poor line."""
    own = find_own_elector(actor(), vote.vote)
    return {"ended_vote_id": vote.vote.id, "lacks_own_vote": own.has_vote and own.ballot is None}


def _show(block: str, shown: dict[str, Any]) -> Response:
    return page("meetings/now.html", fragment=block, labels=labels, **shown)


def _vote_of_mark(mark: str) -> int:
    return int(mark.partition("-")[0])


def _begins_soon(glance: Glance) -> bool:
    return glance.state is MeetingState.CALLED and glance.starts_at - clock.now() <= WATCHED_BEFORE
