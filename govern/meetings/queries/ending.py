"""How minutes end: who signs them, and which meeting approves them."""

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.sheets import MeetingDetail, get_sheet, list_attendance
from govern.meetings.rules.course import MinutesState
from govern.meetings.rules.ending import who_presided
from govern.people.accounts.queries.terms import list_posts_of
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class SigningCase:
    """Minutes with the account of who signs them, None where any chair of the body may."""

    sheet: MeetingDetail
    signatory: int | None


def get_signing(meeting_id: int) -> SigningCase:
    """The meeting with who signs its minutes, or NotFoundError."""
    sheet = get_sheet(meeting_id)
    return SigningCase(sheet, find_signatory(list_attendance(meeting_id)))


def find_signatory(lines: Sequence[Attendance]) -> int | None:
    """The account of who presided; None where nobody is noted, or that one holds no post any more."""
    presided = who_presided(lines)
    signs = presided is not None and presided.user_id and list_posts_of(presided.user_id, today_here())
    return presided.user_id if presided and signs else None


def list_deciding(meeting: Meeting) -> Sequence[Meeting]:
    """Later meetings of the body that have begun and may approve these minutes, the last first; three at most."""
    statement = select(Meeting).where(
        Meeting.body_id == meeting.body_id,
        Meeting.starts_at > meeting.starts_at,
        Meeting.starts_at <= clock.now(),
        Meeting.called_at.is_not(None),
        Meeting.cancelled_at.is_(None),
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at.desc()).limit(3)).all()


def list_to_approve(meeting: Meeting) -> Sequence[Meeting]:
    """Circulated minutes of earlier meetings of the body, which this one may approve; the oldest first."""
    statement = select(Meeting).where(
        Meeting.body_id == meeting.body_id,
        Meeting.starts_at < meeting.starts_at,
        Meeting.minutes_state == MinutesState.CIRCULATED,
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at)).all()
