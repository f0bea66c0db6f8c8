"""The lines of a roll: whose they are, who is recused, who voted by proxy."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    FromClause,
    Row,
    Select,
    Subquery,
    and_,
    exists,
    false,
    func,
    or_,
    select,
    union_all,
)

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.models import Appointment
from govern.people.bodies.models import Seat
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.services.audit.queries import Filters, list_entries, run
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes import signals
from govern.voting.votes.models import (
    Ballot,
    BallotReceipt,
    Conflict,
    Decision,
    Elector,
    OptionBallot,
    Proxy,
    Vote,
    VoteCall,
)
from govern.voting.votes.rules.access import reads_grounds
from govern.voting.votes.rules.lifecycle import Room

# --- Which line of a roll an actor votes for, who votes for none, and whether a ballot was cast for one.

TOOK_PART = or_(
    exists().where(Ballot.elector_id == Elector.id),
    exists().where(OptionBallot.elector_id == Elector.id),
    exists().where(BallotReceipt.elector_id == Elector.id),
)
"""Condition on Elector: it took part in its vote."""


def own(actor: Actor) -> ColumnElement[bool]:
    """Condition: the elector is the one this actor may vote for."""
    if actor.capacity is Capacity.MEMBER:
        return and_(Elector.member_id == actor.member_id, Elector.kind == ElectorKind.MEMBER)
    if actor.seat_id is not None:
        return Elector.seat_id == actor.seat_id
    return false()


def is_bound(user_id: Any, vote_id: Any) -> ColumnElement[bool]:
    """Condition: the person has a conflict of interest, as queries.access says it, at some time while the vote runs."""
    line, conflict = Elector.__table__.alias("recused"), Conflict.__table__.alias("off_roll")
    return or_(_acts_for(user_id, vote_id, line, line.c.recused.is_(True)), _acts_for(user_id, vote_id, conflict))


_POSTS = Appointment.__table__.alias("post"), Appointment.__table__.alias("other"), Vote.__table__.alias("run")
"""Made once: a new alias costs more than the database's answer."""


def _acts_for(user_id: Any, vote_id: Any, line: FromClause, *which: ColumnElement[bool]) -> ColumnElement[bool]:
    post, other, vote = _POSTS
    seats_of_member = select(Seat.id).where(Seat.member_id == line.c.member_id)
    # A seat says for whom somebody acts only where nothing else does.
    acts_elsewhere = exists().where(
        other.c.user_id == post.c.user_id,
        other.c.member_id.is_not(None),
        other.c.ended_at.is_(None),
        other.c.awaits.is_(None),
        other.c.valid_from <= func.date(vote.c.closes_at),
        or_(other.c.valid_to.is_(None), other.c.valid_to >= vote.c.record_date),
    )
    return exists().where(
        vote.c.id == vote_id,
        line.c.vote_id == vote.c.id,
        *which,
        post.c.user_id == user_id,
        post.c.ended_at.is_(None),
        post.c.awaits.is_(None),
        post.c.valid_from <= func.date(vote.c.closes_at),
        or_(post.c.valid_to.is_(None), post.c.valid_to >= vote.c.record_date),
        or_(
            post.c.member_id == line.c.member_id,
            post.c.seat_id == line.c.seat_id if "seat_id" in line.c else false(),
            and_(post.c.seat_id.in_(seats_of_member), ~acts_elsewhere),
        ),
    )


def is_in_room(user_id: Any = None) -> ColumnElement[bool]:
    """Condition on Elector: somebody is there for it in the meeting that holds its vote.

    ``user_id``: this person is, or somebody whom the register knows by name alone.
    """
    here = signals.people_here.get().c
    stands_for = or_(
        and_(Elector.kind == ElectorKind.MEMBER, here.member_id == Elector.member_id), here.seat_id == Elector.seat_id
    )
    person = () if user_id is None else (or_(here.user_id == user_id, here.user_id.is_(None)),)
    return exists().where(here.vote_id == Elector.vote_id, stands_for, *person).correlate(Elector)


def is_away(user_id: Any) -> ColumnElement[bool]:
    """Condition on Elector: its vote is held in a meeting, and this person is not there for it or votes on paper."""
    vote = _POSTS[2]
    on_paper = exists().where(vote.c.id == Elector.vote_id, vote.c.room == Room.PAPER).correlate(Elector)
    held_there = exists().where(vote.c.id == Elector.vote_id, vote.c.room.is_not(None)).correlate(Elector)
    return and_(held_there, or_(~is_in_room(user_id), on_paper))


