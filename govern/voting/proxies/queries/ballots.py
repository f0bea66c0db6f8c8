"""The ballots that a person casts for other members in an open vote."""

from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Integer, Select, and_, bindparam, exists, or_, select

from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.proxies import rules
from govern.voting.proxies.queries.proxies import covers_vote, holds_outside_room, is_in_force
from govern.voting.votes import signals
from govern.voting.votes.models import BallotMandate, Elector, Proxy, Vote
from govern.voting.votes.queries.ballots import ballots_of
from govern.voting.votes.queries.electors import Cast, has_conflict, is_bound, is_in_room
from govern.voting.votes.queries.room import Carrier
from govern.voting.votes.rules.casting import PROXY
from govern.voting.votes.rules.room import carrier_key


def list_carriers(vote: Vote) -> dict[int, Carrier]:
    """Return, by member id, who casts the ballot of each absent member in a vote that is held in a meeting."""
    limit = terms_of(vote).proxies
    if not limit:
        return {}
    by_holder: dict[tuple[int | None, int | None], list[CarriedBallot]] = {}
    for ballot in _list_carried_ballots(vote):
        by_holder.setdefault(carrier_key(ballot.proxy.holder_id, ballot.proxy.line_id), []).append(ballot)
    carriers = {}
    for of_holder in by_holder.values():
        for ballot in of_holder:
            if ballot.holds and len(rules.carried_before(ballot, of_holder)) < limit:
                carriers[ballot.member_id] = Carrier(ballot.proxy.id, ballot.proxy.holder_name)
    return carriers


def place_of(proxy_id: int) -> str:
    """Return the anchor of a carried ballot on the page, which is also the prefix of its fields."""
    return f"proxy-{proxy_id}"


class CarriedBallot(NamedTuple):
    """A ballot that a person casts for another member.

    ``ballot`` is the member's current one, whoever cast it, or None. ``holds`` says whether the proxy can be used now:
    it covers this vote and is in force and, in a meeting, its holder is present and the member is not.
    """

    proxy: Proxy
    elector: Elector
    ballot: Any
    mandate: BallotMandate | None
    holds: bool

    @property
    def key(self) -> str:
        return str(self.proxy.id)

    @property
    def place(self) -> str:
        """Where it stands among ballots that are sent together."""
        return place_of(self.proxy.id)

    @property
    def member_id(self) -> int:
        return self.proxy.member_id

    @property
    def code(self) -> str:
        return self.elector.code

    @property
    def stands(self) -> bool:
        """Whether the ballot was cast under this proxy."""
        return self.ballot is not None and self.ballot.proxy_id == self.proxy.id

    @property
    def is_own(self) -> bool:
        """Whether the member has voted itself, so that the proxy no longer can."""
        return self.ballot is not None and self.ballot.rank != PROXY


_ANY_PROXY_OF_HOLDER = select(Proxy.id).where(Proxy.holder_id == bindparam("holder")).limit(1)


def list_ballots_carried(actor: Actor, vote: Vote) -> list[CarriedBallot]:
    """Return the ballots that the actor casts under accepted proxies in an open vote, in the order of acceptance.

    A ballot whose proxy was revoked after it was cast is included, because it still counts towards the limit.
    """
    # Most people in a hall carry no proxy, and this query is much the cheaper one.
    if vote.room and db.session.scalar(_ANY_PROXY_OF_HOLDER, {"holder": actor.user_id}) is None:
        return []
    return _list_carried_ballots(vote, actor.user_id or 0)


def is_needed_in_room() -> ColumnElement[bool]:
    """Return the SQL condition on Proxy and Elector that the holder is in the meeting and nobody of the member is."""
    here = signals.people_here.get().c
    by_account = and_(Proxy.line_id.is_(None), here.user_id == Proxy.holder_id)
    # Somebody without an account has the conflicts of interest of the member for which they came.
    by_line = and_(
        here.line_id == Proxy.line_id, here.member_id.is_not(None), ~has_conflict(here.member_id, here.vote_id)
    )
    came = exists().where(here.vote_id == Elector.vote_id, or_(by_account, by_line)).correlate(Elector, Proxy)
    return and_(came, ~is_in_room())


def _list_carried_ballots(vote: Vote, holder_id: int | None = None) -> list[CarriedBallot]:
    """Return the ballots of one holder, or of all who may carry any, in the order of acceptance."""
    statement = _select_carried(ballots_of(vote), today_here(), in_room=bool(vote.room), of_all=holder_id is None)
    values = {"vote_id": vote.id, "holder": holder_id}
    rows = db.session.execute(statement, values, execution_options={"populate_existing": True})
    return [CarriedBallot(*row) for row in rows]


@build_once
def _select_carried(ballot: Cast, day: date, *, in_room: bool, of_all: bool) -> Select[*tuple[Any, ...]]:
    vote_id = bindparam("vote_id", type_=Integer)
    if of_all:
        # A holder with a conflict of interest carries nothing.
        whose = ~is_bound(Proxy.holder_id, vote_id)
    else:
        whose = Proxy.holder_id == bindparam("holder")
    holds = and_(is_in_force(day), covers_vote(vote_id))
    if in_room:
        holds = and_(holds, is_needed_in_room())
    else:
        holds = and_(holds, holds_outside_room(day))
    is_principal = and_(
        Elector.vote_id == vote_id, Elector.member_id == Proxy.member_id, Elector.kind == ElectorKind.MEMBER
    )
    return (
        select(Proxy, Elector, ballot, BallotMandate, holds)
        .join(Elector, is_principal)
        .outerjoin(ballot, ballot.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(Elector.entitled.is_(True), Elector.recused.is_(False))
        .where(whose, Proxy.accepted_at.is_not(None))
        .where(or_(holds, ballot.proxy_id == Proxy.id))
        .order_by(Proxy.accepted_at, Proxy.id)
    )
