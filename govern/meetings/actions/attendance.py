"""Keep the list of a meeting: who is invited, who answers, who is in the room."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from sqlalchemy import delete, select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings import signals
from govern.meetings.actions import invitations
from govern.meetings.models import Attendance, Meeting, Movement
from govern.meetings.queries.attendance import (
    lines_of,
    list_coming_meetings,
    list_invited,
    list_lines,
    list_participants,
    list_stand_ins,
    participant_of,
)
from govern.meetings.queries.meetings import has_attendance_correction, list_attendance
from govern.meetings.queries.presence import count_expected, is_here
from govern.meetings.queries.votes import day_of_meeting, find_open_vote, most_proxies
from govern.meetings.rules import lifecycle
from govern.meetings.rules.access import may_give_proxy
from govern.meetings.rules.lifecycle import CAME, FORECAST, Answer, Duty, Mark, Participant, Presence, check_ending
from govern.meetings.rules.minutes import arrives, check_attendance
from govern.meetings.rules.planning import check_answerable
from govern.people.accounts.models import User
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language

# --- The register of presence: who comes into the room, goes and comes back, presides and takes the minutes.


def mark(actor: Actor, line: Attendance, made: Mark) -> None:
    """Somebody is here, online, goes out, is excused or absent. The time is noted while the meeting runs."""
    meeting = lock_register(line.meeting)
    db.session.refresh(line)
    before = {"presence": line.presence}
    _mark(meeting, line, made)
    changed(meeting)
    after = {"attendance": line.id, "name": line.name, "mark": made}
    record(actor, "attendance.marked", "meeting", meeting.id, before=before, after=after)


def record_attendance(actor: Actor, meeting: Meeting, marks: Mapping[int, Presence]) -> None:
    """How people on the list (by key) attended on the whole; those not in ``marks`` keep their entry."""
    lock_register(meeting)
    lines = {line.id: line for line in list_attendance(meeting.id)}
    others = {key: mark for key, mark in marks.items() if key in lines and lines[key].presence is not mark}
    if not others:
        return
    before = {str(key): lines[key].presence for key in others}
    for key, presence in others.items():
        lines[key].presence = presence
    _forget_movements(*(lines[key] for key, presence in others.items() if presence not in CAME))
    changed(meeting)
    after = {str(key): mark for key, mark in others.items()}
    record(actor, "attendance.recorded", "meeting", meeting.id, before=before, after=after)


def mark_rest(actor: Actor, meeting: Meeting, presence: Presence) -> None:
    """Everybody of whom nothing is recorded yet; what somebody else has just recorded stays."""
    lock_register(meeting)
    lines = [line for line in list_attendance(meeting.id) if line.presence is Presence.INVITED]
    record_attendance(actor, meeting, {line.id: presence for line in lines})


def give_duty(actor: Actor, line: Attendance, duty: Duty) -> None:
    """Who presides, or takes the minutes, from now on; one person each."""
    meeting = lock_register(line.meeting)
    lines = list_attendance(meeting.id)
    before = {"name": next((other.name for other in lines if other.duty is duty), "")}
    for other in lines:
        if other.duty is duty:
            other.duty = None
    line.duty = duty
    changed(meeting)
    record(actor, f"meeting.{duty}", "meeting", meeting.id, before=before, after={"name": line.name})


def take_minutes(actor: Actor, meeting: Meeting) -> None:
    """Whoever acts is here and takes the minutes; it is put on the list where nobody invited it."""
    lines, me = list_attendance(meeting.id), (actor.name, actor.label)
    line = next((each for each in lines if each.user_id == actor.user_id or (each.name, each.organisation) == me), None)
    if line is None:
        name, organisation = me
        line = add_attendee(
            actor, meeting, name=name, organisation=organisation, presence=Presence.PRESENT, user_id=actor.user_id
        )
    give_duty(actor, line, Duty.MINUTES)


def add_attendee(  # noqa: PLR0913 - the fields of a line
    actor: Actor,
    meeting: Meeting,
    *,
    name: str,
    organisation: str,
    presence: Presence,
    member_id: int | None = None,
    seat_id: int | None = None,
    user_id: int | None = None,
) -> Attendance:
    """Somebody who was not invited: a deputy, a guest. InputError when the list has that person already."""
    lock_register(meeting)
    name, organisation = name.strip(), organisation.strip()
    if any((line.name, line.organisation) == (name, organisation) for line in list_attendance(meeting.id)):
        raise InputError(_("%(name)s is on the list already.", name=name))
    line = Attendance(
        meeting_id=meeting.id,
        name=name,
        organisation=organisation,
        member_id=member_id,
        seat_id=seat_id,
        user_id=user_id,
    )
    db.session.add(line)
    db.session.flush()
    if presence in CAME:
        _mark(meeting, line, Mark.HERE if presence is Presence.PRESENT else Mark.ONLINE)
    line.presence = presence
    changed(meeting)
    after = {"name": name, "organisation": organisation, "member": member_id, "presence": presence}
    record(actor, "attendance.added", "meeting", meeting.id, after=after)
    return line


def remove_attendee(actor: Actor, line: Attendance) -> None:
    meeting = lock_register(line.meeting)
    before = {"name": line.name, "organisation": line.organisation, "presence": line.presence}
    strike([line])
    changed(meeting)
    record(actor, "attendance.removed", "meeting", meeting.id, before=before)


def strike(lines: Collection[Attendance]) -> None:
    """Take lines off a list; whoever was to come instead of somebody on them stays for itself."""
    _forget_movements(*lines)
    sent = update(Attendance).where(Attendance.instead_of.in_([line.id for line in lines]))
    db.session.execute(sent.values(instead_of=None))
    for line in lines:
        db.session.delete(line)
    db.session.flush()


def end_meeting(actor: Actor, meeting: Meeting, *, over: bool = True) -> None:
    """Note that the meeting is over now, or that it goes on after all; refused while a vote is open in the room."""
    db.session.refresh(meeting, with_for_update=True)
    check_ending(meeting, clock.now(), over=over)
    if over and (running := find_open_vote(meeting.id)):
        raise RuleBrokenError(
            _(
                "The vote on item %(item)s is open. Close and count it, or withdraw it, before you end the meeting.",
                item=running.AgendaItem.position,
            )
        )
    meeting.ended_at = clock.now() if over else None
    changed(meeting)
    record(actor, "meeting.ended", "meeting", meeting.id, after={"ended_at": meeting.ended_at})


def lock_register(meeting: Meeting) -> Meeting:
    """The meeting, kept from others until we are done; RuleBrokenError when its register no longer changes."""
    db.session.refresh(meeting, with_for_update=True)
    corrected = has_attendance_correction(meeting.id)
    check_attendance(meeting, clock.now(), meeting.minutes_state, corrected=corrected)
    return meeting


def changed(meeting: Meeting) -> None:
    """Pages of the meeting that stay open show what is new within seconds."""
    meeting.changes += 1
    db.session.flush()


def _mark(meeting: Meeting, line: Attendance, made: Mark) -> None:
    was_here = is_here(line)
    if made in {Mark.EXCUSED, Mark.ABSENT}:
        line.presence = Presence(made)
        _forget_movements(line)
        return
    here, runs = made is not Mark.OUT, lifecycle.runs(meeting, clock.now())
    if here:
        line.presence = Presence.PRESENT if made is Mark.HERE else Presence.ONLINE
    elif arrives(meeting, clock.now()):
        line.presence = Presence.INVITED
    elif not runs:
        raise RuleBrokenError(_("The meeting has ended. Press a name to mark somebody as absent."))
    if here is not was_here and runs:  # who arrives early, and who is noted on the next day, has no times
        db.session.add(Movement(attendance_id=line.id, at=clock.now(), here=here))
    elif here and not was_here:
        _forget_leaving(line)


def _forget_leaving(line: Attendance) -> None:
    """Whoever is noted after the end was there to the end, though its coming back was not."""
    left = select(Movement).where(Movement.attendance_id == line.id).order_by(Movement.id.desc()).limit(1)
    if last := db.session.scalar(left):
        db.session.delete(last)


def _forget_movements(*lines: Attendance) -> None:
    db.session.execute(delete(Movement).where(Movement.attendance_id.in_([line.id for line in lines])))


# --- Whether people come: one press each, kept on the list of the meeting.


def reply(actor: Actor, meeting: Meeting, user_id: int, answer: Answer) -> None:
    """Somebody invited says whether it comes; the last answer holds, until the meeting begins."""
    _lock_called(meeting)
    lines = lines_of(meeting.id, user_id)
    for line in lines:
        _answer(line, answer)
        _forget_stand_in(line)
    db.session.flush()
    names = sorted({line.name for line in lines})
    record(actor, "meeting.answered", "meeting", meeting.id, after={"who": names, "answer": answer})


def send_stand_in(actor: Actor, line: Attendance, user_id: int) -> None:
    """Somebody else of the organisation comes instead, is on the list from now on and gets the notice."""
    meeting = line.meeting
    _lock_called(meeting)
    user = list_stand_ins([line], day_of_meeting(meeting))[line.id].get(user_id)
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
    db.session.flush()
    meeting.late_notices += 1
    invitations.called(meeting, [participant_of(known, user)])
    after = {"who": line.name, "answer": Answer.ALTERNATE, "instead": user.name}
    record(actor, "meeting.answered", "meeting", meeting.id, after=after)


def excuse(meeting: Meeting, member_id: int) -> None:
    """The people of a member that gave a proxy are not awaited, unless they are here."""
    for line in list_lines(meeting.id):
        if line.member_id == member_id and line.presence not in CAME:
            _answer(line, Answer.NO)
    changed(meeting)


def warn_of_quorum(_arguments: Mapping[str, object] | None = None) -> None:
    """Once a day: tell the secretariat of meetings within a week to which too few have said yes."""
    for meeting in list_coming_meetings():
        if meeting.starts_at - clock.now() > FORECAST:
            break
        lacking = [needed for needed in count_expected(meeting).quorums if not needed.holds]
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
        invitations.not_invited(line.meeting, told)


def _lock_called(meeting: Meeting) -> None:
    db.session.refresh(meeting, with_for_update=True)
    check_answerable(meeting.state)


# --- The list of a called meeting follows appointments until its day.

CLERK = replace(SYSTEM, capacity=Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))
"""The clock, looking after everybody's appointments as the secretariat does."""


