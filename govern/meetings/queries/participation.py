"""How often a member's people came to the meetings they were invited to."""

from datetime import datetime

from sqlalchemy import Select, case, func, select

from govern.kernel import clock
from govern.meetings.models import Attendance, Meeting
from govern.meetings.rules.course import CAME, Presence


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
