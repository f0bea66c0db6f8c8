"""The list of a called meeting follows appointments until its day."""

from collections.abc import Mapping
from dataclasses import replace

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.meetings.actions import invitations
from govern.meetings.actions.register import strike
from govern.meetings.actions.replies import expect
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.invited import lines_of, list_coming_meetings, list_invited, list_lines
from govern.meetings.queries.participants import list_participants
from govern.meetings.queries.sheets import list_items
from govern.meetings.rules.course import Participant
from govern.people.bodies.queries import get_body_by_id
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster

CLERK = replace(SYSTEM, capacity=Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))
"""The clock, looking after everybody's appointments as the secretariat does."""


def follow_appointments(_arguments: Mapping[str, object] | None = None) -> None:
    """Whoever takes over a post is put on the lists of coming meetings and gets the notice; who left it is off."""
    for meeting in list_coming_meetings():
        _follow(meeting)


def _follow(meeting: Meeting) -> None:
    db.session.refresh(meeting, with_for_update=True)
    body, day = get_body_by_id(meeting.body_id), clock.local_day(meeting.starts_at, get_cluster().zone)
    entitled = {_post(person): person for person in list_participants(CLERK, body, day)}
    listed = list_lines(meeting.id)
    lines, names = {_post(line): line for line in listed}, {(line.name, line.organisation) for line in listed}
    # Whoever comes instead of somebody was chosen by its organisation, and guests by the secretariat: they stay.
    gone = [line for post, line in lines.items() if post not in entitled and line.by_post]
    new = [one for post, one in entitled.items() if post not in lines and (one.name, one.organisation) not in names]
    if not gone and not new:
        return
    people = {person.user_id: person for person in list_invited(meeting.id)}
    left = [people[line.user_id] for line in gone if line.user_id in people]
    strike(gone)
    for person in new:
        put_on_list(meeting, person)
    expect(meeting)
    invitations.not_invited(meeting, [one for one in left if not lines_of(meeting.id, one.user_id)])
    meeting.late_notices += bool(new)
    invitations.called(meeting, body.name, list_items(meeting.id), new)
    before, after = {"off": [person.name for person in left]}, {"on": [person.name for person in new]}
    record(SYSTEM, "meeting.list_followed", "meeting", meeting.id, before=before, after=after)


def put_on_list(meeting: Meeting, person: Participant) -> None:
    """A line for somebody whose post brings it to the meeting."""
    given = {"name": person.name, "organisation": person.organisation, "user_id": person.user_id}
    db.session.add(
        Attendance(meeting_id=meeting.id, member_id=person.member_id, seat_id=person.seat_id, by_post=True, **given)
    )


def _post(person: Participant | Attendance) -> tuple[int | None, int | None, int | None]:
    """Who, for which seat or member."""
    return person.user_id, person.seat_id, None if person.seat_id else person.member_id
