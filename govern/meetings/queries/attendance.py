"""The attendance list of a meeting, and who can come instead of somebody on it."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date, datetime
from functools import lru_cache

from sqlalchemy import ColumnElement, Select, bindparam, case, func, or_, select
from sqlalchemy.orm import joinedload

from govern.database import fetch
from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.meetings import day_of_meeting, roll_time
from govern.meetings.queries.participants import list_participants, split_audience
from govern.meetings.rules.lifecycle import CAME, Participant, Presence, is_running
from govern.people.accounts.models import User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.validity import has_left
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import list_seats_on
from govern.people.bodies.rules import BodyKind, SeatFacts
from govern.services.cluster.queries import day_here, today_here


def vote_of(kind: BodyKind, line: Attendance) -> int | None:
    """Return whose vote a person casts: the key of the member in the assembly, of the seat elsewhere, or None."""
    if kind is BodyKind.ASSEMBLY:
        return line.member_id
    return (find_replaced(line) or line).seat_id


def find_replaced(line: Attendance) -> Attendance | None:
    """Return the absent holder of another seat for whom this person stood in, while the list bears that out."""
    if line.seat_id is None or line.instead_of is None or line.presence not in CAME:
        return None
    holder = db.session.get_one(Attendance, line.instead_of)
    if holder.presence in CAME or holder.seat_id in {None, line.seat_id}:
        return None
    return holder


def list_seats_of_lines(meeting: Meeting, lines: Sequence[Attendance]) -> dict[Seat, SeatFacts]:
    """Return the seats of those on the list, as they were when the meeting began."""
    listed = Seat.id.in_([line.seat_id for line in lines if line.seat_id])
    return list_seats_on(listed, day_of_meeting(meeting), meeting.starts_at)


def vote_now(meeting: Meeting, line: Attendance) -> int | None:
    """Like ``vote_of``, but while the meeting runs it follows the seats that have changed hands since it began."""
    if meeting.body_kind is not BodyKind.ASSEMBLY and is_running(meeting, clock.now()):
        return line.voting_seat_id
    return vote_of(meeting.body_kind, line)


def list_invited(meeting_id: int) -> list[Participant]:
    """Return everybody on the list who has an account, with what a mail to them needs."""
    statement = select(Attendance, User).join(User, User.id == Attendance.user_id)
    rows = db.session.execute(statement.where(Attendance.meeting_id == meeting_id).order_by(Attendance.id))
    return [participant_of(line, user) for line, user in rows]


def list_attending_voters(meeting: Meeting, day: date) -> list[Participant]:
    """Return those who came to an assembly for a member, and may still vote for it on ``day``."""
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        return []
    came = {(line.member_id, line.user_id): line for line in list_lines(meeting.id) if line.presence in CAME}
    members = {member_id for member_id, _user_id in came if member_id}
    voters = []
    for appointment, user in list_voting_appointments(members, (), day):
        if line := came.get((appointment.member_id, user.id)):
            voters.append(participant_of(line, user))
    return voters


def list_minutes_recipients(meeting: Meeting) -> list[Participant]:
    """Return who is emailed the minutes today, once for each of their posts."""
    today = today_here()
    audience = split_audience(list_participants(meeting.body, today))
    # A deputy who came can tell whether the minutes are right, which the delegate who stayed away cannot.
    return [*list_attending_voters(meeting, today), *audience.accepted]


def participant_of(line: Attendance, user: User) -> Participant:
    """Return the person on a line as the recipient of mails, whose links open in the capacity of that line."""
    capacity = Capacity.MEMBER if line.seat_id is None else Capacity.SEAT
    return Participant(
        user_id=user.id,
        name=line.name,
        email=user.email,
        locale=user.locale,
        organisation=line.organisation,
        member_id=line.member_id,
        # The seat goes first, because its holder may have a member on the line too.
        role=capacity_key(capacity, line.seat_id or line.member_id),
        seat_id=line.seat_id,
    )


def list_lines(meeting_id: int) -> Sequence[Attendance]:
    """Return every line of the list, including those that ``list_attendance`` leaves out."""
    return db.session.scalars(
        select(Attendance).where(Attendance.meeting_id == meeting_id).order_by(Attendance.id)
    ).all()


def lines_of(meeting_id: int, user_id: int) -> Sequence[Attendance]:
    """Return the lines of one person, who has one for each organisation that they represent."""
    statement = select(Attendance).where(Attendance.meeting_id == meeting_id, Attendance.user_id == user_id)
    return db.session.scalars(statement.order_by(Attendance.id)).all()


def list_stand_ins(lines: Collection[Attendance], day: date, at: datetime | None = None) -> dict[int, dict[int, User]]:
    """Return, by line, the other people (by key) who may vote for its member on ``day``.

    The holder of a seat can send nobody: the agenda is only for those who were appointed to the body.
    """
    members = {line.member_id for line in lines if line.seat_id is None and line.member_id is not None}
    voters_of: dict[int | None, dict[int, User]] = {}
    if members:
        for appointment, user in list_voting_appointments(members, (), day, at):
            voters_of.setdefault(appointment.member_id, {})[user.id] = user

    stand_ins: dict[int, dict[int, User]] = {}
    for line in lines:
        voters = voters_of.get(line.member_id, {}) if line.seat_id is None else {}
        stand_ins[line.id] = {key: user for key, user in voters.items() if key != line.user_id}
    return stand_ins


def list_alternates(meeting: Meeting) -> list[Participant]:
    """Return the people who are not on the list and may come instead of somebody, sorted by organisation."""
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        return _list_new_holders(meeting)
    lines = [line for line in list_attendance(meeting.id) if vote_of(meeting.body_kind, line) is not None]
    listed = {line.user_id for line in lines}
    stand_ins = list_stand_ins(lines, day_of_meeting(meeting), roll_time(meeting))
    alternates = {}
    for line in lines:
        for user in stand_ins[line.id].values():
            if user.id not in listed:
                alternates[user.id] = replace(participant_of(line, user), name=user.name)
    return sorted(alternates.values(), key=lambda person: (fold(person.organisation), fold(person.name)))


def _list_new_holders(meeting: Meeting) -> list[Participant]:
    """Return who holds a seat but is not on the list of the running meeting, such as somebody whom it has elected."""
    if not is_running(meeting, clock.now()):
        return []
    listed = {line.user_id for line in list_attendance(meeting.id)}
    return [person for person in list_participants(meeting.body, today_here()) if person.user_id not in listed]


def list_handovers(meeting: Meeting, lines: Sequence[Attendance]) -> list[tuple[int, str]]:
    """Return the place in ``lines`` of everybody whose seat changed during the meeting, and the new seat or ""."""
    changed = {place: line for place, line in enumerate(lines) if line.voting_seat_id != line.seat_id}
    if not changed:
        return []
    end = meeting.ended_at or meeting.ends_at
    at_end = {person.user_id: person for person in list_participants(meeting.body, day_here(end), end)}
    handovers = []
    for place, line in changed.items():
        holder = at_end.get(line.user_id or 0)
        if holder is None and line.seat_id is not None:
            handovers.append((place, ""))
        elif holder is not None and holder.seat_id != line.seat_id:
            handovers.append((place, holder.organisation))
    return handovers


def get_attendee(attendance_id: int) -> Attendance:
    """Return the line of the attendance list, or raise NotFoundError."""
    return fetch(Attendance, attendance_id)


def list_attendance(meeting_id: int, *conditions: ColumnElement[bool]) -> Sequence[Attendance]:
    """Return the attendance list in the order in which people were invited or added."""
    statement = select(Attendance).where(*_on_the_list(meeting_id), *conditions)
    return db.session.scalars(statement.order_by(Attendance.id)).all()


def list_own_lines(meeting: Meeting, user_id: int) -> list[Attendance]:
    """Return one person's lines of the attendance list. Every phone in a hall asks for these."""
    statement = _select_own_lines(day_of_meeting(meeting))
    return list(db.session.scalars(statement, {"meeting_id": meeting.id, "user_id": user_id}))


