"""Who is on the list of a called meeting, and who of an organisation can come instead."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import case, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.register import vote_of
from govern.meetings.queries.sheets import MeetingDetail, list_attendance
from govern.meetings.rules.course import Answer, Participant
from govern.people.accounts.models import User
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.accounts.rules import capacity_key
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import get_cluster


def list_invited(meeting_id: int) -> list[Participant]:
    """Everybody on the list who has an account, as mails need them."""
    statement = select(Attendance, User).join(User, User.id == Attendance.user_id)
    rows = db.session.execute(statement.where(Attendance.meeting_id == meeting_id).order_by(Attendance.id))
    return [participant_of(line, user) for line, user in rows]


def participant_of(line: Attendance, user: User) -> Participant:
    """Somebody on the list, with where mails go."""
    seat = line.seat_id is not None
    role = capacity_key(Capacity.SEAT if seat else Capacity.MEMBER, line.seat_id or line.member_id)
    where = (user.email, user.locale, line.organisation)
    return Participant(user.id, line.name, *where, line.member_id, role, line.seat_id)


def list_lines(meeting_id: int) -> Sequence[Attendance]:
    """The whole list as it is stored."""
    return db.session.scalars(
        select(Attendance).where(Attendance.meeting_id == meeting_id).order_by(Attendance.id)
    ).all()


def lines_of(meeting_id: int, user_id: int) -> Sequence[Attendance]:
    """The lines of one person, one for each organisation it stands for."""
    statement = select(Attendance).where(Attendance.meeting_id == meeting_id, Attendance.user_id == user_id)
    return db.session.scalars(statement.order_by(Attendance.id)).all()


def list_stand_ins(lines: Collection[Attendance], day: date) -> dict[int, dict[int, User]]:
    """By line: who else votes for its member on ``day``, by key.

    Nobody for a seat: it is held in person, and its agenda is for whoever was appointed to it.
    """
    members = {line.id: line.member_id for line in lines if line.seat_id is None and line.member_id is not None}
    found: dict[int | None, dict[int, User]] = {}
    for post, user in list_voting_posts(set(members.values()), (), day) if members else ():
        found.setdefault(post.member_id, {})[user.id] = user
    return {
        line.id: {key: user for key, user in found.get(members.get(line.id), {}).items() if key != line.user_id}
        for line in lines
    }


def list_alternates(sheet: MeetingDetail) -> list[Participant]:
    """Who is not on the list and may come instead of somebody, by organisation."""
    lines = [line for line in list_attendance(sheet.id) if vote_of(sheet.body_kind, line) is not None]
    day, listed = clock.local_day(sheet.meeting.starts_at, get_cluster().zone), {line.user_id for line in lines}
    instead = list_stand_ins(lines, day)
    found = {
        user.id: replace(participant_of(line, user), name=user.name)
        for line in lines
        for user in instead[line.id].values()
        if user.id not in listed
    }
    return sorted(found.values(), key=lambda one: (one.organisation, one.name))


def list_coming_meetings() -> Sequence[Meeting]:
    """Called meetings that have not begun, the next first."""
    statement = select(Meeting).where(
        Meeting.called_at.is_not(None), Meeting.cancelled_at.is_(None), Meeting.starts_at > clock.now()
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at, Meeting.id)).all()


def votes_expected(meeting: Meeting) -> frozenset[int]:
    """Whose votes will be there if everybody keeps their word: keys of seats, in the assembly of members."""
    members = select(Body.id).where(Body.id == meeting.body_id, Body.kind == BodyKind.ASSEMBLY)
    key = case((members.exists(), Attendance.member_id), else_=Attendance.seat_id)
    statement = select(key).where(
        Attendance.meeting_id == meeting.id, Attendance.answer.in_((Answer.YES, Answer.ONLINE))
    )
    return frozenset(key for key in db.session.scalars(statement) if key is not None)


def list_own_meetings(user_id: int) -> Sequence[Meeting]:
    """Meetings that are not over and to which this person is invited, the next first; also those cancelled."""
    invited = select(Attendance.meeting_id).where(Attendance.user_id == user_id)
    coming = Meeting.id.in_(invited), Meeting.called_at.is_not(None), Meeting.ends_at > clock.now()
    return db.session.scalars(select(Meeting).where(*coming).order_by(Meeting.starts_at, Meeting.id)).all()
