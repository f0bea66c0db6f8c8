"""The second call of a meeting, with its lower quorum: opened in the room, or stated afterwards."""

from datetime import datetime

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.attendance import refresh_open_pages
from govern.meetings.actions.corrections import add_own_correction
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.locks import lock_unapproved
from govern.meetings.actions.reconvening import set_reconvened
from govern.meetings.actions.roll_calls import (
    check_second_call_unfixed,
    retake_second_call,
    state_times,
    take_second_call,
)
from govern.meetings.actions.voting import check_none_open
from govern.meetings.models import Meeting
from govern.meetings.queries.bylaws import second_call_after
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.roll_calls import find_opening, is_afterwards
from govern.meetings.rules.lifecycle import MinutesState, is_running
from govern.meetings.rules.presence import check_second_call
from govern.services.audit.actions import record
from govern.services.cluster.queries import day_here


def open_second_call(actor: Actor, meeting: Meeting) -> None:
    """Open the meeting on second call now.

    From now on, a vote whose rule has a second call on the same day needs that lower quorum. The others keep theirs.
    """
    db.session.refresh(meeting, with_for_update=True)
    if meeting.second_call_at is not None or not is_running(meeting, clock.now()):
        raise RuleBrokenError(
            _("The meeting is not in progress, or has already been opened on second call. Reload the page.")
        )
    check_second_call(meeting, clock.now(), after_minutes=second_call_after(meeting))
    check_none_open(meeting)
    meeting.second_call_at = clock.now()
    take_second_call(meeting)
    refresh_open_pages(meeting)
    record(actor, "meeting.second_call", "meeting", meeting.id, after={"at": meeting.second_call_at})


def state_second_call(
    actor: Actor, meeting: Meeting, opened_at: datetime | None, *, first_call: datetime | None = None
) -> None:
    """Say afterwards when the meeting opened on second call or, with None, that it did not.

    ``first_call`` corrects the start of a meeting that was not called in Govern.
    """
    lock_unapproved(meeting)
    if not is_afterwards(meeting):
        raise RuleBrokenError(_("The meeting is still in progress. Select “End the meeting” first."))
    starts_at = meeting.starts_at
    if meeting.recorded and opened_at and first_call:
        starts_at = first_call
    before = {"at": meeting.second_call_at, "starts_at": meeting.starts_at}
    after = {"at": opened_at, "starts_at": starts_at}
    if after == before:
        return
    check_second_call_unfixed(meeting, opened_at)

    meeting.second_call_at = None
    if opened_at is not None:
        _open_at(actor, meeting, starts_at, opened_at)
    meeting.second_call_at = opened_at
    retake_second_call(meeting)
    if meeting.minutes_state is MinutesState.CIRCULATED:
        what = _("The meeting was not held on second call.")
        if opened_at is not None:
            what = _("The meeting was opened on second call on %(moment)s.", moment=opened_at)
        add_own_correction(actor, meeting, what)
    refresh_open_pages(meeting)
    record(actor, "meeting.second_call", "meeting", meeting.id, before=before, after=after)
    ask_to_confirm(meeting)


def state_reconvened(actor: Actor, meeting: Meeting, *, reconvened: bool) -> None:
    """Say afterwards whether the meeting was the second call of one on an earlier day."""
    lock_unapproved(meeting)
    if not is_afterwards(meeting):
        raise RuleBrokenError(_("The meeting is still in progress. Select “End the meeting” first."))
    if reconvened == meeting.reconvened:
        return
    set_reconvened(actor, meeting, reconvened=reconvened)
    if meeting.minutes_state is MinutesState.CIRCULATED:
        what = (
            _("The meeting was held on second call.") if reconvened else _("The meeting was not held on second call.")
        )
        add_own_correction(actor, meeting, what)
    refresh_open_pages(meeting)
    ask_to_confirm(meeting)


def _open_at(actor: Actor, meeting: Meeting, starts_at: datetime, opened_at: datetime) -> None:
    """Check the time of a second call, and make it that of the opening."""
    if day_here(starts_at) != day_of_meeting(meeting):
        raise InputError(_("The first call must be on the same day as the meeting."))
    if opened_at >= min(meeting.ended_at or meeting.ends_at, clock.now()):
        raise InputError(_("The end time must be after the opening time."))
    meeting.starts_at = starts_at
    db.session.flush()
    check_second_call(meeting, opened_at, after_minutes=second_call_after(meeting))
    # A list that was kept in the room has its own count of the first call.
    if find_opening(meeting.id) is None or meeting.opening_time > opened_at:
        state_times(actor, meeting, opened_at=opened_at)
