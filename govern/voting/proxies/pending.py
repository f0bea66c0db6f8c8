"""To-do items about proxies: one to accept or decline, and a ballot to cast under one."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, bindparam, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import at_this_instant
from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.people.members.models import Member
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.proxies.queries.ballots import is_needed_in_room
from govern.voting.proxies.queries.proxies import covers_vote, holds_outside_room, is_in_force
from govern.voting.proxies.rules import may_list_proxies
from govern.voting.votes.models import Elector, Motion, Proxy, Vote
from govern.voting.votes.queries.electors import TOOK_PART, is_bound
from govern.voting.votes.signals import meeting_schedule

PROXY_OFFERED = PendingKind(
    name="proxy",
    menu_entry="votes",
    icon="handshake",
    action=_("Accept or decline"),
    headline_for_many=lambda num: ngettext(
        "%(num)s proxy to accept or decline", "%(num)s proxies to accept or decline", num
    ),
    personal=True,
)
PROXY_BALLOT = PendingKind(
    name="carry",
    menu_entry="votes",
    icon="handshake",
    action=_("Vote now"),
    headline_for_many=lambda num: ngettext("%(num)s vote to cast by proxy", "%(num)s votes to cast by proxy", num),
    personal=True,
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if not may_list_proxies(actor):
        return
    for proxy in fetch_rows(_select_offered(today), user_id=actor.user_id):
        yield PendingItem(
            PROXY_OFFERED,
            headline=_("%(member)s has asked you to vote on its behalf", member=proxy.member_name),
            link=link_to("proxies.index"),
            due_at=proxy.needed_at,
        )
    for vote in fetch_rows(_select_ballots_to_cast(today), user_id=actor.user_id):
        yield PendingItem(
            PROXY_BALLOT,
            headline=_("Vote by proxy: %(title)s", title=vote.title),
            link=link_to("votes.show", vote_id=vote.id),
            detail=vote.member_name,
            due_at=vote.closes_at,
        )


@build_once
def _select_offered(today: date) -> Select[*tuple[Any, ...]]:
    """Select the proxies that the person has not answered, as long as their meeting or vote is not over."""
    meetings = meeting_schedule.get()
    vote_is_ahead = and_(meetings.id.is_(None), _covers_a_running_vote())
    needed_at = func.coalesce(Vote.closes_at, meetings.starts_at)
    return (
        select(Member.name.label("member_name"), needed_at.label("needed_at"))
        .join_from(Proxy, Member, Member.id == Proxy.member_id)
        .outerjoin(Vote, Vote.id == Proxy.vote_id)
        .outerjoin(meetings.model, meetings.id == Proxy.meeting_id)
        .where(
            Proxy.holder_id == bindparam("user_id"),
            Proxy.accepted_at.is_(None),
            is_in_force(today),
            or_(meetings.is_ahead, vote_is_ahead),
        )
        .order_by(Proxy.id)
    )


def _covers_a_running_vote() -> ColumnElement[bool]:
    vote = aliased(Vote)
    ends_at = func.coalesce(vote.closes_at, vote.expires_at)
    has_not_ended = or_(ends_at.is_(None), ends_at > at_this_instant())
    return exists().where(covers_vote(vote.id), vote.withdrawn_at.is_(None), has_not_ended)


@build_once
def _select_ballots_to_cast(today: date) -> Select[*tuple[Any, ...]]:
    """Select the open votes in which the person carries a member that has not voted yet."""
    # The terms of a vote are stored as canonical JSON, so the number of proxies it allows can be matched as text.
    rule_allows_proxies = and_(Vote.terms.contains('"proxies":'), ~Vote.terms.contains('"proxies":0,'))
    holder_has_conflict = is_bound(Proxy.holder_id, Vote.id)
    is_usable_online = and_(Vote.room.is_(None), holds_outside_room(today))
    return (
        select(Vote.id, Vote.closes_at, Motion.shown_title.label("title"), Member.name.label("member_name"))
        .join_from(Proxy, Member, Member.id == Proxy.member_id)
        .join(Elector, and_(Elector.member_id == Proxy.member_id, Elector.kind == ElectorKind.MEMBER))
        .join(Vote, and_(Vote.id == Elector.vote_id, covers_vote(Vote.id)))
        .join(Motion, Motion.id == Vote.motion_id)
        .where(
            Proxy.holder_id == bindparam("user_id"),
            Proxy.accepted_at.is_not(None),
            is_in_force(today),
            Vote.withdrawn_at.is_(None),
            Vote.closes_at > at_this_instant(),
            rule_allows_proxies,
            or_(is_usable_online, and_(Vote.room.is_not(None), is_needed_in_room())),
            Elector.entitled.is_(True),
            Elector.recused.is_(False),
            ~holder_has_conflict,
            ~TOOK_PART,
        )
        .order_by(Vote.id, Proxy.id)
    )
