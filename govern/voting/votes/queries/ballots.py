"""The roll, who took part, and - after closing only - how the votes fell."""

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import groupby
from json import loads
from typing import Any

from sqlalchemy import ColumnElement, Integer, Row, Select, and_, bindparam, func, or_, select
from sqlalchemy.orm import aliased

from govern.compiled import Compiled, Work
from govern.counting.electors import Elector as CountedElector
from govern.counting.electors import Group, MotionFile
from govern.counting.motion import MotionResult, QuorumResult, Roll, count_motion_groups
from govern.counting.rule import parse_rule
from govern.counting.versions import NOW
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes import signals
from govern.voting.votes.models import (
    Ballot,
    BallotMandate,
    BallotReason,
    BallotReceipt,
    Elector,
    Motion,
    OptionBallot,
    RollBlock,
    Vote,
)
from govern.voting.votes.queries.gates import Cast, behind_gates, gate_columns
from govern.voting.votes.queries.notes import PROXIES
from govern.voting.votes.queries.own import own
from govern.voting.votes.queries.papers import find_ground
from govern.voting.votes.rules.course import Choice, VoteKind, check_closed, state_of

MOST_SHOWN = 100


@dataclass(frozen=True, slots=True)
class OwnLine:
    """Where the actor stands in a vote. ``elector`` is None when it acts for nobody on the roll.

    ``ballot``: what is in, of the table that ``ballots_of`` names.
    ``recused``: whether the papers are hidden (queries.papers), and why: ``ground``.
    ``mandate``: the resolution it votes by, where the rule asks for one; ``reason``: given with the ballot; ``gates``:
    see rules.precedence.
    """

    elector: Elector | None
    ballot: Any
    recused: bool
    ground: str
    mandate: BallotMandate | None = None
    reason: str = ""
    gates: Any = None


@dataclass(frozen=True, slots=True)
class Turnout:
    """Who took part so far, in heads and in votes; nothing here says how.

    ``quorums``: each quorum of the rule with what took part.
    """

    heads: int
    heads_entitled: int
    votes: int
    votes_entitled: int
    quorums: tuple[QuorumResult, ...]


def find_own_line(actor: Actor, vote: Vote) -> OwnLine:
    """The actor's line on the roll with the ballot already cast. A vote that has not opened has no roll."""
    ground = find_ground(actor, vote)
    recused, ground = ground is not None, ground or ""
    if vote.opens_at is None or (actor.member_id is None and actor.seat_id is None):
        return OwnLine(None, None, recused, ground)
    cast = ballots_of(vote)
    statement = (
        select(Elector, cast, BallotMandate, BallotReason, *gate_columns(cast, actor.user_id))
        .outerjoin(cast, cast.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .outerjoin(BallotReason, BallotReason.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id, own(actor))
    )
    line = db.session.execute(behind_gates(statement, actor.user_id)).first()
    if line is None:
        return OwnLine(None, None, recused, ground)
    ballot, said = line[1], line[3]
    reason = said.text if ballot and said and said.receipt == ballot.receipt else ""
    return OwnLine(line[0], ballot, recused, ground, line[2], reason, line)


def casting_paper(cast: Cast, mine: ColumnElement[bool], vote_id: Any, user_id: Any) -> Select[*tuple[Any, ...]]:
    """What casting a ballot into the table ``cast`` has to know, in one row; none for an unknown vote.

    The vote's dates, the place on its roll of whom ``mine`` names (null where there is none), and for whom else the
    person has voted. The key lock lets whoever closes or declares wait for ballots under way.
    """
    other, other_elector = aliased(cast), aliased(Elector)
    elsewhere = (
        select(other_elector.label)
        .join(other, other.elector_id == other_elector.id)
        .where(
            other.vote_id == Vote.id,
            other.user_id == user_id,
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
            *gate_columns(cast, user_id),
        )
        .outerjoin(Elector, and_(Elector.vote_id == Vote.id, mine))
        .outerjoin(cast, cast.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(Vote.id == vote_id)
        .with_for_update(read=True, key_share=True, of=Vote)
    )
    return behind_gates(statement, user_id)


def _compiled(mine: ColumnElement[bool]) -> Compiled:
    return Compiled(casting_paper(Ballot, mine, bindparam("vote_id"), bindparam("user_id", type_=Integer)))


_PAPER_OF_MEMBER = _compiled(and_(Elector.member_id == bindparam("holder"), Elector.kind == ElectorKind.MEMBER))
_PAPER_OF_SEAT = _compiled(Elector.seat_id == bindparam("holder"))


def find_voter(actor: Actor, vote_id: int, work: Work | None = None) -> Any:
    """The vote's dates and the actor's place on its roll (null where there is none); None for an unknown vote."""
    by_member = actor.capacity is Capacity.MEMBER
    values = {
        "vote_id": vote_id,
        "user_id": actor.user_id,
        "holder": actor.member_id if by_member else actor.seat_id,
    }
    found = (_PAPER_OF_MEMBER if by_member else _PAPER_OF_SEAT).all(values, work)
    return found[0] if found else None


def turnout_of(vote: Vote) -> Turnout:
    """Who took part so far. One statement, which never reads an answer."""
    cast = ballots_of(vote)
    tally = select(cast.block, func.count().label("took_part")).where(cast.vote_id == vote.id)
    counted = tally.group_by(cast.block).subquery()
    statement = (
        select(RollBlock, counted.c.took_part)
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number)
    )
    groups: list[Group] = []
    for block, took_part in db.session.execute(statement):
        # Whoever took part stands in as an abstention: it counts for every quorum and says nothing.
        parts = {"abstain": took_part or 0, None: block.electors - (took_part or 0)}
        groups += [_group(block, vote, number) for vote, number in parts.items() if number]
    sums = Roll(groups).all
    return Turnout(
        heads=int(sums.took_part("heads")),
        heads_entitled=int(sums.base("heads", "entitled")),
        votes=int(sums.took_part("weight")),
        votes_entitled=int(sums.base("weight", "entitled")),
        quorums=count_motion_groups(parse_rule(loads(vote.rule)), groups).quorum,
    )


def ballots_of(vote: Vote) -> type[Ballot | OptionBallot | BallotReceipt]:
    """The table that says who took part in the vote."""
    if vote.secret:
        return BallotReceipt
    return OptionBallot if vote.kind is VoteKind.OPTIONS else Ballot


def _group(block: RollBlock, vote: str | None, number: int) -> Group:
    like = (block.kind.value, block.college, block.category, block.weight)
    return Group(*like, vote, block.recused, block.casting, number)  # type: ignore[arg-type]  # the choices are votes


def _closed(vote: Vote) -> None:
    check_closed(state_of(vote, clock.now()))


def groups_of(vote: Vote) -> list[Group]:
    """The roll added up for the counting engine; RuleBrokenError before closing.

    One statement, two more for a vote held in a meeting.
    """
    _closed(vote)
    if vote.secret:
        return signals.secret_tally.get().groups(vote)
    tally = select(Ballot.block, Ballot.choice, func.count().label("number")).where(Ballot.vote_id == vote.id)
    counted = tally.group_by(Ballot.block, Ballot.choice).subquery()
    statement = (
        select(RollBlock, counted.c.choice, counted.c.number)
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number, counted.c.choice)
    )
    groups: list[Group] = []
    numbers: list[int] = []
    for block, rows in groupby(db.session.execute(statement), key=lambda row: row[0]):
        cast = {choice.value: number for _block, choice, number in rows if choice is not None}
        parts = cast | {None: block.electors - sum(cast.values())}
        found = [_group(block, choice, number) for choice, number in parts.items() if number]
        groups += found
        numbers += [block.number] * len(found)
    return signals.room_tally.get().groups(vote, groups, numbers) if vote.room else groups


