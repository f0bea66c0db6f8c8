"""Who took part in a vote and, after closing only, how."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from sqlalchemy import ColumnElement, Integer, Label, Row, Select, and_, bindparam, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database.compiled import Compiled, Work
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.models import User
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes.models import (
    Ballot,
    BallotMandate,
    BallotReason,
    BallotReceipt,
    CastBallot,
    Elector,
    InRoom,
    OptionBallot,
    Proxy,
    Vote,
)
from govern.voting.votes.queries.access import find_ground
from govern.voting.votes.queries.electors import Cast, behind_gates, gate_columns, has_frozen_conflicts
from govern.voting.votes.rules.lifecycle import Choice, VoteKind, check_closed, state_of

MOST_SHOWN = 100


@dataclass(frozen=True, slots=True)
class OwnElector:
    """The reader's place in a vote. ``elector`` is None when they act for nobody on the roll.

    ``ballot``: the one already cast, from the table that ``ballots_of`` names. ``recused`` and ``ground``: whether and
    why the papers are hidden. ``mandate``: the resolution that it votes by, where the rule asks for one. ``reason``:
    given with the ballot. ``gates``: see rules.casting.Gates.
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
    """Find the actor's line on the roll, with the ballot already cast. A vote that has not opened has no roll."""
    ground = find_ground(actor, vote)
    off_the_roll = OwnElector(elector=None, ballot=None, recused=ground is not None, ground=ground or "")
    if vote.opens_at is None or (actor.member_id is None and actor.seat_id is None):
        return off_the_roll
    statement = _select_own_line(ballots_of(vote), by_member=actor.capacity is Capacity.MEMBER)
    row = db.session.execute(statement, _voter_parameters(actor, vote.id)).first()
    if row is None:
        return off_the_roll
    elector, ballot, mandate, statement_of_reason, *_gates = row
    reason = ""
    # A reason belongs to the ballot that it was given with, not to one that has replaced it.
    if ballot and statement_of_reason and statement_of_reason.receipt == ballot.receipt:
        reason = statement_of_reason.text
    return OwnElector(
        elector=elector,
        ballot=ballot,
        recused=off_the_roll.recused,
        ground=off_the_roll.ground,
        mandate=mandate,
        reason=reason,
        # The row also has the columns that say whether this person may cast or replace the ballot.
        gates=row,
    )


_VOTE, _USER, _HOLDER = (bindparam(name, type_=Integer) for name in ("vote_id", "user_id", "holder"))


def _voter_parameters(actor: Actor, vote_id: int) -> dict[str, int | None]:
    holder = actor.member_id if actor.capacity is Capacity.MEMBER else actor.seat_id
    return {"vote_id": vote_id, "user_id": actor.user_id, "holder": holder}


def _is_voters_line(*, by_member: bool) -> ColumnElement[bool]:
    if by_member:
        # A seat's line also names the member that fills it, and is not the member's to vote.
        return and_(Elector.member_id == _HOLDER, Elector.kind == ElectorKind.MEMBER)
    return Elector.seat_id == _HOLDER


def _voted_elsewhere(cast: Cast) -> ColumnElement[str]:
    """Return, as a column, the name of another member or seat for which the person has voted here."""
    other = aliased(cast)
    other_elector = aliased(Elector)
    elsewhere = (
        select(other_elector.label)
        .join(other, other.elector_id == other_elector.id)
        .where(
            other.vote_id == _VOTE,
            other.user_id == _USER,
            or_(Elector.id.is_(None), other.elector_id != Elector.id),
        )
        .correlate(Elector)
        .limit(1)
        .scalar_subquery()
    )
    return elsewhere.label("elsewhere")


@cache  # composing it takes ten times as long as the answer
def _select_own_line(cast: Cast, *, by_member: bool) -> Select[*tuple[Any, ...]]:
    """Select the reader's line on a vote's roll, with its ballot, its resolution and the reason given for it.

    ``cast`` is the table of this kind of vote's ballots. The "gate" columns say whether this person may vote: their
    interests are confirmed, they have no conflict, they are present, and nobody of higher rank has voted.
    """
    statement = (
        select(Elector, cast, BallotMandate, BallotReason, _voted_elsewhere(cast), *gate_columns(cast, _USER))
        .outerjoin(cast, cast.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .outerjoin(BallotReason, BallotReason.elector_id == Elector.id)
        .where(Elector.vote_id == _VOTE, _is_voters_line(by_member=by_member))
    )
    return behind_gates(statement, _USER)


@cache  # at the first ballot: who is in the room is handed in when the application starts
def _compile_voter_query(cast: Cast, *, by_member: bool) -> Compiled:
    """Compile the statement that reads, in one row, all that casting a ballot into the table ``cast`` must know.

    The vote's dates, the place on its roll of the voter (null where there is none), and for whom else the
    person has voted. The key lock lets whoever closes or declares wait for ballots under way.

    Keep it short: psycopg parses a statement of more than 4,096 bytes again every time it runs.
    """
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
            _voted_elsewhere(cast),
            BallotMandate.number.label("mandate"),
            *gate_columns(cast, _USER),
        )
        .outerjoin(Elector, and_(Elector.vote_id == Vote.id, _is_voters_line(by_member=by_member)))
        .outerjoin(cast, cast.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(Vote.id == _VOTE)
        .with_for_update(read=True, key_share=True, of=Vote)
    )
    return Compiled(behind_gates(statement, _USER))


