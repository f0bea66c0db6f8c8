"""Ticking off a task in the list that a meeting goes through."""

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import day_of_meeting
from govern.tasks.actions.tasks import complete_task
from govern.tasks.models import Task
from govern.tasks.queries.access import check_not_barred


def tick_off(actor: Actor, meeting: Meeting, task: Task) -> None:
    """Report a task as done. Once the meeting has begun, it counts as reported there."""
    check_not_barred(actor, task)
    if clock.now() < meeting.starts_at:
        complete_task(actor, task)
        return
    note = _("Reported at the meeting on %(day)s.", day=day_of_meeting(meeting))
    complete_task(actor, task, note=note, meeting_at=meeting.starts_at)
