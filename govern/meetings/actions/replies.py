"""Whether people come: one press each, kept on the list of the meeting."""

from collections.abc import Mapping

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import invitations
from govern.meetings.actions.register import quorum_with, strike
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.invited import (
    lines_of,
    list_coming_meetings,
    list_invited,
    list_lines,
    list_stand_ins,
    participant_of,
    votes_expected,
)
from govern.meetings.queries.sheets import get_meeting, list_items
from govern.meetings.rules import quorum
from govern.meetings.rules.course import FORECAST, Answer, Presence, state_of
from govern.meetings.rules.planning import check_answerable
from govern.people.bodies.queries import get_body_by_id
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster


def reply(actor: Actor, meeting: Meeting, user_id: int, answer: Answer) -> None:
    """Somebody invited says whether it comes; the last answer holds, until the meeting begins."""
    _lock_called(meeting)
    lines = lines_of(meeting.id, user_id)
    for line in lines:
        _answer(line, answer)
        _forget_stand_in(line)
    expect(meeting)
    names = sorted({line.name for line in lines})
    record(actor, "meeting.answered", "meeting", meeting.id, after={"who": names, "answer": answer})


def send_stand_in(actor: Actor, line: Attendance, user_id: int) -> None:
    """Somebody else of the organisation comes instead, is on the list from now on and gets the notice."""
    meeting = get_meeting(line.meeting_id)
    _lock_called(meeting)
    day = clock.local_day(meeting.starts_at, get_cluster().zone)
    user = list_stand_ins([line], day)[line.id].get(user_id)
    if user is None:
        raise InputError(_("Choose somebody who represents %(organisation)s.", organisation=line.organisation))
    known = next((each for each in lines_of(meeting.id, user.id) if each.member_id == line.member_id), None)
    if line.answer is Answer.ALTERNATE and known is not None and known.instead_of == line.id:
        return  # pressed twice
    _forget_stand_in(line)
    _answer(line, Answer.ALTERNATE)
    if known is None:
        known = Attendance(meeting_id=meeting.id, name=user.name, organisation=line.organisation, user_id=user.id)
        known.member_id, known.instead_of = line.member_id, line.id
        db.session.add(known)
    _answer(known, Answer.YES)
    expect(meeting)
    items, body = list_items(meeting.id), get_body_by_id(meeting.body_id)
    meeting.late_notices += 1
    invitations.called(meeting, body.name, items, [participant_of(known, user)])
    after = {"who": line.name, "answer": Answer.ALTERNATE, "instead": user.name}
    record(actor, "meeting.answered", "meeting", meeting.id, after=after)


def expect(meeting: Meeting) -> None:
    """Forecast the quorum from the answers."""
    db.session.flush()
    meeting.expected = quorum_with(meeting, votes_expected(meeting))
    db.session.flush()


def warn_of_quorum(_arguments: Mapping[str, object] | None = None) -> None:
    """Once a day: tell the secretariat of meetings within a week to which too few have said yes."""
    for meeting in list_coming_meetings():
        if meeting.starts_at - clock.now() > FORECAST:
            break
        expect(meeting)
        lacking = [needed for needed in quorum.stored(meeting.expected) if not needed.holds]
        if lacking:
            invitations.quorum_in_danger(meeting, lacking[0])


def _answer(line: Attendance, answer: Answer) -> None:
    line.answer, line.answered_at = answer, clock.now()
    line.presence = Presence.EXCUSED if answer in {Answer.NO, Answer.ALTERNATE} else Presence.INVITED


def _forget_stand_in(line: Attendance) -> None:
    """Whoever was to come instead need not, now that the answer is another, nor whoever that one sends."""
    db.session.flush()
    sent, gone = {line.id}, []
    for one in list_lines(line.meeting_id):
        if one.instead_of in sent:
            sent.add(one.id)
            gone.append(one)
    people = {person.user_id: person for person in list_invited(line.meeting_id)}
    told = [people[person.user_id] for person in gone if person.user_id in people]
    strike(gone)
    if told:
        invitations.not_invited(get_meeting(line.meeting_id), told)


def _lock_called(meeting: Meeting) -> None:
    db.session.refresh(meeting, with_for_update=True)
    check_answerable(state_of(meeting, clock.now()))
