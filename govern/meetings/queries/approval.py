"""Which meeting can approve minutes, what still stands in the way, and who signs them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, exists, func, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Role
from govern.kernel.canonical import digest
from govern.meetings.models import Attendance, Correction, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.votes import list_meeting_votes
from govern.meetings.rules.access import may_read_minutes
from govern.meetings.rules.approval import TIME_TO_SIGN, find_chair
from govern.meetings.rules.lifecycle import Duty, MinutesState, Outcome
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_acting_as
from govern.people.accounts.queries.people import get_user, list_chairs
from govern.people.accounts.queries.signed_in import capacity_of, find_actor
from govern.people.accounts.queries.validity import valid_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import find_board
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def list_undeclared_items(meeting_id: int) -> Sequence[int]:
    """Return the positions of the items with a vote that has opened and whose result is not declared yet."""
    positions = set()
    for vote, item in list_meeting_votes(meeting_id):
        undeclared = state_of(vote, clock.now()) in {VoteState.OPEN, VoteState.CLOSED}
        # An item that was not reached takes its vote along to the next meeting.
        if undeclared and item.outcome is not Outcome.NOT_REACHED:
            positions.add(item.position)
    return sorted(positions)


def count_unanswered(meeting_id: int) -> int:
    statement = select(func.count()).where(Correction.meeting_id == meeting_id, Correction.answered_at.is_(None))
    return db.session.scalars(statement).one()


@dataclass(frozen=True, slots=True)
class SigningCase:
    """A meeting with the account of whoever signs its minutes as chair. If that is None, any chair of the body may."""

    meeting: Meeting
    signatory: int | None

    @property
    def writer_id(self) -> int | None:
        return self.meeting.writer_id


class Writer(NamedTuple):
    """Whoever wrote the minutes. Somebody without an account signs them on paper only."""

    name: str
    user_id: int | None


def find_writer(meeting: Meeting, lines: Sequence[Attendance]) -> Writer | None:
    """Return the person whom the attendance list gives that duty, or else whoever circulated the minutes."""
    for line in lines:
        if line.duty is Duty.MINUTES:
            return Writer(line.name, line.user_id)
    if meeting.writer_id is None:
        return None
    return Writer(get_user(meeting.writer_id).name, meeting.writer_id)


def get_signing(meeting_id: int) -> SigningCase:
    """Return the meeting with whoever signs its minutes, or raise NotFoundError."""
    meeting = get_meeting(meeting_id)
    return SigningCase(meeting, find_signatory(list_attendance(meeting_id)))


def find_signatory(lines: Sequence[Attendance]) -> int | None:
    """Return the account of whoever presided, or None if that is unknown or the person has left the body."""
    chair = find_chair(lines)
    if chair is None or not chair.user_id:
        return None
    statement = select(Attendance.user_id).join(Meeting, Meeting.id == Attendance.meeting_id).join(Meeting.body)
    return db.session.scalar(statement.where(Attendance.id == chair.id, is_still_in_body(today_here())))


def is_still_in_body(day: date) -> ColumnElement[bool]:
    """Condition on a line of the list, with its Meeting and Body: the person can act in that body on ``day``."""
    has_seat = exists().where(Seat.id == Appointment.seat_id, Seat.body_id == Meeting.body_id).correlate_except(Seat)
    can_act = exists().where(
        Appointment.user_id == Attendance.user_id,
        Appointment.role.in_(VOTING_ROLES),
        User.id == Appointment.user_id,
        User.active,
        valid_on(day),
        or_(Body.kind == BodyKind.ASSEMBLY, has_seat),
    )
    return can_act.correlate_except(Appointment, User)


def list_chairs_to_ask(case: SigningCase) -> Sequence[User]:
    """Return who is asked to sign as chair: whoever presided or, if they have left the body, today's chair."""
    meeting = case.meeting
    if case.signatory is not None:
        return [get_user(case.signatory)]
    presided = find_chair(list_attendance(meeting.id))
    # Somebody without an account signs on paper.
    if presided is None or presided.user_id is None:
        return []
    body = find_board() if meeting.body_kind is BodyKind.ASSEMBLY else meeting.body
    return list_chairs(body.id) if body else []


def find_writer_to_ask(meeting: Meeting) -> User | None:
    """Return whoever wrote the minutes, if they still have a role in which they may read them."""
    if meeting.writer_id is None:
        return None
    for appointment in list_acting_as(meeting.writer_id, today_here(), list(Role)):
        role = find_actor(meeting.writer_id, capacity_of(appointment))
        if role is not None and may_read_minutes(role, meeting):
            return appointment.user
    return None


def awaits_signers(meeting: Meeting) -> bool:
    """Return whether the seal still waits for a chair or a writer who can sign in Govern."""
    if meeting.approved_at is None or clock.now() >= meeting.approved_at + TIME_TO_SIGN:
        return False
    if meeting.signed_at is None and list_chairs_to_ask(get_signing(meeting.id)):
        return True
    return meeting.writer_signed_at is None and find_writer_to_ask(meeting) is not None


def list_awaiting_signers() -> list[int]:
    recent = select(Meeting).where(Meeting.approved_at > clock.now() - TIME_TO_SIGN)
    return [meeting.id for meeting in db.session.scalars(recent).all() if awaits_signers(meeting)]


def list_deciding(meeting: Meeting) -> Sequence[Meeting]:
    """Return up to three later meetings of the body that have begun and can approve these minutes, the last first."""
    statement = select(Meeting).where(
        Meeting.body_id == meeting.body_id,
        Meeting.starts_at > meeting.starts_at,
        Meeting.starts_at <= clock.now(),
        Meeting.called_at.is_not(None),
        Meeting.cancelled_at.is_(None),
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at.desc()).limit(3)).all()


def list_to_approve(meeting: Meeting) -> Sequence[Meeting]:
    """Return the earlier meetings of the body whose circulated minutes this one can approve, the oldest first."""
    statement = select(Meeting).where(
        Meeting.body_id == meeting.body_id,
        Meeting.starts_at < meeting.starts_at,
        Meeting.minutes_state == MinutesState.CIRCULATED,
        Meeting.corrected_for_id.is_distinct_from(meeting.id),
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at)).all()


def revision_mark(meeting: Meeting) -> str:
    """Return a short hash that changes with every change to circulated minutes."""
    return digest([meeting.revision, meeting.revised_at, meeting.corrected_for_id])[:16]


def list_approved_by(meeting: Meeting) -> Sequence[Meeting]:
    """Return the earlier meetings whose minutes this one approved, even if their corrections are not confirmed yet."""
    is_approved = or_(Meeting.approved_in_id == meeting.id, Meeting.corrected_for_id == meeting.id)
    statement = select(Meeting).where(Meeting.body_id == meeting.body_id, is_approved)
    return db.session.scalars(statement.order_by(Meeting.starts_at)).all()
