"""Whom the notice of a meeting has reached, and what the minutes say of it."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.rules.lifecycle import MeetingState
from govern.services.cluster.queries import day_here, get_cluster
from govern.services.notifications.queries import list_tellings
from govern.services.notifications.rules.notices import Reach, Telling, judge_reach

MEETING_TOPIC = "meeting:"


def meeting_topic(meeting_id: int) -> str:
    """Name the notice of the meeting's day. A move to another day begins it again."""
    return f"{MEETING_TOPIC}{meeting_id}"


def change_topic(meeting_id: int) -> str:
    """Name the news of the last change of time or place within that day."""
    return f"meeting-change:{meeting_id}"


def minutes_topic(meeting_id: int) -> str:
    """Name the news that the minutes can be corrected. Corrections begin it again, as they do its days."""
    return f"minutes:{meeting_id}"


def premise_of_meeting(meeting_id: int) -> str:
    """Describe what must still be so when an invitation leaves. Waiting mails store this string."""
    meeting = db.session.get(Meeting, meeting_id)
    if meeting is None or meeting.state is not MeetingState.CALLED:
        return f"meeting:{meeting_id}:over"
    return f"meeting:{meeting_id}:called, {meeting.moves} moves"


def reach_of_meeting(meeting: Meeting) -> Reach:
    if not meeting.called or meeting.recorded or meeting.cancelled_at:
        return Reach()
    topic = meeting_topic(meeting.id)
    return judge_notice(meeting, list_tellings([topic])[topic])


def judge_notice(meeting: Meeting, tellings: Sequence[Telling]) -> Reach:
    """Late is a mail that left after the last day for notice or, at short notice, after the day of the call."""
    if not tellings:
        return Reach()
    last_day = day_of_meeting(meeting) - timedelta(days=meeting.notice_days or 0)
    called_at = min(telling.owed_since for telling in tellings)
    last_day = max(last_day, day_here(called_at))
    too_late = min(clock.end_of_day(last_day, get_cluster().zone), meeting.starts_at)
    now = clock.now()
    return judge_reach(tellings, lambda told_at: told_at >= too_late, now=now, is_final=now >= meeting.starts_at)


def was_posted_in_time(meeting: Meeting) -> bool:
    if meeting.posted_on is None:
        return False
    return (day_of_meeting(meeting) - meeting.posted_on).days >= (meeting.notice_days or 0)


def facts_of_notice(meeting: Meeting) -> dict[str, Any]:
    """Return what the minutes say, and seal, of how notice went out. A key is missing where there is no record."""
    facts: dict[str, Any] = {}
    if not meeting.called:
        return facts
    if meeting.posted_on is not None:
        facts["posted"] = {
            "on": meeting.posted_on.isoformat(),
            "how": meeting.posted_how,
            "with_votes": meeting.posted_with_votes,
        }
    if meeting.recorded:
        return facts
    tellings = list_tellings([meeting_topic(meeting.id), change_topic(meeting.id)])
    if of_day := tellings[meeting_topic(meeting.id)]:
        reach = judge_notice(meeting, of_day)
        # The days of notice are those of the ones who were told in time. The others are counted beside them.
        moments = [telling.told_at for telling in reach.in_time or reach.late if telling.told_at]
        days = sorted({day_here(min(moments)), day_here(max(moments))}) if moments else []
        facts["emailed"] = {"days": [day.isoformat() for day in days], **reach.counts}
    if untold := sum(telling.told_at is None for telling in tellings[change_topic(meeting.id)]):
        facts["untold_of_change"] = untold
    return facts
