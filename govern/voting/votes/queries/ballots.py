"""Who took part in a vote and, after closing only, how."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Integer, Row, Select, and_, bindparam, func, or_, select
from sqlalchemy.orm import aliased

from govern.compiled import Compiled, Work
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.voting.bylaws.rules.roll import FROZEN, ElectorKind
from govern.voting.votes.models import (
    Ballot,
    BallotMandate,
    BallotReason,
    BallotReceipt,
    Elector,
    OptionBallot,
    Proxy,
    RollBlock,
    Vote,
)
from govern.voting.votes.queries.access import find_ground
from govern.voting.votes.queries.electors import Cast, behind_gates, gate_columns
from govern.voting.votes.rules.lifecycle import Choice, VoteKind, check_closed, state_of

MOST_SHOWN = 100


@dataclass(frozen=True, slots=True)
class OwnElector:
    """Where the actor stands in a vote. ``elector`` is None when it acts for nobody on the roll.

    ``ballot``: what is in, of the table that ``ballots_of`` names.
    ``recused``: whether the papers are hidden (queries.access), and why: ``ground``.
    ``mandate``: the resolution it votes by, where the rule asks for one; ``reason``: given with the ballot; ``gates``:
    see rules.ballots.
    """

    elector: Elector | None
    ballot: Any
    recused: bool
    ground: str
    mandate: BallotMandate | None = None
    reason: str = ""
    gates: Any = None

    @property
    def has_vote(self) -> bool:
        return self.elector is not None and self.elector.entitled and not self.recused


def find_own_elector(actor: Actor, vote: Vote) -> OwnElector:
    """The actor's line on the roll with the ballot already cast. A vote that has not opened has no roll."""
    ground = find_ground(actor, vote)
    recused, ground = ground is not None, ground or ""
    if vote.opens_at is None or (actor.member_id is None and actor.seat_id is None):
        return OwnElector(None, None, recused, ground)
    statement = _own_line(ballots_of(vote), by_member=actor.capacity is Capacity.MEMBER)
    line = db.session.execute(statement, _voter(actor, vote.id)).first()
    if line is None:
        return OwnElector(None, None, recused, ground)
    ballot, said = line[1], line[3]
    reason = said.text if ballot and said and said.receipt == ballot.receipt else ""
    return OwnElector(line[0], ballot, recused, ground, line[2], reason, line)


_VOTE, _USER, _HOLDER = (bindparam(name, type_=Integer) for name in ("vote_id", "user_id", "holder"))


def _voter(actor: Actor, vote_id: int) -> dict[str, int | None]:
    holder = actor.member_id if actor.capacity is Capacity.MEMBER else actor.seat_id
    return {"vote_id": vote_id, "user_id": actor.user_id, "holder": holder}


def _mine(*, by_member: bool) -> ColumnElement[bool]:
    of_member = and_(Elector.member_id == _HOLDER, Elector.kind == ElectorKind.MEMBER)
    return of_member if by_member else Elector.seat_id == _HOLDER


