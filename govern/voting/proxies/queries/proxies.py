"""Who gave a proxy, who may hold one, and which votes it covers."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, and_, exists, func, or_, select

from govern.database import fetch
from govern.database.alphabet import alphabetical
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import could_act_on, has_left, valid_on
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.proxies import rules
from govern.voting.votes.models import Elector, Motion, Proxy, Vote
from govern.voting.votes.queries.electors import is_bound
from govern.voting.votes.queries.notes import cast_under
from govern.voting.votes.rules.lifecycle import state_of
from govern.voting.votes.signals import meeting_schedule

MOST_SHOWN = 200


def get_proxy(proxy_id: int) -> Proxy:
    """Return the proxy, or raise NotFoundError."""
    return fetch(Proxy, proxy_id)


def covers_vote(vote_id: Any) -> ColumnElement[bool]:
    """Return the SQL condition that a proxy was given for this vote, or for the meeting that holds it."""
    agenda = meeting_schedule.get().agenda
    on_agenda = exists().where(agenda.c.meeting_id == Proxy.meeting_id, agenda.c.vote_id == vote_id)
    return or_(Proxy.vote_id == vote_id, on_agenda.correlate_except(agenda))


def find_meeting(proxy: Proxy) -> rules.MeetingHead | None:
    """Return the meeting that the proxy was given for, or None if it is for a single vote."""
    if not proxy.meeting_id:
        return None
    return db.session.get(meeting_schedule.get().model, proxy.meeting_id)


def is_in_force(day: date | None = None, at: datetime | None = None) -> ColumnElement[bool]:
    """Return the SQL condition that a proxy has not ended by ``day`` (default: today). It need not be accepted yet.

    A proxy ends when it is declined or revoked, when the member that gave it leaves, and when its holder is no longer
    a delegate or deputy of another member. For one on an attendance list, that list says for whom the holder came.
    """
    day = day or today_here()
    return and_(
        Proxy.declined_at.is_(None),
        Proxy.revoked_at.is_(None),
        ~has_left(Proxy.member_id, day),
        or_(Proxy.line_id.is_not(None), _holder_represents_another(day, at)),
    )


def holds_outside_room(day: date) -> ColumnElement[bool]:
    """Return the SQL condition that a proxy in force also serves in a vote that is held online."""
    return and_(~Proxy.from_opening, _holder_represents_another(day))


def _holder_represents_another(day: date, at: datetime | None = None) -> ColumnElement[bool]:
    return exists().where(
        Appointment.user_id == Proxy.holder_id,
        Appointment.role.in_((Role.DELEGATE, Role.ALTERNATE)),
        Appointment.member_id != Proxy.member_id,
        could_act_on(day, at),
    )


def list_for_meeting(meeting_id: int, day: date, at: datetime | None = None) -> Sequence[Row[Proxy, str]]:
    """Return the proxies in force for a meeting on ``day``, or ``at`` an instant of it, each with its member's name.

    They come in the order of acceptance, in which they use up a holder's limit. Unanswered ones come last.
    """
    statement = select(Proxy, Member.name).join(Member, Member.id == Proxy.member_id)
    statement = statement.where(Proxy.meeting_id == meeting_id, is_in_force(day, at))
    return db.session.execute(statement.order_by(Proxy.accepted_at.nulls_last(), Proxy.id)).all()


def find_meeting_id(vote_id: int) -> int | None:
    """Return the id of the meeting that has the vote on its agenda, or None."""
    agenda = meeting_schedule.get().agenda
    meeting_id: int | None = db.session.scalar(select(agenda.c.meeting_id).where(agenda.c.vote_id == vote_id))
    return meeting_id


def list_members_carried(user_id: int, vote_id: int) -> Sequence[Row[int, str]]:
    """Return (member id, code) of the members that count towards a person's limit of proxies in this vote."""
    is_carried = and_(covers_vote(vote_id), is_in_force())
    # A ballot outlives the revocation of its proxy, and so keeps its place in the limit.
    has_ballot = Proxy.id.in_(select(cast_under(vote_id).c.proxy_id))
    statement = (
        select(Proxy.member_id, Member.code)
        .join(Member, Member.id == Proxy.member_id)
        .where(Proxy.holder_id == user_id, or_(is_carried, has_ballot))
        .order_by(Proxy.id)
    )
    return db.session.execute(statement).all()


