"""A meeting and its agenda items."""

from collections.abc import Sequence
from datetime import date, datetime, time

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.meetings.models import AgendaItem, Meeting
from govern.services.cluster.queries import get_cluster


def get_meeting(meeting_id: int) -> Meeting:
    """Return the meeting, or raise NotFoundError."""
    return fetch(Meeting, meeting_id)


def get_item(item_id: int) -> AgendaItem:
    """Return an item of an agenda, or raise NotFoundError. Nobody would see what is put under the unlisted one."""
    item = get_source_item(item_id)
    if not item.is_listed:
        raise NotFoundError
    return item


def get_source_item(item_id: int) -> AgendaItem:
    """Return the item that a task came from, which may be the unlisted one."""
    return fetch(AgendaItem, item_id)


def list_items(meeting_id: int) -> Sequence[AgendaItem]:
    statement = select(AgendaItem).where(AgendaItem.meeting_id == meeting_id, AgendaItem.is_listed)
    return db.session.scalars(statement.order_by(AgendaItem.position)).all()


def day_of_meeting(meeting: Meeting) -> date:
    """Return the day on which the meeting begins, in the cluster's time zone."""
    return clock.local_day(meeting.starts_at, get_cluster().zone)


def find_meeting_on(body_id: int, day: date) -> Meeting | None:
    zone = get_cluster().zone
    statement = select(Meeting).where(
        Meeting.body_id == body_id,
        Meeting.cancelled_at.is_(None),
        Meeting.starts_at >= clock.at_local(day, time.min, zone),
        Meeting.starts_at <= clock.at_local(day, time.max, zone),
    )
    return db.session.scalar(statement.order_by(Meeting.id).limit(1))


def roll_time(meeting: Meeting) -> datetime | None:
    """Return the instant by whose seats and holders a meeting goes once it has begun; None until then."""
    return meeting.starts_at if meeting.starts_at <= clock.now() else None
