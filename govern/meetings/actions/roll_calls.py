"""Stating when a meeting opened, and fixing who could vote then and at its second call."""

from dataclasses import replace
from datetime import datetime

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.revisions import note_revision
from govern.meetings.models import Meeting, RollCall
from govern.meetings.queries.attendance import vote_of
from govern.meetings.queries.bylaws import second_call_after
from govern.meetings.queries.decided import has_confirmed_decision
from govern.meetings.queries.presence import get_electorate, list_here
from govern.meetings.queries.roll_calls import find_opening, is_written_up, list_proxies_at, list_roll_calls
from govern.meetings.queries.votes import find_open_vote, list_meeting_votes
from govern.meetings.rules.lifecycle import MeetingState, MinutesState, is_running
from govern.meetings.rules.presence import check_second_call
from govern.meetings.rules.register import ARRIVAL_TIME, is_arrival_time
from govern.meetings.rules.roll_calls import (
    OPENING,
    SECOND_CALL,
    check_times,
    end_of_minute,
    read_electorate,
    write_electorate,
)
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def open_meeting(actor: Actor, meeting: Meeting) -> None:
    """Note that the chair opens the meeting now."""
    db.session.refresh(meeting, with_for_update=True)
    if meeting.opened_at is not None or not is_running(meeting, clock.now()):
        raise RuleBrokenError(
            _(
                "You cannot open this meeting because it has already been opened or is not taking place now. "
                "Reload the page."
            )
        )
    state_times(actor, meeting, opened_at=clock.now())


def state_times(actor: Actor, meeting: Meeting, *, opened_at: datetime, ended_at: datetime | None = None) -> None:
    """Store when the meeting opened and, if given, when it ended. Circulated minutes then show a dated note."""
    db.session.refresh(meeting, with_for_update=True)
    if meeting.state is not MeetingState.HELD or meeting.minutes_state is MinutesState.APPROVED:
        raise RuleBrokenError(
            _("You can only enter the times after the meeting has started and before its minutes are approved.")
        )
    if ended_at is not None and find_open_vote(meeting.id):
        raise RuleBrokenError(_("A vote is still open. Close it or withdraw it before you enter the end time."))
    ended_at = ended_at or meeting.ended_at
    before = {"opened_at": meeting.opened_at, "ended_at": meeting.ended_at}
    after = {"opened_at": opened_at, "ended_at": ended_at}
    if after == before:
        return
    if opened_at != meeting.opening_time and _opened_on_second_call(meeting):
        check_second_call(meeting, opened_at, after_minutes=second_call_after(meeting))
        check_second_call_unfixed(meeting, opened_at)
        meeting.second_call_at = opened_at
    earliest = meeting.starts_at - ARRIVAL_TIME
    check_times(opened_at, ended_at, earliest=earliest, now=clock.now(), business=_list_business(meeting))
    if ended_at is None and opened_at >= meeting.ends_at and not is_running(meeting, clock.now()):
        raise InputError(_("The end time must be after the opening time."))
    meeting.opened_at = opened_at
    meeting.ended_at = ended_at
    if meeting.minutes_state is MinutesState.CIRCULATED:
        meeting.times_corrected_on = today_here()
        note_revision(actor, meeting)
    meeting.changes += 1
    update_opening(meeting)
    if opening := find_opening(meeting.id):
        renew_proxies(meeting, opening)
    db.session.flush()
    record(actor, "meeting.opened", "meeting", meeting.id, before=before, after=after)


def _opened_on_second_call(meeting: Meeting) -> bool:
    """Return whether the opening and the second call are one moment, as for a list that was written up afterwards."""
    return meeting.second_call_at == meeting.opening_time and not list_roll_calls(meeting.id)


def check_second_call_unfixed(meeting: Meeting, new_time: datetime | None) -> None:
    """Refuse to change whether or when the second call opened, once a decision or a vote in the room rests on that."""
    if has_confirmed_decision(meeting.id):
        raise RuleBrokenError(
            _(
                "Decisions made at this meeting have already been confirmed. Undo them before you change whether "
                "the meeting was held on second call."
            )
        )
    earlier = min(moment for moment in (meeting.second_call_at, new_time) if moment is not None)
    for row in list_meeting_votes(meeting.id):
        if row.Vote.room is not None and row.Vote.opens_at and row.Vote.opens_at >= earlier:
            raise RuleBrokenError(
                _(
                    "A vote was opened in Govern on %(moment)s. You cannot change whether it was held on first or "
                    "second call.",
                    moment=row.Vote.opens_at,
                )
            )


def renew_proxies(meeting: Meeting, roll_call: RollCall) -> None:
    """Store anew which proxies were held at a roll call, after its time or the list has been corrected."""
    moment = roll_call.taken_at
    if roll_call.call == OPENING:
        moment = end_of_minute(max(meeting.opening_time, roll_call.open_until))
    electorate = replace(read_electorate(roll_call.electorate), proxies=list_proxies_at(meeting, moment))
    roll_call.electorate = write_electorate(electorate)


def _list_business(meeting: Meeting) -> list[datetime]:
    """Return when the votes in the room and the second call were opened."""
    moments = [row.Vote.opens_at for row in list_meeting_votes(meeting.id) if row.Vote.room is not None]
    return [moment for moment in (*moments, meeting.second_call_at) if moment is not None]


def update_opening(meeting: Meeting) -> None:
    """Fix who can vote at the opening, anew with each change until then. The meeting must be locked."""
    now = clock.now()
    # From the second call on, the electorate has the lower quorum.
    if meeting.second_call_at or not (is_running(meeting, now) or is_arrival_time(meeting, now)):
        return
    opening = find_opening(meeting.id)
    if opening is None:
        # An apology, or the secretary's own line, does not begin the list.
        has_voter = any(vote_of(meeting.body_kind, line) is not None for line in list_here(meeting))
        if not has_voter or is_written_up(meeting):
            return
        opening = RollCall(meeting_id=meeting.id, call=OPENING, open_until=now)
    elif now > end_of_minute(meeting.opening_time):
        return
    _take(meeting, opening, min(now, meeting.opening_time), [])


def take_second_call(meeting: Meeting) -> None:
    """Fix the attendance of the second call, which has just been opened."""
    second = RollCall(meeting_id=meeting.id, call=SECOND_CALL, open_until=clock.now())
    _take(meeting, second, clock.now(), [line.id for line in list_here(meeting)])


def retake_second_call(meeting: Meeting) -> None:
    """Count the second call at the time that was stated afterwards, if the list was kept in the room."""
    for roll_call in list_roll_calls(meeting.id):
        if roll_call.call == SECOND_CALL:
            db.session.delete(roll_call)
    db.session.flush()
    if meeting.second_call_at is None or find_opening(meeting.id) is None:
        return
    second = RollCall(meeting_id=meeting.id, call=SECOND_CALL, open_until=clock.now())
    # Who was there then follows from the times at which people came and left.
    _take(meeting, second, meeting.second_call_at, [])
    renew_proxies(meeting, second)


def _take(meeting: Meeting, roll_call: RollCall, at: datetime, line_ids: list[int]) -> None:
    roll_call.electorate = write_electorate(get_electorate(meeting, at_start=True))
    roll_call.present = canonical_text(sorted(line_ids))
    roll_call.taken_at = at
    db.session.add(roll_call)
    db.session.flush()
