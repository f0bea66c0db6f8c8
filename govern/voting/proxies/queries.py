"""Proxies: who gave them, who carries them, in which votes they count."""

from collections.abc import Sequence
from datetime import date
from itertools import groupby
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    and_,
    bindparam,
    exists,
    func,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import aliased

from govern.database import Folded, at_this_instant, fetch
from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.meetings.models import AgendaItem, ItemVote, Meeting
from govern.pending import select_item
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import has_left, valid_on
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries import terms_of
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.proxies import rules
from govern.voting.votes import signals
from govern.voting.votes.models import BallotMandate, Elector, Motion, Proxy, Vote
from govern.voting.votes.queries.ballots import Exported, ballots_of
from govern.voting.votes.queries.electors import TOOK_PART, cast_under, is_bound, is_in_room
from govern.voting.votes.queries.lists import running_votes
from govern.voting.votes.queries.room import Carrier
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.ballots import PROXY

MOST_SHOWN = 200
EXPORTED = "proxies.json"


def get_proxy(proxy_id: int) -> Proxy:
    """The proxy, or NotFoundError."""
    return fetch(Proxy, proxy_id)


def _agenda() -> Select[int]:
    """Keys of the votes that stand under an agenda item, for a condition on its meeting."""
    return select(ItemVote.vote_id).join(AgendaItem, AgendaItem.id == ItemVote.item_id).where(~ItemVote.moved)


def covers(vote_id: Any) -> ColumnElement[bool]:
    """Condition: the proxy holds for this vote, by itself or through its meeting."""
    on_agenda = _agenda().where(AgendaItem.meeting_id == Proxy.meeting_id, ItemVote.vote_id == vote_id)
    return or_(Proxy.vote_id == vote_id, on_agenda.correlate_except(ItemVote, AgendaItem).exists())


def find_meeting(proxy: Proxy) -> Meeting | None:
    """The meeting that the proxy is for, None where it is for one vote."""
    return db.session.get(Meeting, proxy.meeting_id) if proxy.meeting_id else None


def _covers_still(vote: type[Vote]) -> ColumnElement[bool]:
    """Condition: the same for a vote that has not ended."""
    ends = func.coalesce(vote.closes_at, vote.expires_at)
    return and_(covers(vote.id), vote.withdrawn_at.is_(None), or_(ends.is_(None), ends > at_this_instant()))


def alive(day: date | None = None) -> ColumnElement[bool]:
    """Condition: neither declined nor revoked, and both members belong to the cluster on ``day`` (today).

    A proxy ends with the membership of whoever gave it, and with the last vote that its holder has beside it.
    """
    day = day or today_here()
    holds = exists().where(
        Appointment.user_id == Proxy.holder_id,
        Appointment.role.in_((Role.DELEGATE, Role.ALTERNATE)),
        Appointment.member_id != Proxy.member_id,
        valid_on(day),
    )
    return and_(Proxy.declined_at.is_(None), Proxy.revoked_at.is_(None), ~has_left(Proxy.member_id, day), holds)


def list_for_meeting(meeting_id: int, day: date) -> Sequence[Row[Proxy, str]]:
    """(Proxy, member's name) of those that stand for the meeting on ``day``: as they were accepted, then the others."""
    statement = select(Proxy, Member.name).join(Member, Member.id == Proxy.member_id)
    statement = statement.where(Proxy.meeting_id == meeting_id, alive(day))
    return db.session.execute(statement.order_by(Proxy.accepted_at.nulls_last(), Proxy.id)).all()


def carried_in(vote: Vote) -> dict[int, Carrier]:
    """By member: who casts its ballot in a vote held in a meeting, as many for each holder as its rule allows."""
    most, found = terms_of(vote).proxies, dict[int, Carrier]()
    lines = _list_carried(vote, ~is_bound(Proxy.holder_id, vote.id)) if most else []
    for _holder, of_one in groupby(lines, key=lambda line: line.proxy.holder_id):
        own = list(of_one)
        within = (line for line in own if line.holds and len(rules.carried_before(line, own)) < most)
        found |= {line.member_id: Carrier(line.proxy.id, line.proxy.holder_name) for line in within}
    return found


def held_by(member_id: int, day: date) -> Select[*tuple[Any, ...]]:
    """Kind "proxy": votes that have not closed and in which the member, or one of its people, has part in a proxy."""
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, valid_on(day))
    has_part = or_(Proxy.member_id == member_id, Proxy.holder_id.in_(people))
    return running_votes("proxy", exists().where(has_part, alive(), covers(Vote.id)))


