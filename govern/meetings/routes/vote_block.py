"""The block of an agenda item in which a vote is opened, counted and shown."""

from typing import Any

from flask import request
from werkzeug.wrappers import Response

from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import voting
from govern.meetings.models import AgendaItem
from govern.meetings.queries.item_lines import ItemLine, VoteLine, get_item_line
from govern.meetings.routes import labels
from govern.meetings.routes.ballots import awaits_repeat, steps_of
from govern.meetings.routes.writing import back_to_item
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.contests import OptionKind
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState
from govern.web.access import actor
from govern.web.base_form import FlaskForm
from govern.web.forms import flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment

NEW = "new"
"""In the place of the key of a vote: words that are typed now."""


def find_chosen_vote(line: ItemLine) -> VoteLine | None:
    """Return the vote that the request names, or else the item's open or next one. None stands for a new motion."""
    requested = request.values.get("vote", "")
    if requested == NEW:
        return None
    if requested:
        for vote in line.held:
            if str(vote.vote.id) == requested:
                return vote
        raise RuleBrokenError(voting.CHANGED)

    if open_vote := find_vote_in_room(line):
        return open_vote
    for vote in line.held:
        if vote.detail.state is VoteState.PREPARED or awaits_repeat(line, vote):
            return vote
    return None


def find_vote_in_room(line: ItemLine) -> VoteLine | None:
    """Return the item's vote that waits for the chair to close it, if there is one."""
    return next((vote for vote in line.held if vote.in_room), None)


def form_prefix(item: AgendaItem) -> str:
    """Return the prefix for the fields of an item's forms, because several items can be open on one page."""
    return f"b{item.id}-"


def finish_step(item: AgendaItem, said: str) -> Response:
    """Answer a finished step: with the item's block for htmx, otherwise with a message on the secretary's page."""
    if wants_fragment():
        return show_block(get_item_line(actor(), item))
    flash_message(said)
    return back_to_item(item)


def show_block(line: ItemLine, form: FlaskForm | None = None, **step: Any) -> Response:
    """Render the block of an item's votes: one ``step`` of a vote, or without one the list of all of them."""
    meeting = line.item.meeting
    steps = {} if step else steps_of(meeting, [line], in_room=True)
    shown: dict[str, Any] = {"line": line, "meeting": meeting, "steps": steps, "labels": labels}
    return page("meetings/voting.html", fragment="ballot", form=form, in_room=True, **shown, **step)


def list_candidates(chosen: VoteLine | None) -> list[ContestOption]:
    """Return the people who stand in an election. Other votes have nobody who could withdraw."""
    if chosen is None or chosen.vote.kind is not VoteKind.OPTIONS:
        return []
    election = get_contest(chosen.vote.id)
    if election.contest.asked is not OptionKind.PERSONS:
        return []
    return election.standing
