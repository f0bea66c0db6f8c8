"""Lists of votes, each as its reader may see it."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, case, exists, false, func, or_, select, true

from govern.database import at_this_instant, holds_text
from govern.database.roles import in_any_role
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.voting.votes import signals
from govern.voting.votes.models import Ballot, BallotReceipt, Decision, Elector, Motion, OptionBallot, Vote
from govern.voting.votes.queries.electors import is_own_elector
from govern.voting.votes.rules.access import is_record_keeper, may_cast_ballot, may_manage_votes, sees_every_vote
from govern.voting.votes.rules.lifecycle import VoteState

VIEWS = ("open", "prepared", "closed", "all")


@dataclass(frozen=True, slots=True)
class VoteFilter:
    """What the list is cut down to; ``view``: open, prepared, closed or all."""

    view: str = "all"
    text: str = ""


@cache  # it holds no time of its own, and nearly every page asks for it
def in_state(state: VoteState) -> ColumnElement[bool]:
    """Return the condition that a vote is in this state now. It must agree with rules.lifecycle.state_of."""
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


def _has_closed() -> ColumnElement[bool]:
    return or_(in_state(VoteState.CLOSED), in_state(VoteState.DECLARED))


def closed_votes() -> Select[int]:
    """Ids of the votes whose named ballots may be read: closed, and not withdrawn."""
    return select(Vote.id).where(_has_closed())


def is_outside_body(actor: Actor, body_id: Any) -> ColumnElement[bool]:
    """Return the condition that the actor may not read what this body keeps to itself."""
    return and_(*(_is_outside_in(role, body_id) for role in actor.each_role))


def _is_outside_in(actor: Actor, body_id: Any) -> ColumnElement[bool]:
    if is_record_keeper(actor):
        return false()
    if actor.capacity not in {Capacity.MEMBER, Capacity.SEAT}:
        return true()
    assembly = select(Body.id).where(Body.kind == BodyKind.ASSEMBLY).correlate(None)
    # Every member and seat holder belongs to the assembly. A member has no body of its own, and none has the key 0.
    return and_(body_id.not_in(assembly), body_id != (actor.body_id or 0))


def closed_to(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that a vote is closed to the actor. It must agree with rules.access.is_closed_to."""
    return and_(Vote.confidential, is_outside_body(actor, Vote.body_id))


