"""Attendance, minutes and the tasks that come out of them, until the minutes are approved."""

from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.actions import mails
from govern.meetings.models import ActionItem, AgendaItem, Meeting
from govern.meetings.queries.participants import list_participants
from govern.meetings.queries.reading import SOURCE
from govern.meetings.queries.sheets import get_item_line, get_meeting, list_attendance, list_item_lines, list_items
from govern.meetings.rules.course import MinutesState, state_of
from govern.meetings.rules.minutes import check_circulating, check_tasks, last_day_for_corrections
from govern.people.bodies.queries import get_body_by_id
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks.actions import life
from govern.tasks.models import Task
from govern.tasks.queries import name_of
from govern.tasks.rules import owner_of


def assign_task(
    actor: Actor, item: AgendaItem, *, title: str, due_on: date, detail: str = "", **owner: int | None
) -> Task:
    """A task agreed under an item, due at the end of ``due_on``.

    ``owner``: ``member_id``, ``body_id`` or ``department_id``; without any the secretariat owns it.

    The minutes keep it as agreed, whatever becomes of the task later.
    """
    meeting = _lock(get_meeting(item.meeting_id))
    check_tasks(state_of(meeting, clock.now()), meeting.minutes_state)
    task = life.assign_task(
        actor,
        title=title,
        due_on=due_on,
        detail=detail,
        source_kind=SOURCE,
        source_id=item.id,
        source_label=f"{meeting.title}, {item.position}. {_named(actor, item)}",
        **owner,
    )
    name = name_of(owner_of(task))
    db.session.add(ActionItem(item_id=item.id, task_id=task.id, title=task.title, owner=name, due_on=due_on))
    db.session.flush()
    return task


def _named(actor: Actor, item: AgendaItem) -> str:
    """As the owner of a task may know the item, who need not belong to the body."""
    return in_cluster_language(_("Closed item")) if get_item_line(actor, item).confidential else item.title


def circulate(actor: Actor, meeting: Meeting) -> None:
    """Send the minutes to the people of the body; corrections are taken for the next ten days."""
    _lock(meeting)
    items, attendance = list_items(meeting.id), list_attendance(meeting.id)
    presences = [line.presence for line in attendance]
    check_circulating(meeting, clock.now(), items, presences)
    today = today_here()
    meeting.minutes_state, meeting.circulated_at = MinutesState.CIRCULATED, clock.now()
    meeting.corrections_until = last_day_for_corrections(today)
    db.session.flush()
    body = get_body_by_id(meeting.body_id)
    lines = list_item_lines(actor, meeting.id, with_tasks=True)
    mails.circulated(meeting, body.name, list_participants(actor, body, today), lines)
    after = {"corrections_until": meeting.corrections_until, "minutes": {str(i.position): i.minute for i in items}}
    record(actor, "minutes.circulated", "meeting", meeting.id, after=after)


def _lock(meeting: Meeting) -> Meeting:
    db.session.refresh(meeting, with_for_update=True)
    return meeting
