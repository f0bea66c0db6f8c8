"""How often a member took part in the votes it could vote in."""

from datetime import datetime

from sqlalchemy import Select, func, select

from govern.kernel import clock
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.own import TOOK_PART
from govern.voting.votes.rules.course import Room, VoteState


def turnout_lately(votes: int) -> Select[int, int, int]:
    """One row for others to join: (took_part, could, votes) over the last ``votes`` declared ones of members.

    Votes held in a meeting are left out: who is there votes.
    """
    last = (
        select(Vote.id)
        .join(Body, Body.id == Vote.body_id)
        .where(Body.kind == BodyKind.ASSEMBLY, in_state(VoteState.DECLARED), Vote.room.is_(None))
        .order_by(Vote.closes_at.desc())
        .limit(votes)
        .subquery()
    )
    return (
        select(
            func.count().filter(TOOK_PART).label("took_part"),
            func.count().label("could"),
            func.count(Elector.vote_id.distinct()).label("votes"),
        )
        .join(last, last.c.id == Elector.vote_id)
        .where(Elector.entitled, Elector.recused.is_(False))
    )


def participation(member_id: int, since: datetime, until: datetime) -> Select[int, int]:
    """One row for others to join: (took part, could have) over the member's votes that closed between two instants.

    One that closes at 24:00 belongs to the year that ends, as its decision does. Where hands were counted by numbers
    alone nobody can say who took part.
    """
    return (
        select(func.count().filter(TOOK_PART).label("done"), func.count().label("given"))
        .select_from(Elector)
        .join(Vote, Vote.id == Elector.vote_id)
        .where(
            Elector.member_id == member_id,
            Elector.seat_id.is_(None),
            Elector.entitled,
            Elector.recused.is_(False),
            Vote.withdrawn_at.is_(None),
            Vote.room.is_distinct_from(Room.NUMBERS),
            Vote.closes_at > since,
            Vote.closes_at <= min(until, clock.now()),
        )
    )
