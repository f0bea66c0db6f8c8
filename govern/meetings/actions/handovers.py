"""Seats that change hands while their body meets. The list keeps who sat at the start; later votes go by now."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.meetings.actions.attendance import add_attendee, refresh_open_pages
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import lines_of
from govern.meetings.queries.meetings import day_of_meeting, roll_time
from govern.meetings.queries.participants import list_participants
from govern.meetings.rules.lifecycle import LONGEST_OVERRUN, Participant, Presence, is_in_session_time
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here


def follow_handover(user_id: int) -> None:
    """Let a person vote in the seat that they hold now, or in none, in each meeting that is under way."""
    now = clock.now()
    listed_in = select(Attendance.meeting_id).where(Attendance.user_id == user_id)
    recent = select(Meeting).where(
        Meeting.id.in_(listed_in), Meeting.starts_at <= now, Meeting.ends_at > now - LONGEST_OVERRUN
    )
    for meeting in db.session.scalars(recent.with_for_update(of=Meeting)).all():
        # The end of a meeting can be taken back, so one that has ended follows too.
        if meeting.body_kind is not BodyKind.ASSEMBLY and is_in_session_time(meeting, now):
            _update_voting_seat(meeting, user_id)


def _update_voting_seat(meeting: Meeting, user_id: int) -> None:
    held = [person.seat_id for person in list_participants(meeting.body, today_here()) if person.user_id == user_id]
    for line in lines_of(meeting.id, user_id):
        if line.voting_seat_id not in held:
            line.voting_seat_id = held[0] if held else None
    refresh_open_pages(meeting)


def add_voter(actor: Actor, meeting: Meeting, person: Participant) -> None:
    """Put a member's deputy or a seat's holder on the list as present."""
    # Somebody who took a seat over during the meeting does not count for its opening.
    at_start = list_participants(meeting.body, day_of_meeting(meeting), roll_time(meeting)) if person.seat_id else []
    line = add_attendee(
        actor,
        meeting,
        name=person.name,
        organisation=person.organisation,
        presence=Presence.PRESENT,
        member_id=person.member_id,
        seat_id=person.seat_id if person in at_start else None,
        user_id=person.user_id,
    )
    line.voting_seat_id = person.seat_id
