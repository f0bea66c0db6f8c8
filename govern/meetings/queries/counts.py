"""What was typed of a count in the room."""

from dataclasses import asdict
from json import loads
from typing import Any

from govern.voting.elections.queries.contests import get_contest
from govern.voting.votes.queries.typed_counts import get_typed_numbers, list_typed_hands
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.lifecycle import Room, VoteKind


def read_entered(detail: VoteDetail) -> dict[str, Any]:
    """Return the totals, or the hands by elector's code, as last corrected; nothing if all voted on phones."""
    vote = detail.vote
    if detail.decision and detail.decision.count_corrections:
        return detail.decision.count_corrections[-1]["entered"]
    if vote.kind is VoteKind.OPTIONS:
        return dict(loads(get_contest(vote.id).contest.counted or "{}"))
    if vote.room is Room.NUMBERS:
        return asdict(get_typed_numbers(vote))
    return {elector.code: answer for elector, answer in list_typed_hands(vote).items()}
