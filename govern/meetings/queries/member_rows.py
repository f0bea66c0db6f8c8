"""The attendance list of an assembly, in which each member has a row."""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import VOTING_ROLES, Role
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.presence import list_current_proxies
from govern.meetings.rules.lifecycle import CAME
from govern.meetings.rules.presence import MeetingProxy
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import in_office_on, ties_to_member
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll


class MemberRow(NamedTuple):
    """A member with its lines of the list, and its proxy.

    ``expected``: its delegate and deputies who have no line. A delegate has none until the invitation is accepted.
    """

    member_id: int
    name: str
    lines: Sequence[Attendance]
    expected: Sequence[User]
    proxy: MeetingProxy | None

    @property
    def came(self) -> list[Attendance]:
        return [line for line in self.lines if line.presence in CAME]

    @property
    def delegate(self) -> User | None:
        """Whom the row names while the member has no line."""
        return self.expected[0] if self.expected else None


def make_member_rows(
    meeting: Meeting, names: dict[int, str], lines: Sequence[Attendance], proxies: Iterable[MeetingProxy]
) -> list[MemberRow]:
    """Return the rows of the members in ``names`` and of any other that has a line, sorted by name."""
    lines_of: dict[int, list[Attendance]] = {member_id: [] for member_id in names}
    for line in lines:
        if line.member_id is not None:
            lines_of.setdefault(line.member_id, []).append(line)
    proxy_of = {proxy.member_id: proxy for proxy in proxies}
    people_of = _list_people(meeting, [member_id for member_id, own in lines_of.items() if not own])
    rows = []
    for member_id, own in lines_of.items():
        name = names.get(member_id) or own[0].organisation or own[0].name
        rows.append(MemberRow(member_id, name, own, people_of.get(member_id, []), proxy_of.get(member_id)))
    return sorted(rows, key=lambda row: fold(row.name))


def list_member_rows(meeting: Meeting) -> list[MemberRow]:
    """Return a row for each member of that day. Only an assembly has any."""
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        return []
    names = {member.id: member.name for member in list_roll(day_of_meeting(meeting))}
    return make_member_rows(meeting, names, list_attendance(meeting.id), list_current_proxies(meeting))


def get_member_row(meeting: Meeting, member_id: int) -> MemberRow:
    """Return one member's row, with everybody who may have come for it. Raise NotFoundError if it has none."""
    row = next((row for row in list_member_rows(meeting) if row.member_id == member_id), None)
    if row is None:
        raise NotFoundError
    listed = {line.user_id for line in row.lines}
    people = _list_people(meeting, [member_id]).get(member_id, [])
    return row._replace(expected=[user for user in people if user.id not in listed])


def _list_people(meeting: Meeting, member_ids: Collection[int]) -> dict[int, list[User]]:
    """Return, by member, who could vote for it when the meeting began: the delegate first, accepted or not."""
    if not member_ids:
        return {}
    statement = (
        select(Appointment.member_id, User)
        .join(Appointment.user)
        .where(Appointment.member_id.in_(member_ids), Appointment.role.in_(VOTING_ROLES), ties_to_member())
        .where(in_office_on(day_of_meeting(meeting), at=meeting.starts_at))
        .order_by(Appointment.role != Role.DELEGATE, Appointment.rank, Appointment.id)
    )
    people: dict[int, list[User]] = {}
    for member_id, user in db.session.execute(statement):
        people.setdefault(member_id or 0, []).append(user)
    return people


def list_possible_holders(meeting: Meeting, member_id: int) -> list[Attendance]:
    """Return who can hold this member's proxy: those who came for another member."""
    came = [line for line in list_attendance(meeting.id) if line.presence in CAME]
    holders = [line for line in came if line.member_id not in {None, member_id}]
    return sorted(holders, key=lambda line: fold(line.name))
