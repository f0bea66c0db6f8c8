"""A meeting that is the second call of one on an earlier day."""

from dataclasses import replace

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.roll_calls import check_second_call_unfixed
from govern.meetings.models import Meeting
from govern.meetings.queries.bylaws import days_to_reconvene
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.presence import get_electorate
from govern.meetings.queries.roll_calls import find_opening
from govern.meetings.rules.roll_calls import read_electorate, write_electorate
from govern.services.audit.actions import record
from govern.services.cluster.queries import day_here
from govern.voting.bylaws.rules.terms import days


def set_reconvened(actor: Actor, meeting: Meeting, *, reconvened: bool) -> None:
    """Say whether the locked meeting is a second call, and so needs the quorum that its rules have for that."""
    if reconvened == meeting.reconvened:
        return
    check_second_call_unfixed(meeting, meeting.starts_at)
    meeting.reconvened = reconvened
    check_reconvened(meeting)
    if opening := find_opening(meeting.id):
        rule = get_electorate(meeting, at_start=True).rule
        opening.electorate = write_electorate(replace(read_electorate(opening.electorate), rule=rule))
    record(actor, "meeting.second_call", "meeting", meeting.id, after={"reconvened": reconvened})


def check_reconvened(meeting: Meeting) -> None:
    """Refuse a second call that the rules do not have, or that follows the body's last meeting too soon."""
    if not meeting.reconvened:
        return
    least = days_to_reconvene(meeting)
    if least is None:
        raise RuleBrokenError(_("Your statutes have no second call on another day."))
    earlier = select(func.max(Meeting.starts_at)).where(
        Meeting.body_id == meeting.body_id,
        Meeting.starts_at < meeting.starts_at,
        Meeting.called_at.is_not(None),
        Meeting.cancelled_at.is_(None),
    )
    last_start = db.session.scalar(earlier)
    if last_start is not None and (day_of_meeting(meeting) - day_here(last_start)).days < least:
        raise RuleBrokenError(
            _(
                "A second call must be at least %(days)s after the meeting of %(day)s.",
                days=days(least),
                day=day_here(last_start),
            )
        )