@build_once
def _select_own_lines(day: date) -> Select[Attendance]:
    return (
        select(Attendance)
        .where(Attendance.meeting_id == bindparam("meeting_id"), Attendance.user_id == bindparam("user_id"))
        .where(_is_expected_or_recorded(day))
        .order_by(Attendance.id)
    )


def list_with_movements(meeting_id: int, *conditions: ColumnElement[bool]) -> Sequence[Attendance]:
    """Return the attendance list with the times at which people came and left."""
    statement = (
        select(Attendance)
        .where(*_on_the_list(meeting_id), *conditions)
        .options(joinedload(Attendance.movements))
        .order_by(Attendance.id)
        # Lines that the session already holds would otherwise keep their old movements.
        .execution_options(populate_existing=True)
    )
    return db.session.scalars(statement).unique().all()


def get_with_movements(line: Attendance) -> Attendance:
    """Return the line with its movements loaded, or raise NotFoundError if it is off the list."""
    found = list_with_movements(line.meeting_id, Attendance.id == line.id)
    if not found:
        raise NotFoundError
    return found[0]


def _on_the_list(meeting_id: int) -> tuple[ColumnElement[bool], ...]:
    """Return the conditions on Attendance for the lines that a meeting's list shows.

    Somebody invited for a member that has left by the day of the meeting is no longer expected. They stay on the list
    only if something was recorded of them.
    """
    meeting = db.session.get_one(Meeting, meeting_id)
    return Attendance.meeting_id == meeting_id, _is_expected_or_recorded(day_of_meeting(meeting))


@lru_cache(maxsize=8)  # composing it takes longer than the database does with it
def _is_expected_or_recorded(day: date) -> ColumnElement[bool]:
    is_recorded = Attendance.presence != Presence.INVITED
    return or_(is_recorded, ~has_left(Attendance.member_id, day))


def select_member_attendance(member_id: int, since: datetime, until: datetime) -> Select[int, int, int]:
    """Select one row that counts a member's attendance at the meetings that ended in a period.

    It has how many it attended (``done``), was invited to (``given``), and was ``excused`` from. One person of the
    member is enough. The member is excused where nobody came and somebody had said so.
    """
    came = func.max(case((Attendance.presence.in_(CAME), 1), else_=0))
    excused = func.max(case((Attendance.presence == Presence.EXCUSED, 1), else_=0))
    ended_at = func.coalesce(Meeting.ended_at, Meeting.ends_at)
    by_meeting = (
        select(came.label("came"), excused.label("excused"))
        .join(Meeting, Meeting.id == Attendance.meeting_id)
        .where(
            Attendance.member_id == member_id,
            Meeting.cancelled_at.is_(None),
            ended_at >= since,
            ended_at < min(until, clock.now()),
        )
        .group_by(Meeting.id)
        .subquery()
    )
    return select(
        func.coalesce(func.sum(by_meeting.c.came), 0).label("done"),
        func.count().label("given"),
        func.coalesce(func.sum((1 - by_meeting.c.came) * by_meeting.c.excused), 0).label("excused"),
    ).select_from(by_meeting)
