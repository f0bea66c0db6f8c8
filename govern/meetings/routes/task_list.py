"""The button that ticks off a task in the list of a meeting."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.task_reports import tick_off
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.open_tasks import ListedTask, list_tasks_for
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_read_meeting
from govern.tasks.models import Task
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import may_report_on_task
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment


def may_tick_off(actor: Actor, meeting: Meeting, task: Task) -> bool:
    """Whoever answers for a task or manages it may tick it off in the list of a meeting."""
    return may_read_meeting(actor, meeting) and may_report_on_task(actor, task)


@bp.post("/<int:meeting_id>/tasks/<int:task_id>/done")
@allow(may_tick_off, meeting=get_meeting, task=get_task)
def tick_off_task(meeting: Meeting, task: Task) -> Response:
    _get_listed(meeting, task)
    tick_off(actor(), meeting, task)
    message = _("Task done: %(title)s", title=task.title)
    if wants_fragment():
        return page(
            "meetings/listed_task.html",
            fragment="row",
            meeting=meeting,
            listed=_get_listed(meeting, task),
            said=message,
        )
    flash_message(message)
    return redirect(url_for(".show", meeting_id=meeting.id, _anchor="earlier-tasks"), code=303)


def _get_listed(meeting: Meeting, task: Task) -> ListedTask:
    for listed in list_tasks_for(actor(), meeting):
        if listed.id == task.id:
            return listed
    raise RuleBrokenError(_("The task has changed, so this action is no longer possible. Reload the page."))
