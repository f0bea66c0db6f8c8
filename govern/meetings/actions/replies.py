"""Answers to an invitation: coming, not coming, or sending somebody else."""

from collections.abc import Mapping

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import invitations
from govern.meetings.actions.attendance import refresh_open_pages, strike_lines
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import lines_of, list_invited, list_lines, list_stand_ins, participant_of
from govern.meetings.queries.lists import list_coming_meetings
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.presence import count_expected
from govern.meetings.queries.reach import reach_of_meeting
from govern.meetings.rules.lifecycle import CAME, QUORUM_WARNING_AHEAD, Answer, Presence
from govern.meetings.rules.planning import check_answerable
from govern.services.audit.actions import record


def reply(actor: Actor, meeting: Meeting, user_id: int, answer: Answer) -> None:
    """Record whether an invited person comes, for every organisation they represent. The last answer holds."""
    _lock_called(meeting)
    lines = lines_of(meeting.id, user_id)
    for line in lines:
        _answer(line, answer)
        # A new answer replaces an earlier "somebody else comes", so that person leaves the list.
        _forget_stand_in(line)
    db.session.flush()
    names = sorted({line.name for line in lines})
    record(actor, "meeting.answered", "meeting", meeting.id, after={"who": names, "answer": answer})


def send_stand_in(actor: Actor, line: Attendance, user_id: int) -> None:
    """Record that somebody else of the organisation comes instead, put them on the list, and send them the notice.

    ``line`` is the invited person on the attendance list, and ``user_id`` the account of their stand-in.
    """
    meeting = line.meeting
    _lock_called(meeting)
    user = list_stand_ins([line], day_of_meeting(meeting))[line.id].get(user_id)
    if user is None:
        raise InputError(_("Choose somebody who represents %(organisation)s.", organisation=line.organisation))
    stand_in_line = next((other for other in lines_of(meeting.id, user.id) if other.member_id == line.member_id), None)
    if line.answer is Answer.ALTERNATE and stand_in_line is not None and stand_in_line.instead_of == line.id:
        # The button was pressed twice; a second notice must not go out.
        return
    _forget_stand_in(line)
    _answer(line, Answer.ALTERNATE)
    if stand_in_line is None:
        stand_in_line = Attendance(
            meeting_id=meeting.id, name=user.name, organisation=line.organisation, user_id=user.id
        )
        stand_in_line.member_id = line.member_id
        stand_in_line.instead_of = line.id
        db.session.add(stand_in_line)
    _answer(stand_in_line, Answer.YES)
    db.session.flush()
    # Calendars ignore an entry unless its sequence number rises.
    meeting.late_notices += 1
    invitations.send_notice(meeting, [participant_of(stand_in_line, user)])
    after = {"who": line.name, "answer": Answer.ALTERNATE, "instead": user.name}
    record(actor, "meeting.answered", "meeting", meeting.id, after=after)


def excuse(meeting: Meeting, member_id: int) -> None:
    """Mark the people of a member that gave a proxy as not coming, unless they are already here."""
    for line in list_lines(meeting.id):
        if line.member_id == member_id and line.presence not in CAME:
            _answer(line, Answer.NO)
    refresh_open_pages(meeting)


def warn_of_quorum(_arguments: Mapping[str, object] | None = None) -> None:
    """Warn the secretariat of meetings within a week to which too few have said yes. Runs once a day."""
    for meeting in list_coming_meetings():
        if meeting.starts_at - clock.now() > QUORUM_WARNING_AHEAD:
            break
        reach = reach_of_meeting(meeting)
        if reach.untold and not (reach.in_time or reach.late):
            # Nobody can have replied to a notice that is stuck.
            continue
        lacking = [needed for needed in count_expected(meeting).quorums if not needed.holds]
        if lacking:
            invitations.send_quorum_warning(meeting, lacking[0], told_late=len(reach.late))


def _answer(line: Attendance, answer: Answer) -> None:
    """Store the answer. Whoever says that they cannot come is excused in the minutes."""
    line.answer = answer
    line.answered_at = clock.now()
    stays_away = answer in {Answer.NO, Answer.ALTERNATE}
    line.presence = Presence.EXCUSED if stays_away else Presence.INVITED


def _forget_stand_in(line: Attendance) -> None:
    """Take whoever was to come instead of this person off the list, and tell them: the answer has changed."""
    db.session.flush()
    # A stand-in can send a stand-in. Each is added after their sender, so one pass finds the whole chain.
    senders = {line.id}
    stand_ins = []
    for other in list_lines(line.meeting_id):
        if other.instead_of in senders:
            senders.add(other.id)
            stand_ins.append(other)
    invited = {person.user_id: person for person in list_invited(line.meeting_id)}
    to_tell = [invited[stand_in.user_id] for stand_in in stand_ins if stand_in.user_id in invited]
    strike_lines(stand_ins)
    if to_tell:
        invitations.send_no_longer_invited(line.meeting, to_tell)


def _lock_called(meeting: Meeting) -> None:
    db.session.refresh(meeting, with_for_update=True)
    check_answerable(meeting.state)
