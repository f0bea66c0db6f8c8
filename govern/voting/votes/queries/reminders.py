"""Open votes and who has not voted in them yet, for reminders and calendars."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Row, and_, func, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.services.notifications.rules.notices import party_of
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes.models import Elector, Motion, Vote, VoteExtension, VoteReminder
from govern.voting.votes.queries.electors import TOOK_PART
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.reminders import ReminderStage


def list_open_votes() -> Sequence[Vote]:
    """Every open vote of which people are reminded, by key: those who meet know of theirs."""
    running = (in_state(VoteState.OPEN), Vote.room.is_(None))
    return db.session.scalars(select(Vote).where(*running).order_by(Vote.id)).all()


def list_reminded(vote_ids: Collection[int]) -> set[tuple[int, ReminderStage, Any]]:
    """(vote, stage, about) of what was dealt with already."""
    columns = (VoteReminder.vote_id, VoteReminder.stage, VoteReminder.about)
    rows = db.session.execute(select(*columns).where(VoteReminder.vote_id.in_(vote_ids)))
    return {(row.vote_id, row.stage, row.about) for row in rows}


def list_voting_electors(vote_id: int, *only: ColumnElement[bool]) -> Sequence[Elector]:
    """Who may vote, by code; the recused are told nothing. ``only``: conditions that narrow it."""
    voting = (Elector.vote_id == vote_id, Elector.entitled.is_(True), Elector.recused.is_(False))
    return db.session.scalars(select(Elector).where(*voting, *only).order_by(Elector.code)).all()


def list_silent(vote_id: int, *only: ColumnElement[bool]) -> Sequence[Elector]:
    """Who may vote and has not."""
    return list_voting_electors(vote_id, *only, ~TOOK_PART)


def list_recused_parties(vote_id: int) -> set[str]:
    recused = select(Elector.member_id, Elector.seat_id).where(Elector.vote_id == vote_id, Elector.recused.is_(True))
    return {party_of(member_id, seat_id) for member_id, seat_id in db.session.execute(recused)}


def list_last_extensions(vote_ids: Collection[int]) -> dict[int, datetime]:
    """When each of these votes was last extended; those that never were are left out."""
    statement = select(VoteExtension.vote_id, func.max(VoteExtension.extended_at))
    statement = statement.where(VoteExtension.vote_id.in_(vote_ids)).group_by(VoteExtension.vote_id)
    return dict(db.session.execute(statement).all())


def list_closings(members: Collection[int], seats: Collection[int]) -> Sequence[Row[*tuple[Any, ...]]]:
    """(Vote, title, label) of the votes still to close that these members and seats are called to, by closing.

    Those withdrawn are among them until then, so that a calendar can strike them out.
    """
    now = clock.now()
    mine = or_(
        and_(Elector.member_id.in_(members), Elector.kind == ElectorKind.MEMBER),
        Elector.seat_id.in_(seats),
    )
    statement = (
        select(Vote, Motion.shown_title.label("title"), Elector.label)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Elector, Elector.vote_id == Vote.id)
        .where(mine, Elector.entitled.is_(True), Elector.recused.is_(False), Vote.closes_at > now)
        .where(Vote.opens_at.is_not(None), Vote.room.is_(None))
        .order_by(Vote.closes_at, Vote.id)
    )
    return db.session.execute(statement).all()


def count_extensions(vote_ids: Collection[int]) -> dict[int, int]:
    """How often each of these votes was extended; those that never were are left out."""
    statement = select(VoteExtension.vote_id, func.count()).where(VoteExtension.vote_id.in_(vote_ids))
    return dict(db.session.execute(statement.group_by(VoteExtension.vote_id)).all())
