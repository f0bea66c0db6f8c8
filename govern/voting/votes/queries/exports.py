"""What an exported decision needs so that an auditor can check its ballots against the audit log."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from sqlalchemy import Row, select

from govern.extensions import db
from govern.voting.bylaws.rules.roll import FROZEN
from govern.voting.votes.models import Ballot, Elector, OptionBallot, RollBlock, Vote
from govern.voting.votes.queries.ballots import check_has_closed


class Exported(NamedTuple):
    """What an area adds to an exported decision: files by name, and the objects whose entries in the log prove them."""

    files: Mapping[str, object]
    objects: Mapping[str, set[int]]


def list_salted_ballots(vote: Vote) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return code, choice, salt and time of each ballot, which open its commitment. Refused before the closing."""
    check_has_closed(vote)
    statement = (
        select(Elector.code, Ballot.choice, Ballot.salt, Ballot.cast_at)
        .join(Ballot, Ballot.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_frozen_roll(vote_id: int) -> list[dict[str, object]]:
    """Return the roll exactly as it was hashed for the audit log when the vote opened."""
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
    check_has_closed(vote)
    ballot = (OptionBallot.content, OptionBallot.salt, OptionBallot.cast_at)
    statement = (
        select(Elector.code, OptionBallot.block, Elector.weight, *ballot)
        .join(OptionBallot, OptionBallot.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_blocks(vote_id: int) -> Sequence[RollBlock]:
    return db.session.scalars(select(RollBlock).where(RollBlock.vote_id == vote_id).order_by(RollBlock.number)).all()