def find_meeting_of(vote_id: int) -> int | None:
    """The meeting on whose agenda the vote stands, or None."""
    return db.session.scalar(_agenda().with_only_columns(AgendaItem.meeting_id).where(ItemVote.vote_id == vote_id))


def list_carried(user_id: int, vote_id: int) -> Sequence[Row[int, str]]:
    """(member_id, code) of those whose vote a person carries, by key: accepted or not, and revoked with a ballot."""
    stands = Proxy.id.in_(select(cast_under(vote_id).c.proxy_id))
    statement = (
        select(Proxy.member_id, Member.code)
        .join(Member, Member.id == Proxy.member_id)
        .where(Proxy.holder_id == user_id, or_(and_(covers(vote_id), alive()), stands))
        .order_by(Proxy.id)
    )
    return db.session.execute(statement).all()


def place_of(proxy_id: int) -> str:
    """Anchor of a carried ballot, and the beginning of the names of its fields."""
    return f"proxy-{proxy_id}"


class Carried(NamedTuple):
    """A ballot that a person casts for another member. ``ballot``: the one that stands, of the vote's kind.

    ``holds``: whether the proxy is for this vote and was not taken back; in a meeting, while its holder is there and
    the member is not.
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


_ANY_HELD = select(Proxy.id).where(Proxy.holder_id == bindparam("holder")).limit(1)


def list_ballots_carried(actor: Actor, vote: Vote) -> list[Carried]:
    """What the person casts under accepted proxies in an open vote, the first accepted first.

    What was cast under a proxy taken back since stands among them: it fills a place.
    """
    if vote.room and db.session.scalar(_ANY_HELD, {"holder": actor.user_id}) is None:
        return []  # most of a hall, for whom composing the question would cost more than their ballot
    return _list_carried(vote, Proxy.holder_id == actor.user_id)


def _needed_in_room() -> ColumnElement[bool]:
    """Condition on Proxy and Elector: the holder is in the meeting, and nobody of the member is."""
    here = signals.people_here.get().c
    came = exists().where(here.vote_id == Elector.vote_id, here.user_id == Proxy.holder_id).correlate(Elector, Proxy)
    return and_(came, ~is_in_room())


def _list_carried(vote: Vote, whose: ColumnElement[bool]) -> list[Carried]:
    cast_ballot, holds = ballots_of(vote), and_(alive(), covers(vote.id), *([_needed_in_room()] if vote.room else []))
    elector = and_(Elector.vote_id == vote.id, Elector.member_id == Proxy.member_id, Elector.kind == ElectorKind.MEMBER)
    statement = (
        select(Proxy, Elector, cast_ballot, BallotMandate, holds)
        .join(Elector, elector)
        .outerjoin(cast_ballot, cast_ballot.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(Elector.entitled.is_(True), Elector.recused.is_(False))
        .where(whose, Proxy.accepted_at.is_not(None))
        .where(or_(holds, cast_ballot.proxy_id == Proxy.id))
        .order_by(Proxy.holder_id, Proxy.accepted_at, Proxy.id)
    )
    rows = db.session.execute(statement, execution_options={"populate_existing": True})
    return [Carried(*row) for row in rows]


def find_given(member_id: int, vote_id: int | None, meeting_id: int | None) -> Proxy | None:
    """The proxy of a member that stands for this vote, or for the meeting or any of its votes; or None."""
    same = covers(vote_id)
    if meeting_id is not None:
        on_agenda = _agenda().where(AgendaItem.meeting_id == meeting_id)
        same = or_(Proxy.meeting_id == meeting_id, Proxy.vote_id.in_(on_agenda))
    return db.session.scalar(select(Proxy).where(Proxy.member_id == member_id, alive(), same).limit(1))


def list_proxies(actor: Actor) -> Sequence[Row[Proxy, Vote, Meeting, str, str]]:
    """(Proxy, Vote, Meeting, name, title) the actor gave, carries or keeps the record of, newest first.

    Each has either a vote or a meeting.
    """
    statement = (
        select(Proxy, Vote, Meeting, Member.name, func.coalesce(Motion.title, Meeting.title).label("title"))
        .join(Member, Member.id == Proxy.member_id)
        .outerjoin(Vote, Vote.id == Proxy.vote_id)
        .outerjoin(Motion, Motion.id == Vote.motion_id)
        .outerjoin(Meeting, Meeting.id == Proxy.meeting_id)
        .order_by(Proxy.id.desc())
        .limit(MOST_SHOWN)
    )
    if not actor.is_staff:
        statement = statement.where(or_(Proxy.holder_id == actor.user_id, Proxy.member_id == actor.member_id))
    return db.session.execute(statement).all()


def list_possible_holders(member_id: int | None) -> Sequence[Row[int, str, str]]:
    """(user key, person, member) who may carry a proxy of this member: those who vote for another one, by name."""
    day = today_here()
    statement = (
        select(User.id, User.name, Member.name)
        .join(Appointment, Appointment.user_id == User.id)
        .join(Member, Member.id == Appointment.member_id)
        .where(Appointment.role.in_((Role.DELEGATE, Role.ALTERNATE)), valid_on(day), User.active.is_(True))
        .order_by(Folded(User.name), User.id)
    )
    if member_id is not None:
        statement = statement.where(Appointment.member_id != member_id)
    return db.session.execute(statement).all()


def is_recused(user_id: int, vote_id: int) -> bool:
    """Whether an elector the person votes for is recused from the vote."""
    return bool(db.session.scalar(select(is_bound(user_id, vote_id))))


def list_principals(vote_id: int) -> Sequence[int]:
    """Keys of the members on the roll of an opened vote that have a vote to give."""
    statement = select(Elector.member_id).where(
        Elector.vote_id == vote_id,
        Elector.kind == ElectorKind.MEMBER,
        Elector.entitled.is_(True),
        Elector.recused.is_(False),
    )
    return [key for key in db.session.scalars(statement) if key is not None]


def find_elector(member_id: int, vote_id: int) -> Elector | None:
    statement = select(Elector).where(
        Elector.vote_id == vote_id, Elector.member_id == member_id, Elector.kind == ElectorKind.MEMBER
    )
    return db.session.scalar(statement)


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """ "proxy": one waits to be accepted or declined by this person; "carry": a ballot it has not cast under one."""
    if not rules.may_list_proxies(actor):
        return None
    now, covered = at_this_instant(), aliased(Vote)
    ahead = and_(Meeting.cancelled_at.is_(None), func.coalesce(Meeting.ended_at, Meeting.ends_at) > now)
    waiting = (
        _need("proxy", Proxy.id, Member.name, func.coalesce(Vote.closes_at, Meeting.starts_at))
        .outerjoin(Vote, Vote.id == Proxy.vote_id)
        .outerjoin(Meeting, Meeting.id == Proxy.meeting_id)
        .where(
            Proxy.accepted_at.is_(None), or_(ahead, and_(Meeting.id.is_(None), exists().where(_covers_still(covered))))
        )
    )
    counts = and_(Elector.entitled.is_(True), Elector.recused.is_(False), Vote.withdrawn_at.is_(None))
    # The frozen terms are canonical JSON: this one figure of them is read where it stands.
    known = and_(Vote.terms.contains('"proxies":'), ~Vote.terms.contains('"proxies":0,'))
    allowed = and_(known, ~is_bound(Proxy.holder_id, Vote.id), or_(Vote.room.is_(None), _needed_in_room()))
    uncast = (
        _need("carry", Vote.id, Motion.title, Vote.closes_at, Member.name)
        .join(Elector, and_(Elector.member_id == Proxy.member_id, Elector.kind == ElectorKind.MEMBER))
        .join(Vote, and_(Vote.id == Elector.vote_id, covers(Vote.id)))
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Proxy.accepted_at.is_not(None), Vote.closes_at > now, counts, allowed, ~TOOK_PART)
    )
    own = (part.where(Proxy.holder_id == actor.user_id, alive()) for part in (waiting, uncast))
    return select(union_all(*own).subquery())


def _need(kind: str, object_id: Any, title: Any, due_at: Any, detail: Any = "") -> Select[*tuple[Any, ...]]:
    return (
        select_item(kind, object_id, title, detail, due_at=due_at)
        .select_from(Proxy)
        .join(Member, Member.id == Proxy.member_id)
    )


def export_proxies(sheet: VoteDetail) -> Exported:
    """Its part of an exported decision: ballots cast by proxy, whose they are, who carried them, on which paper."""
    under = cast_under(sheet.vote.id)
    statement = (
        select(Elector, Proxy)
        .join(under, under.c.elector_id == Elector.id)
        .join(Proxy, Proxy.id == under.c.proxy_id)
        .order_by(Elector.code)
    )
    told = [
        {
            "elector": elector.code,
            "label": elector.label,
            "holder": proxy.holder_name,
            "proxy": proxy.id,
            "for": "vote" if proxy.vote_id is not None else "meeting",
            "document": proxy.document,
            "granted_at": proxy.granted_at,
            "accepted_at": proxy.accepted_at,
            "revoked_at": proxy.revoked_at,
        }
        for elector, proxy in db.session.execute(statement)
    ]
    return Exported({EXPORTED: {"proxies": told}}, {})
