"""What an export needs to open the commitments that ballots left in the audit log."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from sqlalchemy import Row, select

from govern.extensions import db
from govern.kernel import clock
from govern.voting.bylaws.rules.roll import FROZEN
from govern.voting.votes.models import Ballot, Elector, OptionBallot, RollBlock, Vote
from govern.voting.votes.rules.course import check_closed, state_of


class Exported(NamedTuple):
    """What an area adds to an exported decision: files by name, and the objects whose entries in the log prove them."""

    files: Mapping[str, object]
    objects: Mapping[str, set[int]]


def list_salted_ballots(vote: Vote) -> Sequence[Row[*tuple[Any, ...]]]:
    """(code, choice, salt, cast_at) of every ballot that stands, by elector; RuleBrokenError before closing."""
    check_closed(state_of(vote, clock.now()))
    statement = (
        select(Elector.code, Ballot.choice, Ballot.salt, Ballot.cast_at)
        .join(Ballot, Ballot.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_frozen_roll(vote_id: int) -> list[dict[str, object]]:
    """The roll line by line as the log's ``roll_hash`` was made of it when the vote opened."""
    columns = [getattr(Elector, name) for name in ("vote_id", *FROZEN)]
    statement = select(*columns).where(Elector.vote_id == vote_id).order_by(Elector.id)
    return [dict(row) for row in db.session.execute(statement).mappings()]


def list_recusals(vote: Vote) -> Sequence[Row[*tuple[Any, ...]]]:
    """(code, label, recusal_ground, weight) of the recused electors, by code."""
    statement = (
        select(Elector.code, Elector.label, Elector.recusal_ground, Elector.weight)
        .where(Elector.vote_id == vote.id, Elector.recused.is_(True))
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_salted_contents(vote: Vote) -> Sequence[Row[*tuple[Any, ...]]]:
    """(code, block, weight, content, salt, cast_at) of every ballot between options, by elector; after closing only."""
    check_closed(state_of(vote, clock.now()))
    ballot = (OptionBallot.content, OptionBallot.salt, OptionBallot.cast_at)
    statement = (
        select(Elector.code, OptionBallot.block, Elector.weight, *ballot)
        .join(OptionBallot, OptionBallot.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_blocks(vote_id: int) -> Sequence[RollBlock]:
    """The roll added up, by block."""
    return db.session.scalars(select(RollBlock).where(RollBlock.vote_id == vote_id).order_by(RollBlock.number)).all()