def find_voter(actor: Actor, vote_id: int, work: Work | None = None, cast: Cast = Ballot) -> Any:
    """Read the vote's dates and the actor's line on its roll (nulls if there is none); None for an unknown vote."""
    found = _compile_voter_query(cast, by_member=actor.capacity is Capacity.MEMBER).all(
        _voter_parameters(actor, vote_id), work
    )
    return found[0] if found else None


@cache
def _compile_plain_voter_query(*, by_member: bool) -> Compiled:
    has_conflicts = has_frozen_conflicts(_VOTE).label("vote_has_conflicts")
    statement = (
        select(Elector.label, Elector.weight, has_conflicts, *gate_columns(Ballot, _USER))
        .join(Vote, Vote.id == Elector.vote_id)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .where(Vote.id == _VOTE, Vote.kind == VoteKind.MOTION, Vote.secret.is_(False))
        .where(_is_voters_line(by_member=by_member), Elector.entitled.is_(True), Elector.recused.is_(False))
        .where(Ballot.elector_id.is_(None))
        .where(~exists().where(BallotMandate.elector_id == Elector.id))
        .where(~exists().where(Proxy.holder_id == _USER))
    )
    return Compiled(behind_gates(statement, _USER))


def find_plain_voter(actor: Actor, vote_id: int) -> Any:
    """Read label, weight and gates of the actor's line on the roll of a named motion.

    None unless the line has a vote that is not cast yet and needs no resolution, and the person holds no proxy.
    """
    query = _compile_plain_voter_query(by_member=actor.capacity is Capacity.MEMBER)
    found = query.all_at_once(_voter_parameters(actor, vote_id))
    return found[0] if found else None


def ballots_of(vote: Vote) -> type[Ballot | OptionBallot | BallotReceipt]:
    """Return the table that says who took part in the vote."""
    if vote.secret:
        return BallotReceipt
    if vote.kind is VoteKind.OPTIONS:
        return OptionBallot
    return Ballot


def check_has_closed(vote: Vote) -> None:
    check_closed(state_of(vote, clock.now()))


def list_electors(vote_id: int, *, after: str = "", limit: int = MOST_SHOWN) -> Sequence[Row[Elector, bool, str]]:
    """Return a page of the roll, after the code ``after``: elector, whether it took part, and its proxy's name."""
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
) -> Sequence[Row[Elector, Choice | None, str, str]]:
    """Return a page of the roll: elector, its answer or None, its proxy's name, and who voted in a seat.

    Refused before the closing.
    """
    check_has_closed(vote)
    statement = (
        select_choices(vote)
        .add_columns(Proxy.holder_name, voter_in_seat(Ballot))
        .outerjoin(Proxy, Proxy.id == Ballot.proxy_id)
    )
    return db.session.execute(statement.where(Elector.code > after).limit(limit)).all()


def select_choices(vote: Vote) -> Select[Elector, Choice]:
    """Select a motion's roll by code, each elector with its answer or NULL. The caller checks that it has closed."""
    return (
        select(Elector, Ballot.choice)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
    )


def voter_in_seat(table: type[CastBallot]) -> Label[str]:
    """Return, as a column, who cast a seat's ballot, since the seat may have changed hands. NULL for a member's."""
    in_room = select(InRoom.user_id).where(InRoom.elector_id == Elector.id).correlate(Elector).scalar_subquery()
    name = select(User.name).where(User.id == func.coalesce(table.user_id, in_room), Elector.seat_id.is_not(None))
    return name.correlate_except(User).label("voter")


def find_voter_in_seat(elector: Elector, ballot: CastBallot) -> str | None:
    """Return who cast this ballot of a seat, if that is known."""
    if elector.seat_id is None:
        return None
    table = type(ballot)
    statement = select(voter_in_seat(table)).join_from(Elector, table, table.elector_id == Elector.id)
    return db.session.scalar(statement.where(Elector.id == elector.id))