@cache  # composing it takes ten times as long as the answer
def _own_line(cast: Cast, *, by_member: bool) -> Select[*tuple[Any, ...]]:
    statement = (
        select(Elector, cast, BallotMandate, BallotReason, *gate_columns(cast, _USER))
        .outerjoin(cast, cast.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .outerjoin(BallotReason, BallotReason.elector_id == Elector.id)
        .where(Elector.vote_id == _VOTE, _mine(by_member=by_member))
    )
    return behind_gates(statement, _USER)


@cache  # at the first ballot: who is in the room is handed in when the application starts
def _paper(cast: Cast, *, by_member: bool) -> Compiled:
    """What casting a ballot into the table ``cast`` has to know, in one row; none for an unknown vote.

    The vote's dates, the place on its roll of the voter (null where there is none), and for whom else the
    person has voted. The key lock lets whoever closes or declares wait for ballots under way.
    """
    other, other_elector = aliased(cast), aliased(Elector)
    elsewhere = (
        select(other_elector.label)
        .join(other, other.elector_id == other_elector.id)
        .where(
            other.vote_id == Vote.id,
            other.user_id == _USER,
            or_(Elector.id.is_(None), other.elector_id != Elector.id),
        )
        .correlate(Vote, Elector)
        .limit(1)
        .scalar_subquery()
    )
    statement = (
        select(
            Vote.kind,
            Vote.secret,
            Vote.room,
            Vote.opens_at,
            Vote.closes_at,
            Vote.withdrawn_at,
            Vote.declared_at,
            Vote.may_change,
            Elector.id.label("elector_id"),
            Elector.code,
            Elector.block,
            Elector.entitled,
            Elector.reason,
            Elector.recused,
            Elector.recusal_ground,
            elsewhere.label("elsewhere"),
            BallotMandate.number.label("mandate"),
            *gate_columns(cast, _USER),
        )
        .outerjoin(Elector, and_(Elector.vote_id == Vote.id, _mine(by_member=by_member)))
        .outerjoin(cast, cast.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(Vote.id == _VOTE)
        .with_for_update(read=True, key_share=True, of=Vote)
    )
    return Compiled(behind_gates(statement, _USER))


def find_voter(actor: Actor, vote_id: int, work: Work | None = None, cast: Cast = Ballot) -> Any:
    """The vote's dates and the actor's place on its roll (null where there is none); None for an unknown vote."""
    found = _paper(cast, by_member=actor.capacity is Capacity.MEMBER).all(_voter(actor, vote_id), work)
    return found[0] if found else None


def ballots_of(vote: Vote) -> type[Ballot | OptionBallot | BallotReceipt]:
    """The table that says who took part in the vote."""
    if vote.secret:
        return BallotReceipt
    return OptionBallot if vote.kind is VoteKind.OPTIONS else Ballot


def check_has_closed(vote: Vote) -> None:
    check_closed(state_of(vote, clock.now()))


def list_electors(vote_id: int, *, after: str = "", limit: int = MOST_SHOWN) -> Sequence[Row[Elector, bool, str]]:
    """The roll by code from behind the code ``after`` on: elector, whether it took part, who carried its proxy."""
    proxy_id = func.coalesce(Ballot.proxy_id, OptionBallot.proxy_id, BallotReceipt.proxy_id)
    cast_at = func.coalesce(Ballot.cast_at, OptionBallot.cast_at, BallotReceipt.cast_at)
    statement = (
        select(Elector, cast_at.is_not(None), Proxy.holder_name)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .outerjoin(OptionBallot, OptionBallot.elector_id == Elector.id)
        .outerjoin(BallotReceipt, BallotReceipt.elector_id == Elector.id)
        .outerjoin(Proxy, Proxy.id == proxy_id)
        .where(Elector.vote_id == vote_id, Elector.code > after)
        .order_by(Elector.code)
        .limit(limit)
    )
    return db.session.execute(statement).all()


def list_named_ballots(
    vote: Vote, *, after: str = "", limit: int = MOST_SHOWN
) -> Sequence[Row[Elector, Choice | None, str]]:
    """The roll by code: elector, answer (None where there is none), who carried its proxy; refused before closing."""
    check_has_closed(vote)
    statement = select_choices(vote).add_columns(Proxy.holder_name).outerjoin(Proxy, Proxy.id == Ballot.proxy_id)
    return db.session.execute(statement.where(Elector.code > after).limit(limit)).all()


def select_choices(vote: Vote) -> Select[Elector, Choice]:
    return (
        select(Elector, Ballot.choice)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
    )


# --- What an export needs to open the commitments that ballots left in the audit log.


class Exported(NamedTuple):
    """What an area adds to an exported decision: files by name, and the objects whose entries in the log prove them."""

    files: Mapping[str, object]
    objects: Mapping[str, set[int]]


def list_salted_ballots(vote: Vote) -> Sequence[Row[*tuple[Any, ...]]]:
    """(code, choice, salt, cast_at) of every ballot that stands, by elector; RuleBrokenError before closing."""
    check_has_closed(vote)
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