def result_of(vote: Vote, count: int = NOW) -> MotionResult:
    """The result by the frozen rule, counted from the ballots now; RuleBrokenError before closing."""
    return count_motion_groups(parse_rule(loads(vote.rule)), groups_of(vote), count)


def list_electors(vote_id: int, *, after: str = "", limit: int = MOST_SHOWN) -> Sequence[Row[Elector, bool, str]]:
    """The roll by code from behind the code ``after`` on: elector, whether it took part, who carried its proxy."""
    cast_by = func.coalesce(Ballot.user_id, OptionBallot.user_id, BallotReceipt.user_id)
    statement = (
        select(Elector, cast_by.is_not(None), PROXIES.c.holder_name)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .outerjoin(OptionBallot, OptionBallot.elector_id == Elector.id)
        .outerjoin(BallotReceipt, BallotReceipt.elector_id == Elector.id)
        .outerjoin(PROXIES, PROXIES.c.id == -cast_by)
        .where(Elector.vote_id == vote_id, Elector.code > after)
        .order_by(Elector.code)
        .limit(limit)
    )
    return db.session.execute(statement).all()


def list_named_ballots(
    vote: Vote, *, after: str = "", limit: int = MOST_SHOWN
) -> Sequence[Row[Elector, Choice | None, str]]:
    """The roll by code: elector, answer (None where there is none), who carried its proxy; refused before closing."""
    _closed(vote)
    statement = _answers(vote).add_columns(PROXIES.c.holder_name).outerjoin(PROXIES, PROXIES.c.id == -Ballot.user_id)
    return db.session.execute(statement.where(Elector.code > after).limit(limit)).all()


def _answers(vote: Vote) -> Select[Elector, Choice]:
    return (
        select(Elector, Ballot.choice)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id)
        .order_by(Elector.code)
    )


def count_file(vote: Vote) -> dict[str, object]:
    """The vote as a ``govern-motion/1`` file, which ``govern count`` recounts; RuleBrokenError before closing.

    Electors without a vote are left out, as the format asks; recused ones stand in it.
    """
    _closed(vote)
    title = db.session.scalars(select(Motion.title).where(Motion.id == vote.motion_id)).one()
    if vote.secret:
        return MotionFile(
            parse_rule(loads(vote.rule)), tuple(signals.secret_tally.get().electors(vote)), title
        ).to_dict()
    rows = db.session.execute(_answers(vote))
    electors = {elector.id: _counted(elector, choice) for elector, choice in rows if elector.entitled}
    told = signals.room_tally.get().electors(vote, electors) if vote.room else electors.values()
    return MotionFile(parse_rule(loads(vote.rule)), tuple(told), title).to_dict()


def _counted(elector: Elector, choice: Choice | None) -> CountedElector:
    return CountedElector(
        id=elector.code,
        vote=choice.value if choice else None,
        label=elector.label,
        kind=elector.kind.value,
        college=elector.college,
        category=elector.category,
        weight=Fraction(elector.weight),
        recused=elector.recused,
        casting=elector.casting,
    )
