"""Which meeting can approve minutes, what still stands in the way, and who signs them."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from sqlalchemy import func, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.canonical import digest
from govern.meetings.models import Attendance, Correction, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.votes import list_meeting_votes
from govern.meetings.rules.approval import TIME_TO_SIGN, find_chair
from govern.meetings.rules.lifecycle import Duty, MinutesState, Outcome
from govern.people.accounts.queries.acting import list_acting_as
from govern.people.accounts.queries.people import get_user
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
    """Return the account of whoever presided, or None if that is unknown or the person has no role any more."""
    chair = find_chair(lines)
    if chair is None or not chair.user_id:
        return None
    if not list_acting_as(chair.user_id, today_here()):
        return None
    return chair.user_id


def awaits_signers(meeting: Meeting) -> bool:
    """Return whether the seal still waits for a chair or a writer who can sign in Govern."""
    if meeting.approved_at is None or clock.now() >= meeting.approved_at + TIME_TO_SIGN:
        return False
    signers = []
    if meeting.signed_at is None:
        signers.append(get_signing(meeting.id).signatory)
    if meeting.writer_signed_at is None:
        signers.append(meeting.writer_id)
    return any(list_acting_as(user_id, today_here(), list(Role)) for user_id in signers if user_id is not None)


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
