"""Keeping the list of a called meeting in step with appointments until it begins."""

from collections.abc import Mapping, Sequence

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Role
from govern.meetings.actions import invitations
from govern.meetings.actions.attendance import strike_lines
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import lines_of, list_invited, list_lines, participant_of
from govern.meetings.queries.lists import list_coming_meetings
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.participants import Addressee, list_participants
from govern.meetings.rules.lifecycle import Participant
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record


def follow_appointments(_arguments: Mapping[str, object] | None = None) -> None:
    """Update the lists of all coming meetings after appointments have changed hands."""
    for meeting in list_coming_meetings():
        _update_list(meeting)


def _update_list(meeting: Meeting) -> None:
    """Invite whoever has been appointed since the call, and take those who have left off the list."""
    db.session.refresh(meeting, with_for_update=True)
    participants = list_participants(meeting.body, day_of_meeting(meeting))
    entitled = {holder_key(person): person for person in participants}
    listed = list_lines(meeting.id)
    lines = {holder_key(line): line for line in listed}

    # Stand-ins were chosen by their organisation and guests by the secretariat, not by an appointment, so they stay.
    gone = [line for key, line in lines.items() if key not in entitled and line.by_post]
    # The list takes each name once for an organisation, also if the person has two accounts.
    names = {(line.name, line.organisation) for line in listed if line not in gone}
    new = []
    for key, person in entitled.items():
        if key not in lines and (person.name, person.organisation) not in names:
            new.append(person)
    if not gone and not new:
        return

    invited = {person.user_id: person for person in list_invited(meeting.id)}
    left = [invited[line.user_id] for line in gone if line.user_id in invited]
    strike_lines(gone)
    for person in new:
        put_on_list(meeting, person)
    db.session.flush()

    # Somebody who still has another appointment is still invited.
    off_the_list = [person for person in left if not lines_of(meeting.id, person.user_id)]
    # Whoever has left for good has had their last email.
    still_here = [person for person in off_the_list if get_user(person.user_id).active]
    invitations.send_no_longer_invited(meeting, still_here)
    if new:
        # This raises the sequence number of the calendar entry, without which calendars would ignore it.
        meeting.late_notices += 1
        invitations.send_notice(meeting, new)
    before = {"off": [person.name for person in left]}
    after = {"on": [person.name for person in new]}
    record(SYSTEM, "meeting.list_followed", "meeting", meeting.id, before=before, after=after)


def send_missed_notices(user: User, appointments: Sequence[Appointment]) -> None:
    """Send the notices of coming meetings to somebody whom they have not reached in these appointments."""
    roles = {capacity_of(appointment) for appointment in appointments}
    invited_for = [
        appointment.member_id
        for appointment in appointments
        if appointment.member_id and appointment.role is Role.DELEGATE and appointment.awaits
    ]
    for meeting in list_coming_meetings():
        listed = [participant_of(line, user) for line in lines_of(meeting.id, user.id)]
        people = [person for person in listed if person.role in roles]
        others = []
        if meeting.body_kind is BodyKind.ASSEMBLY:
            # A delegate is on the list only after accepting.
            others = [Addressee(member_id, user.name, [user.email]) for member_id in invited_for]
        if people or others:
            meeting.late_notices += 1
            invitations.send_notice(meeting, people, others)


def follow_name(user: User, old_name: str) -> None:
    """Put a person's new name on the attendance lists whose minutes have not been sent out."""
    drafts = select(Meeting.id).where(Meeting.circulated_at.is_(None), Meeting.approved_at.is_(None))
    lines = select(Attendance).filter_by(user_id=user.id, name=old_name).where(Attendance.meeting_id.in_(drafts))
    for line in db.session.scalars(lines).all():
        # A list takes each name once for an organisation.
        same_place = {"meeting_id": line.meeting_id, "organisation": line.organisation}
        if db.session.scalar(select(Attendance.id).filter_by(name=user.name, **same_place)) is None:
            line.name = user.name


def put_on_list(meeting: Meeting, person: Participant) -> None:
    """Add a line for somebody who is invited because of their appointment, and who leaves the list with it."""
    line = Attendance(
        meeting_id=meeting.id,
        name=person.name,
        organisation=person.organisation,
        user_id=person.user_id,
        member_id=person.member_id,
        seat_id=person.seat_id,
        by_post=True,
    )
    db.session.add(line)


def holder_key(person: Participant | Attendance) -> tuple[int | None, int | None, int | None]:
    """Return (account, seat, member), by which lines and participants are matched. A seat's member is left out."""
    member_id = None if person.seat_id else person.member_id
    return person.user_id, person.seat_id, member_id
