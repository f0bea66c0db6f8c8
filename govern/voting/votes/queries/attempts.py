"""Votes that ask again what an online vote of the same body has not settled."""

from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.decisions import find_decision_of
from govern.voting.votes.queries.reminders import list_open_votes
from govern.voting.votes.queries.votes import get_vote


def find_earlier_attempt(vote: Vote) -> Vote | None:
    """Return the vote before this one that was withdrawn, annulled, without quorum or only advice."""
    if vote.follows_id is None or vote.room is not None:
        return None
    earlier = get_vote(vote.follows_id)
    # Nobody has voted on a copy that was given up before it opened.
    while earlier.opens_at is None and earlier.withdrawn_at and earlier.follows_id:
        earlier = get_vote(earlier.follows_id)
    was_online = earlier.opens_at and earlier.room is None and not earlier.recorded
    if not was_online or earlier.body_id != vote.body_id or earlier.kind is not vote.kind:
        return None
    return earlier if has_settled_nothing(earlier, find_decision_of(earlier.id)) else None


def has_settled_nothing(vote: Vote, decision: Decision | None) -> bool:
    if vote.withdrawn_at or vote.annulled_at:
        return True
    return decision is not None and (decision.outcome == NO_QUORUM or decision.advisory)


def follow_to_open_attempt(vote_id: int) -> int:
    """Return the key of the open vote that holds this one again, or the same key if there is none."""
    for vote in list_open_votes():
        earlier = find_earlier_attempt(vote)
        while earlier is not None:
            if earlier.id == vote_id:
                return vote.id
            earlier = find_earlier_attempt(earlier)
    return vote_id
