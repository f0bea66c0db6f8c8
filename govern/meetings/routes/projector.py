"""The page for the wall: the item, the words being voted, how many have voted, then the result."""

from typing import Any

from flask import Response, request

from govern.kernel.canonical import digest
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import ItemLine, VoteLine, get_item_line, get_meeting, list_items
from govern.meetings.queries.presence import count_here
from govern.meetings.queries.votes import is_for_all
from govern.meetings.routes import bp, words
from govern.meetings.routes.ballots import ballot_of
from govern.meetings.rules.access import may_approve
from govern.meetings.rules.lifecycle import MeetingState
from govern.voting.votes.queries.room import has_conflicted_listener
from govern.voting.votes.rules.lifecycle import VoteState
from govern.web.access import actor, allow
from govern.web.pages import page, wants_fragment


@bp.get("/<int:meeting_id>/projector")
@allow(may_approve, meeting=get_meeting)
def projector(meeting: Meeting) -> Response:
    """Show only what everybody in the room may read; nothing when the page has ``seen`` it already."""
    items = list_items(meeting.id) if meeting.state is MeetingState.HELD else ()
    item = next((each for each in items if each.id == meeting.current_item_id), next(iter(items), None))
    line, count = get_item_line(actor(), item) if item else None, count_here(meeting)
    shown = _votes(line) if line and not line.confidential else {}
    told = [each and [each.line.vote.id, each.headline] for each in (shown.get("last"), shown.get("worded"))]
    mark = digest([meeting.changes, meeting.state, count.mark, told, shown.get("text"), list(count.voted)])[:12]
    if wants_fragment() and request.args.get("seen") == mark:
        return Response(status=204)
    return page(
        "meetings/projector.html",
        fragment="screen",
        meeting=meeting,
        line=line,
        count=count,
        words=words,
        mark=mark,
        **shown,
    )


def _votes(line: ItemLine) -> dict[str, Any]:
    """``last``: the vote that is open or was held last; ``worded``: the one whose words the room needs now.

    ``text``: those words, None where somebody in the room may not read them. An election may have none.
    """
    last = next((each for each in reversed(line.held) if each.sheet.opened), None)
    coming = next((each for each in line.held if each.sheet.state is VoteState.PREPARED), None)
    worded = last if last and (last.in_room or coming is None) else coming
    is_shown = worded is not None and _is_for_the_room(worded)
    return {
        "last": last and ballot_of(last),
        "worded": worded and ballot_of(worded),
        "text": worded.sheet.text if worded and is_shown else None,
    }


def _is_for_the_room(line: VoteLine) -> bool:
    return not line.hidden and (not has_conflicted_listener(line.vote) if line.sheet.opened else is_for_all(line.sheet))
