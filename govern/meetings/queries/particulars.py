"""What the minutes say of each vote beside its words and its result."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from govern.meetings.models import Meeting
from govern.meetings.queries.floor import list_secrecy_demands
from govern.services.cluster.queries import day_here
from govern.voting.elections.queries.particulars import describe_elections
from govern.voting.votes import signals
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.documents import documents_by_motion
from govern.voting.votes.queries.manner import list_manners, list_without_paper
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.lifecycle import Room, VoteKind


def list_particulars(meeting: Meeting, votes: Sequence[Vote]) -> dict[str, dict[str, Any]]:
    """Return the particulars of votes that have ended, by their keys as text, in the form in which they are sealed."""
    manners = list_manners([vote.id for vote in votes])
    in_room = [vote.id for vote in votes if vote.room is not None]
    demands = list_secrecy_demands(in_room)
    amending: dict[int, datetime] = {}
    if amendments := signals.amendments.find():
        amending = amendments.proposed_at(in_room)
    elections = describe_elections([vote.id for vote in votes if vote.kind is VoteKind.OPTIONS])
    documents = documents_by_motion([vote.motion_id for vote in votes])

    without_paper = list_without_paper([vote.id for vote in votes if vote.room is Room.PAPER])

    particulars = {}
    for vote in votes:
        had_notice = vote.announced_at is not None and vote.announced_at < meeting.starts_at
        particulars[str(vote.id)] = manners[vote.id]._asdict() | {
            "amendment": vote.id in amending,
            "from_floor": vote.room is not None and (vote.id in amending or not had_notice),
            "secrecy_demands": len(demands.get(vote.id, ())),
            "election": asdict(elections[vote.id]) if vote.id in elections else None,
        }
        if vote.id in amending and amending[vote.id] < meeting.starts_at:
            particulars[str(vote.id)] |= {"from_floor": False, "proposed_on": day_here(amending[vote.id]).isoformat()}
        if documents[vote.motion_id]:
            particulars[str(vote.id)]["documents"] = documents[vote.motion_id]
        if mover := get_motion(vote.motion_id).mover:
            particulars[str(vote.id)]["mover"] = mover
        if vote.kind is VoteKind.OPTIONS:
            # The minutes say how a tie was broken. Those that were sealed without this key keep their words.
            particulars[str(vote.id)]["says_ties"] = True
        if vote.id in without_paper:
            particulars[str(vote.id)]["without_paper"] = without_paper[vote.id]
    return particulars
