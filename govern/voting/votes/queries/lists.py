"""Lists of votes, each as its reader may see it."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    and_,
    case,
    exists,
    false,
    func,
    or_,
    select,
    true,
    union_all,
)
from sqlalchemy.orm import InstrumentedAttribute

from govern.database import at_this_instant, holds_text
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.pending import select_item
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes import signals
from govern.voting.votes.models import (
    Ballot,
    BallotReceipt,
    Decision,
    Elector,
    Motion,
    OptionBallot,
    Vote,
    VoteCall,
    VoteExtension,
    VoteReminder,
)
from govern.voting.votes.queries.electors import TOOK_PART, is_away, own
from govern.voting.votes.rules.access import keeps_record, may_cast, may_manage, may_propose_declaring, sees_everything
from govern.voting.votes.rules.lifecycle import BY_NUMBERS, ReminderStage, VoteState

VIEWS = ("open", "prepared", "closed", "all")


@dataclass(frozen=True, slots=True)
class VoteFilter:
    """What the list is cut down to; ``view``: open, prepared, closed or all."""

    view: str = "all"
    text: str = ""


def in_state(state: VoteState) -> ColumnElement[bool]:
    """The same reading of the stored acts as rules.state_of, for the database."""
    now = at_this_instant()
    opened = and_(Vote.withdrawn_at.is_(None), Vote.opens_at.is_not(None))
    expired = and_(Vote.opens_at.is_(None), Vote.expires_at.is_not(None), Vote.expires_at <= now)
    ended = or_(Vote.withdrawn_at.is_not(None), expired)
    return {
        VoteState.WITHDRAWN: ended,
        VoteState.PREPARED: and_(Vote.opens_at.is_(None), ~ended),
        VoteState.OPEN: and_(opened, Vote.declared_at.is_(None), Vote.closes_at > now),
        VoteState.CLOSED: and_(opened, Vote.declared_at.is_(None), Vote.closes_at <= now),
        VoteState.DECLARED: and_(opened, Vote.declared_at.is_not(None)),
    }[state]


def _past() -> ColumnElement[bool]:
    return or_(in_state(VoteState.CLOSED), in_state(VoteState.DECLARED))


def closed_votes() -> Select[int]:
    """Ids of the votes whose named ballots may be read: closed, and not withdrawn."""
    return select(Vote.id).where(_past())


def outside(actor: Actor, body_id: Any) -> ColumnElement[bool]:
    """Condition: what this body keeps to itself is not for the actor; rules.belongs_to and keeps_record, negated."""
    if keeps_record(actor):
        return false()
    if actor.capacity not in {Capacity.MEMBER, Capacity.SEAT}:
        return true()
    assembly = select(Body.id).where(Body.kind == BodyKind.ASSEMBLY).correlate(None)
    return and_(body_id.not_in(assembly), body_id != (actor.body_id or 0))


def closed_to(actor: Actor) -> ColumnElement[bool]:
    """rules.is_closed_to as a condition."""
    return and_(Vote.confidential, outside(actor, Vote.body_id))


def visible(actor: Actor) -> ColumnElement[bool]:
    """rules.may_see as a condition."""
    if actor.capacity is Capacity.NONE:
        return false()
    if sees_everything(actor):
        return ~closed_to(actor)
    if actor.capacity is Capacity.MEMBER:
        electorate: ColumnElement[bool] = Body.kind == BodyKind.ASSEMBLY
    elif actor.body_id is not None:
        electorate = Vote.body_id == actor.body_id
    else:
        electorate = false()
    discussing = and_(Vote.opens_at.is_(None), Vote.announced_at.is_not(None), _taking_part(actor))
    return and_(~closed_to(actor), or_(_past(), and_(electorate, Vote.opens_at.is_not(None)), discussing))


def _taking_part(actor: Actor) -> ColumnElement[bool]:
    """rules.takes_part as a condition, for those who do not see everything."""
    if actor.capacity is Capacity.LIAISON:
        return true()
    if actor.capacity is Capacity.MEMBER:
        return Body.kind == BodyKind.ASSEMBLY
    if actor.capacity is Capacity.SEAT:
        return or_(Vote.body_id == actor.body_id, Body.kind == BodyKind.ASSEMBLY)
    return false()


def votes_statement(actor: Actor, chosen: VoteFilter) -> Select[*tuple[Any, ...]]:
    """Votes the actor may see, newest first: Vote, key, title, body_name, outcome, number, elector, ballot_at."""
    statement = (
        select(
            Vote,
            Vote.id.label("key"),
            Motion.title.label("title"),
            Body.name.label("body_name"),
            Decision.outcome.label("outcome"),
            Decision.number.label("number"),
            Elector,
            func.coalesce(Ballot.cast_at, OptionBallot.cast_at, BallotReceipt.cast_at).label("ballot_at"),
        )
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
        .outerjoin(Elector, and_(Elector.vote_id == Vote.id, own(actor)))
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .outerjoin(OptionBallot, OptionBallot.elector_id == Elector.id)
        .outerjoin(BallotReceipt, BallotReceipt.elector_id == Elector.id)
        .where(visible(actor))
        .order_by(Vote.id.desc())
    )
    if chosen.text:
        statement = statement.where(holds_text(chosen.text, Motion.title))
    if chosen.view == "open":
        statement = statement.where(in_state(VoteState.OPEN))
    elif chosen.view == "prepared":
        statement = statement.where(in_state(VoteState.PREPARED))
    elif chosen.view == "closed":
        statement = statement.where(or_(_past(), in_state(VoteState.WITHDRAWN)))
    return statement


def list_undeclared() -> Sequence[int]:
    """Keys of the votes that have closed and wait for their declaration, in the order in which they closed.

    Secret ones only once their ballots are opened; those held in a meeting once the chair has closed them.
    """
    ended = or_(Vote.room.is_(None), Vote.tallied_at.is_not(None))
    statement = select(Vote.id).where(in_state(VoteState.CLOSED), readable(), ended)
    statement = statement.order_by(Vote.closes_at, Vote.id)
    return db.session.scalars(statement).all()


def list_complete() -> Sequence[Vote]:
    """Open votes whose rule lets them end early, and in which every voter has voted, none of them by proxy."""
    own_ballot = or_(
        *(
            exists().where(cast.elector_id == Elector.id, cast.proxy_id.is_(None))
            for cast in (Ballot, OptionBallot, BallotReceipt)
        )
    )
    missing = exists().where(Elector.vote_id == Vote.id, Elector.entitled, Elector.recused.is_(False), ~own_ballot)
    asked = Vote.terms.contains('"ends_early":true', autoescape=True)
    statement = select(Vote).where(in_state(VoteState.OPEN), Vote.room.is_(None), asked, ~missing)
    return db.session.scalars(statement.order_by(Vote.id)).all()


def readable() -> ColumnElement[bool]:
    """The ballots are named, or the box of a secret vote is open."""
    return or_(Vote.secret.is_(False), Vote.id.in_(signals.secret_tally.get().unsealed()))


def is_sealed(vote: Vote) -> bool:
    """Whether it has closed and its secret ballots are not opened yet. One statement, for secret votes alone."""
    waits = select(Vote.id).where(Vote.id == vote.id, in_state(VoteState.CLOSED), ~readable())
    return vote.secret and db.session.scalar(waits) is not None


def need(kind: str, detail: InstrumentedAttribute[str]) -> Select[*tuple[Any, ...]]:
    """Votes as what waits for somebody: a kind, and what is told beside the title. In a meeting: due now."""
    return (
        select_item(
            kind, Vote.id, Motion.title, detail, due_at=case((Vote.room.is_(None), Vote.closes_at), else_=Vote.opens_at)
        )
        .select_from(Vote)
        .join(Motion, Motion.id == Vote.motion_id)
    )


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Votes that wait for this capacity: "vote" = cast a ballot, "declare" = closed and not declared yet; more.

    "call" = a further call that could not open by itself.
    """
    waiting: list[Select[*tuple[Any, ...]]] = []
    if may_cast(actor):
        waiting.append(
            need("vote", Elector.label)
            .join(Elector, and_(Elector.vote_id == Vote.id, own(actor)))
            .where(in_state(VoteState.OPEN), Elector.entitled.is_(True), Elector.recused.is_(False), ~TOOK_PART)
            .where(~is_away(actor.user_id))
        )
    if may_propose_declaring(actor):
        waiting.append(
            need("declare", RuleProfile.name)
            .join(RuleProfile, RuleProfile.id == Vote.profile_id)
            .join(Body, Body.id == Vote.body_id)
            .where(in_state(VoteState.CLOSED), readable(), *_own_body(actor))
        )
    if may_manage(actor):
        waiting.append(
            need("call", VoteCall.trouble)
            .join(VoteCall, VoteCall.vote_id == Vote.id)
            .where(in_state(VoteState.PREPARED), VoteCall.trouble != "")
        )
    return select(union_all(*waiting).subquery()) if waiting else None