# --- What stands before every ballot, read with the rest: interests confirmed, nobody recused, who ranks before whom.
#
# A statement that casts takes ``gate_columns`` among its columns and runs ``behind_gates`` around it; rules.check_gates
# reads the row.

Cast = type[Ballot] | type[OptionBallot] | type[BallotReceipt]


def gate_columns(cast: Cast, user_id: Any) -> list[ColumnElement[Any]]:
    """The columns that rules.ballots.Gates names."""
    return [
        InterestDuty.asked_at.label("asked_at"),
        InterestConfirmation.valid_until.label("confirmed_until"),
        cast.rank.label("standing_rank"),
        cast.user_id.label("standing_user"),
        is_bound(user_id, Elector.vote_id).label("bound"),
        is_away(user_id).label("away"),
    ]


def behind_gates(statement: Select[*tuple[Any, ...]], user_id: Any) -> Select[*tuple[Any, ...]]:
    """The statement joined with what ``gate_columns`` names."""
    return statement.outerjoin(InterestDuty, InterestDuty.id == 1).outerjoin(
        InterestConfirmation, InterestConfirmation.user_id == user_id
    )


# --- What is said beside a vote: who was recused and why, whose ballot was cast by proxy, why it was withdrawn.


class Notes(NamedTuple):
    """Pairs by the name of the elector: ``recused`` with the ground, ``proxies`` with who carried the vote.

    ``earlier``: the decision of the call before this one, which had no quorum.
    """

    recused: tuple[tuple[str, str], ...] = ()
    proxies: tuple[tuple[str, str], ...] = ()
    earlier: str = ""

    def told_to(self, actor: Actor) -> "Notes":
        """Without the grounds of recusals where the reader may not know them."""
        return self if reads_grounds(actor) else self.without_grounds()

    def without_grounds(self) -> "Notes":
        return self._replace(recused=tuple((name, "") for name, _why in self.recused))


def cast_under(*vote_ids: Any) -> Subquery:
    """(elector_id, proxy_id) of every ballot of these votes that stands and was cast under a proxy, whatever its kind.

    ``vote_ids``: keys, or the column of a statement around it.
    """
    parts = (
        select(cast_ballot.elector_id, cast_ballot.proxy_id)
        .where(cast_ballot.vote_id.in_(vote_ids), cast_ballot.proxy_id.is_not(None))
        .correlate(Vote)
        for cast_ballot in (Ballot, OptionBallot, BallotReceipt)
    )
    return union_all(*parts).subquery("under")


def list_carriers(vote_id: int) -> Sequence[Row[str, str, str]]:
    """(code, name, holder) of every ballot that was cast by proxy, by code."""
    under = cast_under(vote_id)
    statement = (
        select(Elector.code, Elector.label, Proxy.holder_name)
        .join(under, under.c.elector_id == Elector.id)
        .join(Proxy, Proxy.id == under.c.proxy_id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_notes(vote_ids: Collection[int]) -> dict[int, Notes]:
    recused = select(Elector.vote_id, Elector.label, Elector.recusal_ground).where(Elector.recused.is_(True))
    under = cast_under(*vote_ids)
    proxied = (
        select(Elector.vote_id, Elector.label, Proxy.holder_name)
        .join(under, under.c.elector_id == Elector.id)
        .join(Proxy, Proxy.id == under.c.proxy_id)
    )
    earlier = select(VoteCall.vote_id, Decision.number).join(Decision, Decision.vote_id == VoteCall.earlier_id)
    grounds, holders = _by_vote(recused.where(Elector.vote_id.in_(vote_ids))), _by_vote(proxied)
    numbers = dict(db.session.execute(earlier.where(VoteCall.vote_id.in_(vote_ids))).all())
    return {key: Notes(grounds[key], holders[key], numbers.get(key, "")) for key in vote_ids}


def _by_vote(statement: Select[int, str, str]) -> defaultdict[int, tuple[tuple[str, str], ...]]:
    found = defaultdict[int, tuple[tuple[str, str], ...]](tuple)
    for vote_id, name, told in sorted(db.session.execute(statement)):
        found[vote_id] += ((name, told),)
    return found


def find_withdrawal(vote_id: int) -> str:
    """The reason that was given when the vote was withdrawn, "" where none was. The log keeps it."""
    entries = Filters(action="vote.withdrawn", object_kind="vote", object_id=str(vote_id))
    row = next(iter(run(list_entries(entries).limit(1))), None)
    return str(loads(row.payload)["with"]["after"].get("reason", "")) if row else ""
