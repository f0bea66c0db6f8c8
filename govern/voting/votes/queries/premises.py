"""What must still be so when a mail about a vote leaves. Waiting mails store these strings."""

from datetime import UTC

from govern.extensions import db
from govern.kernel import clock
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.reminders import list_silent
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def premise_of_vote(vote_id: int) -> str:
    """Describe the vote's notice or its closing, whichever is running."""
    vote = db.session.get(Vote, vote_id)
    facts = "over"
    if vote is not None:
        state = state_of(vote, clock.now())
        if state is VoteState.OPEN and vote.closes_at:
            facts = f"open until {vote.closes_at.astimezone(UTC):%Y%m%d%H%M%S}"
        elif state is VoteState.PREPARED and vote.announced_at:
            facts = f"announced {vote.announced_at.astimezone(UTC):%Y%m%d%H%M%S}"
    return f"vote:{vote_id}:{facts}"


def premise_of_being_open(vote_id: int) -> str:
    """Describe only the state, for a mail that names no closing."""
    return f"vote-state:{vote_id}:{state_of(get_vote(vote_id), clock.now()).value}"


def premise_of_silence(elector: Elector) -> str:
    """Return the premise of a mail which says that this elector has not voted yet."""
    return f"elector:{elector.id}:silent in {premise_of_vote(elector.vote_id)}"


def premise_of_elector(elector_id: int) -> str:
    elector = db.session.get_one(Elector, elector_id)
    if list_silent(elector.vote_id, Elector.id == elector_id):
        return premise_of_silence(elector)
    return f"elector:{elector_id}:voted"
