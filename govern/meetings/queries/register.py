"""Who is in the room at this instant: the one register that quorum, votes and minutes count from."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import ColumnElement, and_, func, select, true

from govern.extensions import db
from govern.kernel import clock
from govern.meetings import signals
from govern.meetings.models import Attendance, Meeting, Movement
from govern.meetings.queries.sheets import MeetingDetail, attendance_of
from govern.meetings.rules.course import CAME
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, terms_of

ORDINARY = "ordinary"


def _stays() -> ColumnElement[bool]:
    """Whoever came is in the room unless it went out since."""
    last = select(Movement.here).where(Movement.attendance_id == Attendance.id).order_by(Movement.id.desc()).limit(1)
    return and_(Attendance.presence.in_(CAME), func.coalesce(last.scalar_subquery(), true()))


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody on the attendance list, with every time at which it came in and went out."""

    line: Attendance
    movements: Sequence[Movement]

    @property
    def here(self) -> bool:
        """In the room or online now."""
        return self.line.presence in CAME and (not self.movements or self.movements[-1].here)

    @property
    def out_since(self) -> datetime | None:
        """When it left, while it is away."""
        return self.movements[-1].at if self.movements and not self.movements[-1].here else None


def vote_of(kind: BodyKind, line: Attendance) -> int | None:
    """Whose vote a person stands for: key of the member in the assembly, of the seat elsewhere; None for a guest."""
    return line.member_id if kind is BodyKind.ASSEMBLY else line.seat_id


def list_people(meeting_id: int) -> list[Person]:
    """Everybody on the attendance list in its order."""
    lines, movements = attendance_of(meeting_id)
    return [Person(line, movements.get(line.id, ())) for line in lines]


def list_here(meeting_id: int) -> Sequence[Attendance]:
    """Everybody who is in the room or online now: who came and has not left since."""
    statement = select(Attendance).where(Attendance.meeting_id == meeting_id, _stays())
    return db.session.scalars(statement.order_by(Attendance.id)).all()


def is_here(line: Attendance) -> bool:
    """Whether this person is in the room or online now."""
    return db.session.scalar(select(Attendance.id).where(Attendance.id == line.id, _stays())) is not None


def find_ordinary_rule(meeting: Meeting) -> RuleProfile | None:
    """By which the body takes ordinary decisions on the day of the meeting."""
    day = clock.local_day(meeting.starts_at, get_cluster().zone)
    return find_profile_for(ORDINARY, day, body_id=meeting.body_id)


def votes_here(sheet: MeetingDetail) -> frozenset[int]:
    """Whose votes are represented in the room now: keys of members in the assembly, of seats elsewhere.

    Who carries a proxy for the meeting brings that member's vote along, where ordinary decisions allow it.
    """
    here = list_here(sheet.id)
    people = [line.user_id for line in here if line.user_id is not None]
    own = frozenset(key for line in here if (key := vote_of(sheet.body_kind, line)) is not None)
    rule = find_ordinary_rule(sheet.meeting)
    most = terms_of(rule).proxies if rule else 0
    return own.union(*signals.carried_votes.send(sheet.id, people, most)) if most else own