def _own_body(actor: Actor) -> list[ColumnElement[bool]]:
    """A chair declares for its own body and for the assembly, the secretariat for all."""
    if actor.is_staff:
        return []
    return [or_(Vote.body_id == actor.body_id, Body.kind == BodyKind.ASSEMBLY)]


# --- What a member has in votes that have not closed: its ballots.


def held_by(member_id: int) -> Select[*tuple[Any, ...]]:
    """Kind "vote": it stands on the roll."""
    on_roll = exists().where(Elector.vote_id == Vote.id, Elector.member_id == member_id, Elector.entitled.is_(True))
    return running_votes("vote", on_roll)


def running_votes(kind: str, told: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    """Votes that have not closed and of which ``told`` is true, as needs of this kind."""
    return (
        select_item(kind, Vote.id, Motion.title, Body.name, due_at=Vote.closes_at)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .where(or_(in_state(VoteState.PREPARED), in_state(VoteState.OPEN)), told)
    )


def list_open(actor: Actor, most: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """The open online votes that the actor sees, the next to close first: id, title, closes_at, took_part, could."""
    could = select(func.count()).where(Elector.vote_id == Vote.id, Elector.entitled, Elector.recused.is_(False))
    turnout = could.where(TOOK_PART).scalar_subquery().label("took_part"), could.scalar_subquery().label("could")
    found = select(Vote.id, Motion.title, Vote.closes_at, *turnout).join(Motion, Motion.id == Vote.motion_id)
    found = found.join(Body, Body.id == Vote.body_id).where(
        visible(actor), in_state(VoteState.OPEN), Vote.room.is_(None)
    )
    return db.session.execute(found.order_by(Vote.closes_at, Vote.id).limit(most)).all()


def count_prepared(actor: Actor) -> int:
    """Count the votes that are still to be opened, for those who open them."""
    if not may_manage(actor):
        return 0
    votes = select(func.count(Vote.id)).join(Body, Body.id == Vote.body_id)
    return db.session.scalar(votes.where(visible(actor), in_state(VoteState.PREPARED))) or 0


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
            *(Vote.room.is_distinct_from(room) for room in BY_NUMBERS),
            Vote.closes_at > since,
            Vote.closes_at <= min(until, clock.now()),
        )
    )


# --- Open votes and who has not voted yet.


def list_open_votes() -> Sequence[Vote]:
    """Every open vote of which people are reminded, by key: those who meet know of theirs."""
    running = (in_state(VoteState.OPEN), Vote.room.is_(None))
    return db.session.scalars(select(Vote).where(*running).order_by(Vote.id)).all()


def list_reminded(vote_ids: Collection[int]) -> set[tuple[int, ReminderStage, Any]]:
    """(vote, stage, about) of what was dealt with already."""
    columns = (VoteReminder.vote_id, VoteReminder.stage, VoteReminder.about)
    rows = db.session.execute(select(*columns).where(VoteReminder.vote_id.in_(vote_ids)))
    return {(row.vote_id, row.stage, row.about) for row in rows}


def list_silent(vote_id: int, *only: ColumnElement[bool]) -> Sequence[Elector]:
    """Who may vote and has not, by code; the recused are told nothing. ``only``: conditions that narrow it."""
    voting = (Elector.vote_id == vote_id, Elector.entitled.is_(True), Elector.recused.is_(False))
    return db.session.scalars(select(Elector).where(*voting, *only, ~TOOK_PART).order_by(Elector.code)).all()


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
        select(Vote, Motion.title, Elector.label)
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
