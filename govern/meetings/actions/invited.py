"""Keeping the list and the notice of a called meeting in step with the register until it begins."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import select

from govern.database.deferred import before_commit
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.meetings.actions import invitations
from govern.meetings.actions.attendance import refresh_open_pages
from govern.meetings.actions.holder_lines import find_own_line, give_line, holder_key, is_guest, put_on_list, take_off
from govern.meetings.actions.roll_calls import update_opening
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import lines_of, list_invited, list_lines, participant_of
from govern.meetings.queries.lists import list_coming_meetings
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.notice import plan_notice
from govern.meetings.queries.participants import list_participants
from govern.meetings.queries.reach import meeting_topic
from govern.meetings.rules.lifecycle import CAME, Participant
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record
from govern.services.notifications.actions.notices import follow_notice
from govern.services.notifications.rules.notices import party_of


def follow_register(*_changed: object) -> None:
    """Update the lists of all coming meetings in this transaction: one of them may begin before any job runs."""
    for meeting in list_coming_meetings():
        # Not at once: halfway through a re-election, its winner would be told that they are no longer invited.
        before_commit(_bring_in_step, meeting)


def follow_appointments(_arguments: Mapping[str, object] | None = None) -> None:
    """Update the lists of all coming meetings. Runs once a day."""
    for meeting in list_coming_meetings():
        _bring_in_step(meeting)


def _bring_in_step(meeting: Meeting) -> None:
    update_list(meeting)
    if meeting.cancelled_at is None:
        _send_owed_notices(meeting)


def _send_owed_notices(meeting: Meeting) -> None:
    """Send the notice to whoever would get it today and has not had it. Who has no address counts as untold."""
    notice = plan_notice(meeting)
    # Somebody who has already arrived needs none.
    arrived = {line.user_id for line in list_lines(meeting.id) if line.presence in CAME}
    people = [each for each in notice.participants if each not in notice.uninvited and each.user_id not in arrived]
    addresses = [(party_of(person.member_id, person.seat_id), person.email) for person in people]
    for member in notice.others:
        addresses += [(party_of(member.member_id, None), address) for address in member.addresses]
    owed = follow_notice(meeting_topic(meeting.id), notice.parties, addresses)
    if meeting.body_kind is BodyKind.ASSEMBLY:
        meeting.unreached = "\n".join(member.name for member in notice.unreached)
    if not owed:
        return
    others = []
    for member in notice.others:
        if missed := [address for address in member.addresses if address in owed]:
            others.append(member._replace(addresses=missed))
    meeting.late_notices += 1
    invitations.send_notice(meeting, [person for person in people if person.email in owed], others)


def update_list(meeting: Meeting, *, was: datetime | None = None) -> None:
    """Invite whoever has been appointed since the call, and take those who have left off the list.

    ``was``: the earlier start of a meeting that has just been moved.
    """
    db.session.refresh(meeting, with_for_update=True)
    if meeting.cancelled_at is not None:
        return
    participants = list_participants(meeting.body, day_of_meeting(meeting))
    entitled = {holder_key(person): person for person in participants}
    listed = list_lines(meeting.id)
    lines = {holder_key(line): line for line in listed}

    # Stand-ins were chosen by their organisation and guests by the secretariat, not by an appointment, so they stay.
    gone = [line for key, line in lines.items() if key not in entitled and line.by_post]
    # The list takes each name once for an organisation, also if the person has two accounts.
    names = {(line.name, line.organisation) for line in listed if line not in gone and not is_guest(line)}
    new = []
    for key, person in entitled.items():
        if key not in lines and (person.name, person.organisation) not in names:
            new.append(person)
            names.add((person.name, person.organisation))
    if not gone and not new:
        return

    invited = {person.user_id: person for person in list_invited(meeting.id)}
    left = [invited[line.user_id] for line in gone if line.user_id in invited]
    to_invite = _replace_lines(meeting, gone, new)
    update_opening(meeting)
    refresh_open_pages(meeting)

    # Somebody who still has another appointment is still invited.
    off_the_list = [person for person in left if not lines_of(meeting.id, person.user_id)]
    # Whoever has left for good has had their last email.
    still_here = [person for person in off_the_list if get_user(person.user_id).active]
    invitations.send_no_longer_invited(meeting, still_here, was=was)
    if to_invite:
        # This raises the sequence number of the calendar entry, without which calendars would ignore it.
        meeting.late_notices += 1
        invitations.send_notice(meeting, to_invite)
    before = {"off": [person.name for person in left]}
    after = {"on": [person.name for person in new]}
    record(SYSTEM, "meeting.list_followed", "meeting", meeting.id, before=before, after=after)


def _replace_lines(meeting: Meeting, gone: Sequence[Attendance], new: Sequence[Participant]) -> list[Participant]:
    """Change the list, and return those of the ``new`` who need the notice."""
    # Somebody who changes seats, or has already arrived, keeps their line with its answer and its tick.
    free = [line for line in list_lines(meeting.id) if is_guest(line)]
    free += [line for line in gone if line.seat_id or line.presence in CAME]
    kept = {}
    for person in new:
        if own := find_own_line(person, free):
            free.remove(own)
            kept[person] = own
    take_off(meeting, [line for line in gone if line not in kept.values()])

    told = invitations.list_told_before(meeting, list(kept))
    to_invite = []
    for person in new:
        line = kept.get(person)
        if line is None:
            put_on_list(meeting, person)
        else:
            give_line(line, person)
        if line is None or (person.email not in told and line.presence not in CAME):
            to_invite.append(person)
    db.session.flush()
    return to_invite


def ask_whether_coming(user: User, appointments: Sequence[Appointment]) -> None:
    """Send somebody who has accepted seats before their first day the way to answer for coming meetings."""
    roles = {capacity_of(appointment) for appointment in appointments}
    for meeting in list_coming_meetings():
        listed = [participant_of(line, user) for line in lines_of(meeting.id, user.id)]
        if people := [person for person in listed if person.role in roles]:
            meeting.late_notices += 1
            invitations.send_notice(meeting, people, told_before=invitations.list_told_before(meeting, people))


def follow_name(user: User, old_name: str) -> None:
    """Put a person's new name on the attendance lists whose minutes have not been sent out."""
    drafts = select(Meeting.id).where(Meeting.circulated_at.is_(None), Meeting.approved_at.is_(None))
    lines = select(Attendance).filter_by(user_id=user.id, name=old_name).where(Attendance.meeting_id.in_(drafts))
    for line in db.session.scalars(lines).all():
        # A list takes each name once for an organisation.
        same_place = {"meeting_id": line.meeting_id, "organisation": line.organisation}
        if db.session.scalar(select(Attendance.id).filter_by(name=user.name, **same_place)) is None:
            line.name = user.name
