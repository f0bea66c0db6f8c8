"""Lists of meetings, each as its reader may see it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, case, func, literal, or_, select, tuple_

from govern.database import at_this_instant, holds_text, in_year
from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem, Attendance, ItemVote, Meeting
from govern.meetings.queries.access import is_attended_by, may_read_meeting_sql, may_read_minutes_sql
from govern.meetings.queries.hidden_items import hidden_items
from govern.meetings.rules.lifecycle import MinutesState
from govern.people.accounts.queries.validity import has_left
from govern.people.bodies.models import Body
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.votes.queries.access import Barred, barred_for

PAGE_SIZE = 50


class View(StrEnum):
    COMING = "coming"
    PAST = "past"
    ALL = "all"


@dataclass(frozen=True, slots=True)
class MeetingFilter:
    """What a list of meetings shows.

    ``before`` is (start, id) of the last row already shown. ``year`` is the one in which they begin, in the
    cluster's time zone.
    """

    view: View = View.ALL
    q: str = ""
    before: tuple[datetime, int] | None = None
    year: int | None = None


EVERY_MEETING = MeetingFilter()


def list_meetings(
    actor: Actor, *, chosen: MeetingFilter = EVERY_MEETING, limit: int = PAGE_SIZE
) -> Sequence[Row[Meeting, str]]:
    """Return rows (meeting, name of body) that the actor may read: coming ones soonest first, others latest first."""
    statement = (
        select(Meeting, Body.name.label("body_name"))
        .join(Body, Body.id == Meeting.body_id)
        .where(may_read_meeting_sql(actor), *_in_view(chosen.view))
    )
    if chosen.q:
        statement = statement.where(holds_text(chosen.q, Meeting.title, Meeting.shown_title, Body.name))
    if chosen.year is not None:
        statement = statement.where(in_year(Meeting.starts_at, chosen.year, get_cluster().zone))

    soonest_first = chosen.view is View.COMING
    # The next page goes on behind the last row shown; the key decides between equal starts.
    if chosen.before is not None:
        last_start, last_id = chosen.before
        last_shown = tuple_(literal(last_start), literal(last_id))
        place = tuple_(Meeting.starts_at, Meeting.id)
        statement = statement.where(place > last_shown if soonest_first else place < last_shown)
    if soonest_first:
        statement = statement.order_by(Meeting.starts_at, Meeting.id)
    else:
        statement = statement.order_by(Meeting.starts_at.desc(), Meeting.id.desc())
    return db.session.execute(statement.limit(limit)).all()


def has_meetings(actor: Actor, view: View = View.ALL) -> ColumnElement[bool]:
    """Return the condition that this view lists a meeting for the actor."""
    meetings = select(Meeting.id).join(Body, Body.id == Meeting.body_id)
    return meetings.where(may_read_meeting_sql(actor), *_in_view(view)).exists()


def find_next_meeting(actor: Actor) -> Meeting | None:
    """The next called meeting this capacity may attend, also while it runs; None when there is none."""
    return db.session.scalar(_select_next_meeting(actor))


@build_once
def _select_next_meeting(actor: Actor) -> Select[Meeting]:
    return (
        select(Meeting)
        .join(Body, Body.id == Meeting.body_id)
        .where(is_attended_by(actor), *is_called(), _ends > at_this_instant())
        .order_by(Meeting.starts_at, Meeting.id)
        .limit(1)
    )


def select_next_prepared() -> Select[Meeting]:
    """Select the next meeting whose agenda is still open: it is planned and not called yet."""
    prepared = (Meeting.called_at.is_(None), Meeting.cancelled_at.is_(None), Meeting.starts_at > clock.now())
    return select(Meeting).where(*prepared).order_by(Meeting.starts_at, Meeting.id).limit(1)


def find_prepared_meeting(body_id: int) -> Meeting | None:
    return db.session.scalar(select_next_prepared().where(Meeting.body_id == body_id))


def items_of_vote(vote_id: int, actor: Actor | None = None, barred: Barred | None = None) -> Sequence[Row[Any]]:
    """Return the agenda items that hold the vote, each with its meeting and the text of its minutes.

    With ``actor`` these are only the items and minutes which that person may read. Without, all items are listed,
    and only approved minutes have their text.
    """
    if actor is None:
        readable = Meeting.minutes_state == MinutesState.APPROVED
    else:
        readable = may_read_minutes_sql(actor)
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
        statement = statement.where(may_read_meeting_sql(actor), ~hidden_items(actor, barred or barred_for(actor)))
    return db.session.execute(statement).all()


def is_called() -> Sequence[ColumnElement[bool]]:
    return (Meeting.called_at.is_not(None), Meeting.cancelled_at.is_(None))


def _in_view(view: View) -> Sequence[ColumnElement[bool]]:
    """Return the conditions on Meeting for a tab of the list.

    A cancelled meeting is past, a running one still coming.
    """
    if view is View.COMING:
        return (Meeting.cancelled_at.is_(None), _ends > at_this_instant())
    if view is View.PAST:
        return (or_(Meeting.cancelled_at.is_not(None), _ends <= at_this_instant()),)
    return ()


_ends = func.coalesce(Meeting.ended_at, Meeting.ends_at)


def list_coming_meetings() -> Sequence[Meeting]:
    """Return the called meetings that have not begun, the next first."""
    statement = select(Meeting).where(
        Meeting.called_at.is_not(None), Meeting.cancelled_at.is_(None), Meeting.starts_at > clock.now()
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at, Meeting.id)).all()


def list_own_meetings(user_id: int) -> Sequence[Meeting]:
    """Return the meetings to which this person is invited and that are not over, cancelled ones included."""
    # The list keeps the stand-ins of a member that has left. A seat can outlast its holder's member.
    for_former_member = and_(Attendance.seat_id.is_(None), has_left(Attendance.member_id, today_here()))
    invited = select(Attendance.meeting_id).where(Attendance.user_id == user_id, ~for_former_member)
    coming = Meeting.id.in_(invited), Meeting.called_at.is_not(None), Meeting.ends_at > clock.now()
    return db.session.scalars(select(Meeting).where(*coming).order_by(Meeting.starts_at, Meeting.id)).all()
