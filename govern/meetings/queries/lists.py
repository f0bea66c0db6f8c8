"""Lists of meetings, each as its reader may see it."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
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
    literal,
    or_,
    select,
    true,
    tuple_,
    union_all,
)

from govern.database import at_this_instant, holds_text, in_year
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.models import AgendaItem, Attendance, Correction, ItemVote, Meeting, Proposal
from govern.meetings.queries.meetings import hidden_items
from govern.meetings.rules.access import CORRECTING_ROLES, may_release
from govern.meetings.rules.lifecycle import CAME, SOON_DAYS, Duty, MinutesState, Presence
from govern.pending import select_item
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.votes.queries.access import Barred, barred_for

PAGE_SIZE = 50


class View(StrEnum):
    COMING = "coming"
    PAST = "past"
    ALL = "all"


@dataclass(frozen=True, slots=True)
class MeetingFilter:
    """``before``: (start, id) of the last row already shown.

    ``year``: in which they begin, in the cluster's zone.
    """

    view: View = View.ALL
    q: str = ""
    before: tuple[datetime, int] | None = None
    year: int | None = None


EVERY_MEETING = MeetingFilter()


def list_meetings(
    actor: Actor, *, chosen: MeetingFilter = EVERY_MEETING, limit: int = PAGE_SIZE
) -> Sequence[Row[Meeting, str]]:
    """Rows ``(Meeting, body name)`` the actor may read: coming ones soonest first, others latest first."""
    statement = select(Meeting, Body.name.label("body_name")).join(Body, Body.id == Meeting.body_id)
    statement = statement.where(_readable(actor), *_shown(chosen.view))
    if chosen.q:
        statement = statement.where(holds_text(chosen.q, Meeting.title, Body.name))
    if chosen.year is not None:
        statement = statement.where(in_year(Meeting.starts_at, chosen.year, get_cluster().zone))
    place, is_coming = (Meeting.starts_at, Meeting.id), chosen.view is View.COMING
    if chosen.before is not None:
        last = tuple_(*(literal(part) for part in chosen.before))
        statement = statement.where(tuple_(*place) > last if is_coming else tuple_(*place) < last)
    order = place if is_coming else [column.desc() for column in place]
    return db.session.execute(statement.order_by(*order).limit(limit)).all()


def count_views(actor: Actor) -> tuple[int, int]:
    """How many meetings the actor may read: (coming, past)."""
    coming = func.coalesce(func.sum(case((and_(*_shown(View.COMING)), 1), else_=0)), 0)
    statement = select(coming, func.count(Meeting.id)).join(Body, Body.id == Meeting.body_id)
    found = db.session.execute(statement.where(_readable(actor))).one()
    return int(found[0]), int(found[1]) - int(found[0])


def find_next_meeting(actor: Actor) -> Meeting | None:
    """The next called meeting this capacity may attend, also while it runs; None when there is none."""
    statement = (
        select(Meeting)
        .join(Body, Body.id == Meeting.body_id)
        .where(_attends(actor), *_called(), _ends > clock.now())
        .order_by(Meeting.starts_at, Meeting.id)
        .limit(1)
    )
    return db.session.scalar(statement)


def select_next_prepared() -> Select[Meeting]:
    """The next meeting whose agenda is still open: planned, not called."""
    prepared = (Meeting.called_at.is_(None), Meeting.cancelled_at.is_(None), Meeting.starts_at > clock.now())
    return select(Meeting).where(*prepared).order_by(Meeting.starts_at, Meeting.id).limit(1)


def find_prepared_meeting(body_id: int) -> Meeting | None:
    return db.session.scalar(select_next_prepared().where(Meeting.body_id == body_id))


def items_of_vote(vote_id: int, actor: Actor | None = None, barred: Barred | None = None) -> Sequence[Row[Any]]:
    """Agenda items that embed the vote, by meeting: item_id, title, minute, meeting_id, meeting_title, minutes_state.

    With ``actor`` only those that it may read, with the text of minutes it may read; otherwise all of them, with
    the text of approved minutes.
    """
    readable = Meeting.minutes_state == MinutesState.APPROVED if actor is None else _reads_minutes(actor)
    columns: list[Any] = [
        Meeting.id.label("meeting_id"),
        Meeting.title.label("meeting_title"),
        AgendaItem.id.label("item_id"),
        AgendaItem.title.label("title"),
        case((readable, AgendaItem.minute), else_="").label("minute"),
        Meeting.minutes_state.label("minutes_state"),
    ]
    statement = (
        select(*columns)
        .select_from(AgendaItem)
        .join(Meeting, Meeting.id == AgendaItem.meeting_id)
        .join(Body, Body.id == Meeting.body_id)
        .join(ItemVote, ItemVote.item_id == AgendaItem.id)
        .where(ItemVote.vote_id == vote_id)
        .order_by(Meeting.starts_at, Meeting.id, AgendaItem.position)
    )
    if actor is not None:
        statement = statement.where(_readable(actor), ~hidden_items(actor, barred or barred_for(actor)))
    return db.session.execute(statement).all()


def readable_meetings(actor: Actor, *, minutes: bool = False) -> Select[int]:
    """Keys of the meetings the actor may read; with ``minutes`` of those whose minutes it may read."""
    statement = select(Meeting.id).join(Body, Body.id == Meeting.body_id).where(_readable(actor))
    return statement.where(_reads_minutes(actor)) if minutes else statement


def readable_items(actor: Actor, barred: Barred) -> Select[int]:
    """Keys of the agenda items of those meetings, without the hidden ones."""
    in_meetings = AgendaItem.meeting_id.in_(readable_meetings(actor))
    return select(AgendaItem.id).where(in_meetings, ~hidden_items(actor, barred)).correlate(None)


def readable_of(actor: Actor, item_ids: Collection[int]) -> frozenset[int]:
    """Which of these agenda items stand in a meeting that the actor may read."""
    statement = select(AgendaItem.id).where(AgendaItem.id.in_(item_ids))
    return frozenset(db.session.scalars(statement.where(AgendaItem.meeting_id.in_(readable_meetings(actor)))))


def pending_items(actor: Actor) -> Select[Any] | None:
    """Meetings within two weeks ("meeting"), circulated minutes ("minutes"), items to release ("held") or put on an
    agenda ("proposal"), approved minutes to sign ("signature").

    Minutes wait for people of the body while corrections are taken, for the secretariat when a correction waits for its
    answer; when the time for corrections is over, they wait for its "approval".
    """
    if actor.capacity is Capacity.NONE or actor.has(Role.OBSERVER):
        return None
    now, then = at_this_instant(), at_this_instant(timedelta(days=SOON_DAYS))
    soon = _need("meeting", due_at=Meeting.starts_at).where(
        _attends(actor), *_called(), Meeting.starts_at > now, Meeting.starts_at <= then
    )
    parts, waiting = [soon], _minutes_waiting(actor)
    if waiting is not None:
        circulated = Meeting.minutes_state == MinutesState.CIRCULATED
        parts.append(_need("minutes", due_on=Meeting.corrections_until).where(circulated, waiting))
    if actor.is_staff:
        over = (Meeting.minutes_state == MinutesState.CIRCULATED, Meeting.corrections_until < today_here())
        parts.append(_need("approval").where(*over, ~_has_correction()))
        proposed = select_item("proposal", Proposal.id, Proposal.title, Proposal.by)
        parts.append(proposed.where(Proposal.answered_at.is_(None)))
    if (presided := _presided(actor)) is not None:
        unsigned = (Meeting.minutes_state == MinutesState.APPROVED, Meeting.signed_at.is_(None), ~Meeting.recorded)
        parts.append(_need("signature").where(*unsigned, presided))
    if may_release(actor):
        held = select_item("held", AgendaItem.id, AgendaItem.title, Meeting.title, due_at=Meeting.starts_at)
        held = held.join(Meeting, Meeting.id == AgendaItem.meeting_id)
        parts.append(held.where(AgendaItem.held, Meeting.cancelled_at.is_(None), Meeting.ends_at > now))
    return select(union_all(*parts).subquery()) if len(parts) > 1 else soon


def held_by(member_id: int) -> Select[Any]:
    """Kind "meeting": those to come that somebody was invited to for this member."""
    invited = exists().where(Attendance.meeting_id == Meeting.id, Attendance.member_id == member_id)
    return _need("meeting", due_at=Meeting.starts_at).where(*_called(), Meeting.starts_at > at_this_instant(), invited)


def _has_correction() -> ColumnElement[bool]:
    return exists().where(Correction.meeting_id == Meeting.id, Correction.answered_at.is_(None))


def _minutes_waiting(actor: Actor) -> ColumnElement[bool] | None:
    if actor.is_staff:
        return _has_correction()
    if not actor.has(*CORRECTING_ROLES):
        return None
    return and_(Meeting.corrections_until >= today_here(), _of_body(actor))


def _presided(actor: Actor) -> ColumnElement[bool] | None:
    """Meetings over which the person presided in this role, as approving seals it; earlier minutes ask for nothing."""
    own = {Capacity.SEAT: Attendance.seat_id == actor.seat_id, Capacity.MEMBER: Attendance.member_id == actor.member_id}
    if actor.capacity not in own:
        return None
    chair = (Attendance.duty == Duty.CHAIR, Attendance.user_id == actor.user_id, own[actor.capacity])
    return exists().where(Attendance.meeting_id == Meeting.id, *chair)


def _need(kind: str, *, due_at: Any = None, due_on: Any = None) -> Select[Any]:
    return (
        select_item(kind, Meeting.id, Meeting.title, Body.name, due_at=due_at, due_on=due_on)
        .select_from(Meeting)
        .join(Body, Body.id == Meeting.body_id)
    )


def _called() -> Sequence[ColumnElement[bool]]:
    return (Meeting.called_at.is_not(None), Meeting.cancelled_at.is_(None))


def _shown(view: View) -> Sequence[ColumnElement[bool]]:
    if view is View.COMING:
        return (Meeting.cancelled_at.is_(None), _ends > clock.now())
    if view is View.PAST:
        return (or_(Meeting.cancelled_at.is_not(None), _ends <= clock.now()),)
    return ()


_ends = func.coalesce(Meeting.ended_at, Meeting.ends_at)
_assembly: ColumnElement[bool] = Body.kind == BodyKind.ASSEMBLY


def _own_body(actor: Actor) -> ColumnElement[bool]:
    return Meeting.body_id == actor.body_id if actor.body_id is not None else false()


def _of_body(actor: Actor) -> ColumnElement[bool]:
    """votes.rules.belongs_to as a condition."""
    if actor.capacity is Capacity.MEMBER:
        return _assembly
    return or_(_assembly, _own_body(actor)) if actor.capacity is Capacity.SEAT else false()


def _chairs(actor: Actor) -> ColumnElement[bool]:
    """rules.access.chairs as a condition."""
    return or_(_assembly, _own_body(actor)) if actor.has(Role.CHAIR) else false()


def _listens(actor: Actor) -> ColumnElement[bool]:
    """rules.access.listens as a condition."""
    if actor.has(Role.AUDITOR):
        return true()
    return _assembly if actor.capacity in {Capacity.LIAISON, Capacity.OFFICE} else false()


def _readable(actor: Actor) -> ColumnElement[bool]:
    """rules.access.may_read as a condition."""
    if actor.is_staff:
        return true()
    called = Meeting.called_at.is_not(None)
    return or_(_chairs(actor), and_(called, or_(_of_body(actor), _listens(actor))))


def _reads_minutes(actor: Actor) -> ColumnElement[bool]:
    """rules.access.may_read_minutes as a condition, for meetings the actor may read."""
    if actor.is_staff:
        return true()
    follows = _listens(actor) if actor.has(Role.AUDITOR, Role.LIAISON, Role.OBSERVER) else false()
    circulated = and_(Meeting.minutes_state == MinutesState.CIRCULATED, or_(_of_body(actor), follows))
    return or_(_chairs(actor), Meeting.minutes_state == MinutesState.APPROVED, circulated)


def _attends(actor: Actor) -> ColumnElement[bool]:
    """Meetings to go to: all for the secretariat, the own body's for seats, the assembly's for the others."""
    if actor.is_staff:
        return true()
    if actor.capacity is Capacity.NONE:
        return false()
    return or_(_of_body(actor), _assembly)


# --- How often a member's people came to the meetings they were invited to.


def attendance(member_id: int, since: datetime, until: datetime) -> Select[int, int, int]:
    """One row for others to join: (came, was invited, excused itself) over meetings that ended between two instants.

    Somebody of the member is enough; it is excused where nobody came and somebody had said so.
    """
    came = func.max(case((Attendance.presence.in_(CAME), 1), else_=0))
    excused = func.max(case((Attendance.presence == Presence.EXCUSED, 1), else_=0))
    each = (
        select(came.label("came"), excused.label("excused"))
        .join(Meeting, Meeting.id == Attendance.meeting_id)
        .where(
            Attendance.member_id == member_id,
            Meeting.cancelled_at.is_(None),
            Meeting.ends_at >= since,
            Meeting.ends_at < min(until, clock.now()),
        )
        .group_by(Meeting.id)
        .subquery()
    )
    return select(
        func.coalesce(func.sum(each.c.came), 0).label("done"),
        func.count().label("given"),
        func.coalesce(func.sum((1 - each.c.came) * each.c.excused), 0).label("excused"),
    ).select_from(each)
