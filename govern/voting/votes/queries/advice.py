"""Which votes are only advice, or need more than in a meeting."""

from collections.abc import Sequence

from sqlalchemy import and_, func, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.bylaws.rules.choices import STRICTER
from govern.voting.bylaws.rules.outside import footing_of
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.votes import VoteDetail, select_details
from govern.voting.votes.rules.lifecycle import VoteState

IS_UNCHECKED = and_(Vote.advice_unchecked, Vote.withdrawn_at.is_(None), Vote.annulled_at.is_(None))


def is_advice(vote: Vote) -> bool:
    """Return whether a vote opened as advice. That on an amendment never does: it changes only a draft."""
    return vote.amends_id is None and not terms_of(vote).binding


def list_unchecked_advice(actor: Actor) -> Sequence[VoteDetail]:
    """Return the advice from earlier releases that was treated as binding, or was opened when it would have been."""
    statement = select_details().where(
        IS_UNCHECKED,
        or_(Decision.id.is_(None), Decision.outcome != NO_QUORUM),
        Vote.id.not_in(barred_for(actor).votes),
    )
    return [VoteDetail.of(row) for row in db.session.execute(statement.order_by(Vote.id))]


def stricter_words(vote: Vote) -> str:
    """Say why a vote that has opened needs more than it would in a meeting; "" if it does not."""
    return str(STRICTER.get(footing_of(terms_of(vote), in_meeting=vote.room is not None), ""))


def find_vote_after(advice_id: int) -> int | None:
    """Return the key of the latest vote that takes up an advisory one and was not given up."""
    goes_on = (Vote.follows_id == advice_id, ~in_state(VoteState.WITHDRAWN), Vote.annulled_at.is_(None))
    return db.session.scalar(select(func.max(Vote.id)).where(*goes_on, Vote.amends_id.is_(None)))