@in_any_role
def visible_to(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor may see a vote. It must agree with rules.access.may_see_vote.

    Everybody sees a vote that has closed, its voters one that has opened, and those who discuss it one that is
    announced. A confidential vote (``closed_to``) stays within its body.
    """
    if actor.capacity is Capacity.NONE:
        return false()
    if sees_every_vote(actor):
        return ~closed_to(actor)
    if actor.capacity is Capacity.MEMBER:
        electorate: ColumnElement[bool] = Body.kind == BodyKind.ASSEMBLY
    elif actor.body_id is not None:
        electorate = Vote.body_id == actor.body_id
    else:
        electorate = false()
    discussing = and_(Vote.opens_at.is_(None), Vote.announced_at.is_not(None), _may_discuss(actor))
    return and_(~closed_to(actor), or_(_has_closed(), and_(electorate, Vote.opens_at.is_not(None)), discussing))


def _may_discuss(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor may discuss an announced vote: a liaison any, others those of their body.

    Members and seat holders all belong to the assembly. The caller deals with those who see every vote.
    """
    if actor.capacity is Capacity.LIAISON:
        return true()
    if actor.capacity is Capacity.MEMBER:
        return Body.kind == BodyKind.ASSEMBLY
    if actor.capacity is Capacity.SEAT:
        return or_(Vote.body_id == actor.body_id, Body.kind == BodyKind.ASSEMBLY)
    return false()


def is_listed_elector(reader: Actor) -> ColumnElement[bool]:
    """Return the condition for the reader's own line on a roll. Of two in one body, that of the voting role counts."""
    by_body: dict[int | None, Actor] = {}
    for role in sorted(reader.each_role, key=lambda role: not may_cast_ballot(role)):
        if role.member_id or role.seat_id:
            by_body.setdefault(role.body_id, role)
    return or_(false(), *(is_own_elector(role) for role in by_body.values()))


def votes_statement(actor: Actor, chosen: VoteFilter) -> Select[*tuple[Any, ...]]:
    """Select the votes that the actor may see: the open ones as they close, any others newest first.

    A row has Vote, key, title, body_name, outcome, number, elector and ballot_at.
    """
    statement = (
        select(
            Vote,
            Vote.id.label("key"),
            Motion.shown_title.label("title"),
            Body.name.label("body_name"),
            Decision.outcome.label("outcome"),
            case((Decision.numbered, Decision.number)).label("number"),
            Elector,
            func.coalesce(Ballot.cast_at, OptionBallot.cast_at, BallotReceipt.cast_at).label("ballot_at"),
            Motion.title.label("original_title"),
            Motion.title_corrected_on,
        )
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
        .outerjoin(Elector, and_(Elector.vote_id == Vote.id, is_listed_elector(actor)))
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .outerjoin(OptionBallot, OptionBallot.elector_id == Elector.id)
        .outerjoin(BallotReceipt, BallotReceipt.elector_id == Elector.id)
        .where(visible_to(actor), ~Vote.recorded)
        .order_by(Vote.id.desc())
    )
    if chosen.text:
        statement = statement.where(holds_text(chosen.text, Motion.title, Motion.shown_title))
    if chosen.view == "open":
        statement = statement.where(in_state(VoteState.OPEN)).order_by(None).order_by(Vote.closes_at, Vote.id)
    elif chosen.view == "prepared":
        statement = statement.where(in_state(VoteState.PREPARED))
    elif chosen.view == "closed":
        statement = statement.where(or_(_has_closed(), in_state(VoteState.WITHDRAWN)))
    return statement


def list_undeclared() -> Sequence[int]:
    """Keys of the votes that have closed and wait for their declaration, in the order in which they closed.

    Secret ones only once their ballots are opened; those held in a meeting once the chair has closed them.
    """
    ended = or_(Vote.room.is_(None), Vote.tallied_at.is_not(None))
    statement = select(Vote.id).where(in_state(VoteState.CLOSED), ballots_are_readable(), ended)
    statement = statement.order_by(Vote.closes_at, Vote.id)
    return db.session.scalars(statement).all()


def list_complete() -> Sequence[Vote]:
    """Return the open votes whose rule lets them end early, and in which every voter has voted in person."""
    # A ballot by proxy does not complete a vote: the member may still replace it with its own.
    in_person = [
        exists().where(table.elector_id == Elector.id, table.proxy_id.is_(None))
        for table in (Ballot, OptionBallot, BallotReceipt)
    ]
    lacks_a_ballot = exists().where(
        Elector.vote_id == Vote.id, Elector.entitled, Elector.recused.is_(False), ~or_(*in_person)
    )
    # The terms are stored as canonical JSON, so this is the only way in which they can say it.
    ends_at_once = Vote.terms.contains('"ends_early":true', autoescape=True)
    ends_day_after = Vote.terms.contains('"ends_day_after":true', autoescape=True) & Vote.completed_at.is_(None)
    may_end_early = ends_at_once | ends_day_after
    statement = select(Vote).where(in_state(VoteState.OPEN), Vote.room.is_(None), may_end_early, ~lacks_a_ballot)
    return db.session.scalars(statement.order_by(Vote.id)).all()


def ballots_are_readable() -> ColumnElement[bool]:
    """Return the condition that a vote can be counted: its ballots are named, or secret and opened."""
    return or_(Vote.secret.is_(False), Vote.id.in_(signals.secret_tally.get().unsealed()))


def is_sealed(vote: Vote) -> bool:
    """Whether it has closed and its secret ballots are not opened yet. One statement, for secret votes alone."""
    waits = select(Vote.id).where(Vote.id == vote.id, in_state(VoteState.CLOSED), ~ballots_are_readable())
    return vote.secret and db.session.scalar(waits) is not None


def count_prepared(actor: Actor) -> int:
    """Count the votes that are still to be opened, for those who open them."""
    if not may_manage_votes(actor):
        return 0
    votes = select(func.count(Vote.id)).join(Body, Body.id == Vote.body_id)
    return db.session.scalar(votes.where(visible_to(actor), in_state(VoteState.PREPARED))) or 0


def has_votes(actor: Actor, state: VoteState | None = None) -> ColumnElement[bool]:
    """Return the condition that the actor may see a vote, in this state or in any."""
    votes = select(Vote.id).join(Body, Body.id == Vote.body_id).where(visible_to(actor), ~Vote.recorded)
    return (votes.where(in_state(state)) if state else votes).exists()


def is_vote_ahead() -> bool:
    """Return whether any vote is open, or announced and still to open."""
    now = clock.now()
    has_not_lapsed = Vote.expires_at.is_(None) | (Vote.expires_at > now)
    is_announced = Vote.announced_at.is_not(None) & Vote.opens_at.is_(None) & has_not_lapsed
    ahead = select(Vote.id).where(Vote.withdrawn_at.is_(None), is_announced | (Vote.closes_at > now))
    return db.session.scalar(ahead.limit(1)) is not None
