"""The coming meetings to which people of a leaving member are invited."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists, select

from govern.extensions import db
from govern.holdings import Holding
from govern.kernel import clock
from govern.kernel.links import link_to
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.lists import is_called
from govern.people.bodies.models import Body


def list_holdings(member_id: int, _day: date) -> Iterator[Holding]:
    """Yield the coming meetings to which a member's people are invited, for the list of what its leaving affects."""
    is_invited = exists().where(Attendance.meeting_id == Meeting.id, Attendance.member_id == member_id)
    statement = (
        select(Meeting.id, Meeting.shown_title.label("title"), Meeting.starts_at, Body.name.label("body_name"))
        .join_from(Meeting, Body, Body.id == Meeting.body_id)
        .where(*is_called(), Meeting.starts_at > clock.now(), is_invited)
        .order_by(Meeting.id)
    )
    for meeting in db.session.execute(statement):
        link = link_to("meetings.show", meeting_id=meeting.id)
        yield Holding("meeting", meeting.id, meeting.title, link, detail=meeting.body_name, due_at=meeting.starts_at)