def follow_appointments(_arguments: Mapping[str, object] | None = None) -> None:
    """Whoever takes over a post is put on the lists of coming meetings and gets the notice; who left it is off."""
    for meeting in list_coming_meetings():
        _follow(meeting)


def _follow(meeting: Meeting) -> None:
    db.session.refresh(meeting, with_for_update=True)
    entitled = {_post(person): person for person in list_participants(CLERK, meeting.body, day_of_meeting(meeting))}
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
    db.session.flush()
    invitations.not_invited(meeting, [one for one in left if not lines_of(meeting.id, one.user_id)])
    meeting.late_notices += bool(new)
    invitations.called(meeting, new)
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


def give_proxy(actor: Actor, meeting: Meeting, *, member_id: int, holder: User, paper: str = "") -> None:
    """Let ``holder`` vote for a member that cannot come; its delegate gives it, or the secretariat from a ``paper``."""
    db.session.refresh(meeting, with_for_update=True)
    if not may_give_proxy(actor, meeting) or not (actor.is_staff or actor.member_id == member_id):
        raise NotAllowedError
    document = paper if actor.is_staff else in_cluster_language(_("Given in Govern by %(name)s", name=actor.name))
    given = {"member_id": member_id, "holder": holder, "document": document, "most": most_proxies(meeting)}
    signals.proxies.get().grant(actor, meeting, **given)
    excuse(meeting, member_id)
