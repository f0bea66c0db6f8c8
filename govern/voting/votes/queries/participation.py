"""How many took part in votes, for Home and for a member's page."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, Select, exists, func, select

from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.bodies.models import Body
from govern.voting.votes.models import Elector, Motion, Vote
from govern.voting.votes.queries.electors import TOOK_PART
from govern.voting.votes.queries.lists import in_state, is_listed_elector, visible_to
from govern.voting.votes.queries.reach import had_a_chance
from govern.voting.votes.rules.lifecycle import BY_NUMBERS, VoteState


def list_open(actor: Actor, most: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the first open online votes that the actor sees, by closing.

    A row has id, title, closes_at, rule, ``has_voted`` (the actor's member or seat) and ``open_votes`` (of all).
    """
    return db.session.execute(_select_open(actor, most)).all()


@build_once
def _select_open(actor: Actor, most: int) -> Select[*tuple[Any, ...]]:
    has_voted = exists().where(Elector.vote_id == Vote.id, is_listed_elector(actor), TOOK_PART).label("has_voted")
    return (
        select(
            Vote.id,
            Motion.shown_title.label("title"),
            Vote.closes_at,
            Vote.rule,
            has_voted,
            func.count().over().label("open_votes"),
        )
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .where(visible_to(actor), in_state(VoteState.OPEN), Vote.room.is_(None))
        .order_by(Vote.closes_at, Vote.id)
        .limit(most)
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
            *(Vote.room.is_distinct_from(room) for room in BY_NUMBERS),
            had_a_chance(),
            Vote.closes_at > since,
            Vote.closes_at <= min(until, clock.now()),
        )
    )
