"""What the templates of the minutes need, on their page and on paper."""

from collections.abc import Callable, Sequence
from typing import Any

from govern.meetings.models import Correction, Meeting
from govern.meetings.queries.meetings import ItemLine, Minutes, VoteLine
from govern.meetings.queries.minutes import facts_of, is_altered, is_minuted
from govern.meetings.queries.votes import day_of_meeting
from govern.meetings.routes import labels
from govern.meetings.routes.ballots import Ballot, first_sentence
from govern.meetings.rules.lifecycle import Outcome
from govern.meetings.rules.minutes import who_presided
from govern.meetings.rules.presence import Needed
from govern.services.cluster.queries import day_here


def describe_minutes(found: Minutes, describe_vote: Callable[[VoteLine], Ballot]) -> dict[str, Any]:
    """Return what the minutes say. ``describe_vote`` puts a vote into words, with links or without."""
    meeting = found.meeting
    facts = facts_of(meeting, found.attendance)
    represented = {key for key, *_names in facts["represented"]}
    closed = {line.item.id for line in found.lines if line.closed}
    notice_given = None
    if meeting.called_at:
        notice_given = (day_of_meeting(meeting) - day_here(meeting.called_at)).days
    ballots = {}
    for line in found.lines:
        ballots[line.item.id] = [describe_vote(vote) for vote in list_minuted(meeting, line)]
    return {
        "meeting": meeting,
        "facts": facts,
        "quorums": [labels.took_part_words(Needed(*each)) for each in facts["quorum"]],
        "notice_given": notice_given,
        "first_sentence": first_sentence,
        "minutes": found,
        "ballots": ballots,
        "groups": labels.by_presence(meeting, found.attendance, represented),
        "moves": labels.moves(found),
        "presided": who_presided(found.attendance),
        "altered": is_altered(found),
        "addenda": list_addenda(found, found.lines),
        "asked": [row for row in found.corrections if not row.addendum and row.item_id not in closed],
    }


def list_addenda(found: Minutes, lines: Sequence[ItemLine]) -> list[Correction]:
    """Return the addenda to the minutes as a whole, and to those of these items that the reader may read."""
    readable = {line.item.id for line in lines if not line.hidden}
    addenda = [row for row in found.corrections if row.addendum]
    return [row for row in addenda if row.item_id is None or row.item_id in readable]


def list_minuted(meeting: Meeting, line: ItemLine) -> list[VoteLine]:
    """Return the votes that decided or lacked a quorum; until the approval also those whose result is still to come."""
    reached = line.item.outcome is not Outcome.NOT_REACHED
    if meeting.minutes_version == 1:
        if reached:
            return list(line.votes)
        # An item that was not reached took its vote along.
        ended = meeting.ended_at or meeting.ends_at
        return [each for each in line.votes if each.vote.opens_at and each.vote.opens_at <= ended]
    if reached and meeting.approved_at is None:
        return line.held
    return [each for each in line.held if is_minuted(meeting, line, each)]
