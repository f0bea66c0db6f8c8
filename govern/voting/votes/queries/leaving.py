"""What a member has in votes that have not closed: its ballots."""

from typing import Any

from sqlalchemy import ColumnElement, Date, Select, String, cast, exists, literal, null, or_, select

from govern.people.bodies.models import Body
from govern.voting.votes.models import Elector, Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.course import VoteState


def held_by(member_id: int) -> Select[*tuple[Any, ...]]:
    """Kind "vote": it stands on the roll."""
    on_roll = exists().where(Elector.vote_id == Vote.id, Elector.member_id == member_id, Elector.entitled.is_(True))
    return running_votes("vote", on_roll)


def running_votes(kind: str, told: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    """Votes that have not closed and of which ``told`` is true, as needs of this kind."""
    return (
        select(
            cast(literal(kind), String).label("kind"),
            Vote.id.label("object_id"),
            Motion.title.label("title"),
            cast(Body.name, String).label("detail"),
            Vote.closes_at.label("due_at"),
            cast(null(), Date).label("due_on"),
        )
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .where(or_(in_state(VoteState.PREPARED), in_state(VoteState.OPEN)), told)
    )
