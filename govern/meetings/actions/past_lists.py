"""Keep the list of a meeting that has begun in step with a corrected register, until its minutes are circulated."""

from collections.abc import Sequence

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.meetings.actions.attendance import strike_lines
from govern.meetings.actions.handovers import follow_handover
from govern.meetings.actions.holder_lines import give_line, holder_key, make_guest, put_on_list
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import list_lines, vote_of
from govern.meetings.queries.decided import IS_DRAFT, list_decided
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.participants import list_participants
from govern.meetings.queries.votes import list_meeting_votes
from govern.meetings.rules.lifecycle import CAME, Participant
from govern.people.accounts.models import Appointment
from govern.people.bodies.queries import get_seat
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record
from govern.services.audit.models import AuditEntry


def follow_corrected_term(appointment: Appointment) -> None:
    """Put the holder on the lists of the days that now belong to the term, and take them off the others."""
    of_body = Meeting.body.has(kind=BodyKind.ASSEMBLY)
    if appointment.seat_id is not None:
        of_body = Meeting.body_id == get_seat(appointment.seat_id).body_id
    elif appointment.role is not Role.DELEGATE:
        return
    drafts = select(Meeting).where(of_body, Meeting.starts_at <= clock.now(), Meeting.circulated_at.is_(None))
    for meeting in db.session.scalars(drafts.with_for_update(of=Meeting)).all():
        update_past_list(meeting, user_id=appointment.user_id)
    follow_handover(appointment.user_id)


def update_past_list(meeting: Meeting, *, user_id: int | None = None) -> None:
    """Make the list agree with who was in office, for one person or for all. Nobody is written to."""
    lines = list_lines(meeting.id)
    if not _is_from_register(meeting, lines) or _has_counted(meeting):
        return
    in_office = list_participants(meeting.body, day_of_meeting(meeting), meeting.starts_at)
    if user_id is not None:
        lines = [line for line in lines if line.user_id == user_id]
        in_office = [person for person in in_office if person.user_id == user_id]
    missing = {holder_key(person): person for person in in_office}
    gone = []
    for line in lines:
        if missing.pop(holder_key(line), None) is None and line.by_post:
            gone.append(line)
    if not gone and not missing:
        return
    changes = {"off": [line.name for line in gone], "on": [person.name for person in missing.values()]}

    # Whoever came was there, but as a guest.
    guests = {line.user_id: line for line in gone if line.presence in CAME}
    for line in guests.values():
        make_guest(line)
    strike_lines([line for line in gone if line not in guests.values()])
    for person in missing.values():
        _seat_on_list(meeting, person)
    meeting.changes += 1
    record(SYSTEM, "meeting.list_followed", "meeting", meeting.id, after=changes)


def _is_from_register(meeting: Meeting, lines: Sequence[Attendance]) -> bool:
    """Tell whether the list was drawn from the register and not only typed. Corrections may have emptied it since."""
    if any(line.by_post for line in lines):
        return True
    corrections = select(AuditEntry).filter_by(
        action="meeting.list_followed", object_kind="meeting", object_id=str(meeting.id)
    )
    return bool(db.session.scalar(select(corrections.exists())))


def _has_counted(meeting: Meeting) -> bool:
    """Tell whether a vote or a confirmed decision rests on the list. Those keep their voters."""
    has_voted = any(row.Vote.room is not None for row in list_meeting_votes(meeting.id))
    return has_voted or bool(list_decided(meeting.id, ~IS_DRAFT))


def _seat_on_list(meeting: Meeting, person: Participant) -> None:
    """Give the person a line with their vote. If they are listed as a guest, that line gets it."""
    namesakes = [line for line in list_lines(meeting.id) if line.name == person.name]
    # The list takes each name once for an organisation.
    reusable = [line for line in namesakes if line.organisation == person.organisation]
    reusable += [line for line in namesakes if vote_of(meeting.body_kind, line) is None]
    if not reusable:
        put_on_list(meeting, person)
        return
    give_line(reusable[0], person)
