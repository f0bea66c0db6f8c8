"""What a meeting asks about the amendments to its motions."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.voting.discussion.actions.amendments import put_amendment_to_vote
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.amendments import get_amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.amendments import AmendmentState, furthest_first
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.room import Amendments, WaitingAmendment


def _list_waiting(motion_ids: Collection[int]) -> list[WaitingAmendment]:
    statement = select(Amendment).where(Amendment.motion_id.in_(motion_ids), Amendment.state == AmendmentState.PROPOSED)
    in_turn = furthest_first(db.session.scalars(statement))
    return [
        WaitingAmendment(amendment.id, amendment.number, amendment.motion_id, amendment.organisation)
        for amendment in in_turn
    ]


def _prepare(actor: Actor, vote_id: int, number: int) -> Vote:
    forum = get_forum(vote_id)
    return put_amendment_to_vote(actor, forum, get_amendment(forum.motion.id, number))


def _list_proposed_at(vote_ids: Collection[int]) -> dict[int, datetime]:
    if not vote_ids:
        return {}
    statement = select(Vote.id, Amendment.proposed_at).join(Amendment, Amendment.id == Vote.amendment_id)
    return {row.id: row.proposed_at for row in db.session.execute(statement.where(Vote.id.in_(vote_ids)))}


AMENDMENTS = Amendments(
    _list_waiting,
    _prepare,
    _list_proposed_at,
    propose="discussion.index",
    form="discussion.new_amendment",
    show="discussion.amendment",
)
