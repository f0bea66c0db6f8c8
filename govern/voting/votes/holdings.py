"""The votes that a leaving member can still take part in."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import ColumnElement, exists, or_, select

from govern.extensions import db
from govern.holdings import Holding
from govern.kernel.links import link_to
from govern.people.bodies.models import Body
from govern.voting.votes.models import Elector, Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.lifecycle import VoteState


def list_holdings(member_id: int, _day: date) -> Iterator[Holding]:
    is_on_roll = exists().where(Elector.vote_id == Vote.id, Elector.member_id == member_id, Elector.entitled.is_(True))
    return list_running_votes("vote", is_on_roll)


def list_running_votes(kind: str, condition: ColumnElement[bool]) -> Iterator[Holding]:
    """Yield the prepared and open votes that meet ``condition``, for the list of what a member's leaving affects."""
    is_running = or_(in_state(VoteState.PREPARED), in_state(VoteState.OPEN))
    statement = (
        select(Vote.id, Vote.closes_at, Motion.shown_title.label("title"), Body.name.label("body_name"))
        .join_from(Vote, Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .where(is_running, condition)
        .order_by(Vote.id)
    )
    for vote in db.session.execute(statement):
        link = link_to("votes.show", vote_id=vote.id)
        yield Holding(kind, vote.id, vote.title, link, detail=vote.body_name, due_at=vote.closes_at)