def find_given_proxy(member_id: int, vote_id: int | None, meeting_id: int | None) -> Proxy | None:
    """Return a proxy of the member that a new one for this vote or meeting would overlap with, or None."""
    if meeting_id is None:
        overlaps = covers_vote(vote_id)
    else:
        agenda = meeting_schedule.get().agenda
        votes_of_meeting = select(agenda.c.vote_id).where(agenda.c.meeting_id == meeting_id)
        overlaps = or_(Proxy.meeting_id == meeting_id, Proxy.vote_id.in_(votes_of_meeting))
    return db.session.scalar(select(Proxy).where(Proxy.member_id == member_id, is_in_force(), overlaps).limit(1))


class ProxyLine(NamedTuple):
    """A proxy in the list. ``title`` and ``is_over`` are those of the vote or meeting that it was given for."""

    proxy: Proxy
    member_name: str
    title: str
    is_over: bool


def list_proxies(actor: Actor) -> list[ProxyLine]:
    """Return the proxies that the actor carries or its member gave, newest first. The secretariat gets all."""
    meetings = meeting_schedule.get()
    statement = (
        select(Proxy, Vote, meetings.model, Member.name, func.coalesce(Motion.title, meetings.title))
        .join(Member, Member.id == Proxy.member_id)
        .outerjoin(Vote, Vote.id == Proxy.vote_id)
        .outerjoin(Motion, Motion.id == Vote.motion_id)
        .outerjoin(meetings.model, meetings.id == Proxy.meeting_id)
        .order_by(Proxy.id.desc())
        .limit(MOST_SHOWN)
    )
    if not actor.is_staff:
        statement = statement.where(or_(Proxy.holder_id == actor.user_id, Proxy.member_id == actor.member_id))
    now = clock.now()
    lines = []
    for proxy, vote, meeting, member_name, title in db.session.execute(statement):
        if meeting is not None:
            is_over = meeting.is_over
        else:
            is_over = state_of(vote, now) not in rules.CHANGEABLE_STATES
        lines.append(ProxyLine(proxy=proxy, member_name=member_name, title=title, is_over=is_over))
    return lines


def list_possible_holders(member_id: int | None) -> Sequence[Row[int, str, str]]:
    """Return (user id, person, member) of the delegates and deputies of all members but this one, by name."""
    day = today_here()
    statement = (
        select(User.id, User.name, Member.name)
        .join(Appointment, Appointment.user_id == User.id)
        .join(Member, Member.id == Appointment.member_id)
        .where(Appointment.role.in_((Role.DELEGATE, Role.ALTERNATE)), valid_on(day), User.active.is_(True))
        .order_by(alphabetical(User.name), User.id)
    )
    if member_id is not None:
        statement = statement.where(Appointment.member_id != member_id)
    return db.session.execute(statement).all()


def is_recused(user_id: int, vote_id: int) -> bool:
    """Return whether the person represents somebody who may not vote here because of a conflict of interest."""
    return bool(db.session.scalar(select(is_bound(user_id, vote_id))))


def list_principals(vote_id: int) -> Sequence[int]:
    """Return the ids of the members that have a vote to give, by the roll of an opened vote."""
    statement = select(Elector.member_id).where(
        Elector.vote_id == vote_id,
        Elector.kind == ElectorKind.MEMBER,
        Elector.entitled.is_(True),
        Elector.recused.is_(False),
    )
    return [key for key in db.session.scalars(statement) if key is not None]


def find_elector(member_id: int, vote_id: int) -> Elector | None:
    """Return the member's line on the roll of a vote, or None if it has none or the vote has not opened."""
    statement = select(Elector).where(
        Elector.vote_id == vote_id, Elector.member_id == member_id, Elector.kind == ElectorKind.MEMBER
    )
    return db.session.scalar(statement)
