"""How many were there when a meeting opened, and at its second call."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from json import loads

from sqlalchemy import and_, or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.texts import fold
from govern.meetings.models import Attendance, Meeting, RollCall
from govern.meetings.queries.attendance import vote_of
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.presence import count_present, list_proxies
from govern.meetings.rules.lifecycle import CAME, is_running
from govern.meetings.rules.presence import MeetingProxy, Quorum
from govern.meetings.rules.roll_calls import OPENING, end_of_minute, read_electorate, was_there
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.voting.votes.models import Proxy


def list_roll_calls(meeting_id: int) -> Sequence[RollCall]:
    return db.session.scalars(select(RollCall).where(RollCall.meeting_id == meeting_id).order_by(RollCall.call)).all()


def find_opening(meeting_id: int) -> RollCall | None:
    return db.session.get(RollCall, (meeting_id, OPENING))


def is_written_up(meeting: Meeting) -> bool:
    """Return whether the list is being filled in from memory, so that the time of a tick is no time of arrival."""
    now = clock.now()
    if now < meeting.starts_at:
        return False
    if not is_running(meeting, now):
        return True
    # A meeting may overrun, but then somebody was ticked off before its planned end.
    return now >= meeting.ends_at and find_opening(meeting.id) is None


def is_afterwards(meeting: Meeting) -> bool:
    """Return whether a change to the list says how the whole meeting was, and not what is happening now."""
    return meeting.is_over or is_written_up(meeting)


def list_latecomers(meeting: Meeting, lines: Sequence[Attendance]) -> list[Attendance]:
    """Return those who were first ticked off after the opening. ``lines`` need their movements."""
    opened = end_of_minute(meeting.opening_time)
    return [line for line in lines if line.movements and line.movements[0].here and line.movements[0].at > opened]


def list_proxies_at(meeting: Meeting, moment: datetime) -> list[MeetingProxy]:
    """Return, without names, the proxies that were held at that moment. What was corrected afterwards applies too."""
    in_force = [proxy.proxy_id for proxy in list_proxies(meeting, day_of_meeting(meeting))]
    had_begun = or_(Proxy.accepted_at <= moment, Proxy.from_opening)
    ended_later = and_(Proxy.revoked_at > moment, ~Proxy.from_opening)
    statement = (
        select(Proxy)
        .where(Proxy.meeting_id == meeting.id, had_begun, or_(Proxy.id.in_(in_force), ended_later))
        .order_by(Proxy.accepted_at, Proxy.id)
    )
    return [
        MeetingProxy(proxy.id, proxy.member_id, "", proxy.holder_id, "", accepted=True, line_id=proxy.line_id)
        for proxy in db.session.scalars(statement)
    ]


def time_of(meeting: Meeting, roll_call: RollCall) -> datetime:
    """Return the time for which the minutes give the figures of a roll call."""
    if roll_call.call != OPENING:
        return roll_call.taken_at
    # Only 0.3.0 took an opening after the called time without being told. Its minutes keep their figures.
    return meeting.opened_at or max(meeting.starts_at, roll_call.taken_at)


def count_roll_call(meeting: Meeting, roll_call: RollCall, lines: Sequence[Attendance]) -> list[Quorum]:
    """Return the quorums of that moment. ``lines`` is the meeting's attendance list, with its movements."""
    moment = time_of(meeting, roll_call)
    ticked = set()
    if roll_call.call == OPENING:
        moment = end_of_minute(moment)
    else:
        ticked = set(loads(roll_call.present))
    # Whoever is on the list as absent by now was ticked off by mistake.
    came = [line for line in lines if line.presence in CAME]
    present = [line for line in came if line.id in ticked or was_there(line.movements, moment)]
    quorums, _proxies = count_present(meeting, read_electorate(roll_call.electorate), present)
    return quorums


def count_everybody(
    meeting: Meeting, roll_call: RollCall, lines: Sequence[Attendance]
) -> tuple[list[Quorum], list[MeetingProxy]]:
    """Return the quorums and proxies of all who came at any time, among the voters of that moment."""
    # A proxy may have been handed in later on.
    electorate = replace(read_electorate(roll_call.electorate), proxies=list_proxies(meeting, day_of_meeting(meeting)))
    return count_present(meeting, electorate, [line for line in lines if line.presence in CAME])


def name_unlisted(meeting: Meeting, voters: set[int], lines: Sequence[Attendance]) -> list[str]:
    """Name those of these members or seats that have nobody on the attendance list, and so were absent too."""
    keys = voters - {vote_of(meeting.body_kind, line) for line in lines}
    if not keys:
        return []
    if meeting.body_kind is BodyKind.ASSEMBLY:
        names = select(Member.name).where(Member.id.in_(keys))
    else:
        names = select(Seat.label).where(Seat.id.in_(keys))
    return sorted(db.session.scalars(names), key=fold)
