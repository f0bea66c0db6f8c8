"""When the register of presence is open for changes."""

from datetime import datetime, timedelta

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import MeetingState, MeetingTimes, MinutesState, Timeline, state_of
from govern.meetings.rules.minutes import check_minutable, check_tasks

ARRIVAL_TIME = timedelta(hours=1)


def check_attendance(meeting: Timeline, now: datetime, minutes: MinutesState, *, corrected: bool) -> None:
    """Refuse a change to the register unless it is open.

    It opens an hour before the meeting, when people arrive, and closes when the minutes are circulated. After that
    it changes only if a correction to it was accepted (``corrected``).
    """
    if minutes is MinutesState.CIRCULATED and corrected:
        return
    if not is_arrival_time(meeting, now):
        check_minutable(state_of(meeting, now), minutes)


def check_room(meeting: MeetingTimes, now: datetime) -> None:
    """Refuse the secretary's page before people arrive, and once the minutes are approved."""
    if is_arrival_time(meeting, now):
        return
    state = state_of(meeting, now)
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("You can record attendance from one hour before the meeting starts."))
    # The page outlives the draft, because tasks can still be assigned while the minutes circulate.
    check_tasks(state, meeting.minutes_state)


def is_arrival_time(meeting: Timeline, now: datetime) -> bool:
    """Return whether it is the hour before a called meeting, in which people come in."""
    return state_of(meeting, now) is MeetingState.CALLED and meeting.starts_at - now <= ARRIVAL_TIME
