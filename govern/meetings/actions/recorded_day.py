"""Correct the day of a meeting that was recorded afterwards. One that was called has the day of its notice."""

from datetime import date, datetime, timedelta

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.past_lists import update_past_list
from govern.meetings.actions.revisions import note_revision
from govern.meetings.actions.titles import correct_item_title
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.decided import IS_DRAFT, list_decided
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.next_agenda import approval_title
from govern.meetings.queries.votes import list_meeting_votes
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.minutes import check_unapproved
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here


def correct_day(actor: Actor, meeting: Meeting, day: date) -> None:
    """Move the meeting to ``day`` with the same times on the clock. Its tasks keep the due dates that were agreed."""
    db.session.refresh(meeting, with_for_update=True)
    shift = day - day_of_meeting(meeting)
    if not shift:
        return
    check_unapproved(meeting.state, meeting.minutes_state)
    _check_nothing_is_dated(meeting)
    if day > today_here() or _shifted(meeting.ended_at or meeting.ends_at, shift) > clock.now():
        raise InputError(_("This time is in the future. Wait until it has passed before you enter it."))

    before = {"starts_at": meeting.starts_at, "ends_at": meeting.ends_at}
    old_title = approval_title(meeting)
    meeting.starts_at = _shifted(meeting.starts_at, shift)
    meeting.ends_at = _shifted(meeting.ends_at, shift)
    if meeting.opened_at is not None:
        meeting.opened_at = _shifted(meeting.opened_at, shift)
    if meeting.second_call_at is not None:
        meeting.second_call_at = _shifted(meeting.second_call_at, shift)
    if meeting.ended_at is not None:
        meeting.ended_at = _shifted(meeting.ended_at, shift)
    if meeting.minutes_state is MinutesState.CIRCULATED:
        meeting.times_corrected_on = today_here()
        note_revision(actor, meeting)
    meeting.changes += 1
    _rename_approvals(actor, meeting, old_title)
    if meeting.circulated_at is None:
        update_past_list(meeting)
    db.session.flush()
    after = {"starts_at": meeting.starts_at, "ends_at": meeting.ends_at}
    record(actor, "meeting.changed", "meeting", meeting.id, before=before, after=after)


def _shifted(instant: datetime, shift: timedelta) -> datetime:
    """Return the same time on the clock on another day, even if summer time has begun or ended between the two."""
    zone = get_cluster().zone
    local = instant.astimezone(clock.zone_of(zone))
    return clock.at_local(local.date() + shift, local.time(), zone)


def _check_nothing_is_dated(meeting: Meeting) -> None:
    """Refuse if the day has gone into something that is fixed."""
    for decided in list_decided(meeting.id, ~IS_DRAFT):
        if decided.decision is not None and decided.annulled_at is None:
            raise RuleBrokenError(
                _(
                    "Decision %(number)s is in the register with this meeting's date. Undo the decision, correct "
                    "the date, then enter the decision again.",
                    number=decided.decision.number,
                )
            )
    if any(row.Vote.room is not None for row in list_meeting_votes(meeting.id)):
        raise RuleBrokenError(_("You cannot change the date because a vote was held in Govern at this meeting."))
    if db.session.scalar(select(Meeting.id).where(Meeting.approved_in_id == meeting.id).limit(1)):
        raise RuleBrokenError(_("You cannot change the date because other minutes were approved at this meeting."))


def _rename_approvals(actor: Actor, meeting: Meeting, old_title: str) -> None:
    """Put the right day into the item under which a later meeting is to approve these minutes."""
    is_unapproved = Meeting.minutes_state != MinutesState.APPROVED
    statement = select(AgendaItem).join(Meeting).where(Meeting.body_id == meeting.body_id, is_unapproved)
    for item in db.session.scalars(statement).all():
        if item.shown_title == old_title:
            correct_item_title(actor, item, approval_title(meeting))
