"""Correcting a task that was agreed under an item."""

from typing import Any

from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions.agreed import change_agreed, names_owner, take_out
from govern.meetings.models import ActionItem
from govern.meetings.queries.minutes import get_agreed
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.writing import back_to_item
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.minutes import check_tasks
from govern.services.cluster.queries import today_here
from govern.tasks.forms import OwnersStayForm, TaskForm, allow_no_date, key_of
from govern.tasks.queries.goals import needs_date
from govern.tasks.queries.owners import list_other_owners, list_owners, name_of
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import owner_of
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted
from govern.web.pages import page

AS_MINUTED = "minuted"
"""The choice that keeps an owner who is not in the list, such as somebody outside Govern."""


@bp.route("/agreed/<int:agreed_id>/edit", methods=["GET", "POST"])
@allow(may_manage_meetings, agreed=get_agreed)
def edit_agreed(agreed: ActionItem) -> Response:
    """Correct title, owner and day of a task as the minutes give them, and the task itself with them."""
    form = _agreed_form(agreed)
    task = get_task(agreed.task_id)
    if agreed.due_on is None or not needs_date(task):
        allow_no_date(form.due_on)

    def act() -> None:
        owner = form.chosen if "owner" in form and form.owner.data != AS_MINUTED else None
        given: dict[str, Any] = {"title": form.title.data, "owner": owner, "due_on": form.due_on.data}
        change_agreed(actor(), agreed, **given)

    if submitted(form, act, _("The minutes and the task have been changed.")):
        return back_to_item(agreed.item)
    # Once the minutes are approved, refuse instead of showing the form.
    check_tasks(agreed.item.meeting.state, agreed.item.meeting.minutes_state)
    return page("meetings/edit_agreed.html", form=form, agreed=agreed, task=task, meeting=agreed.item.meeting)


@bp.post("/agreed/<int:agreed_id>/remove")
@allow(may_manage_meetings, agreed=get_agreed)
def remove_agreed(agreed: ActionItem) -> Response:
    """Strike a task that was never agreed from the minutes, and cancel it."""
    take_out(actor(), agreed)
    flash_message(_("The task has been removed from the minutes and cancelled."))
    return back_to_item(agreed.item)


def _agreed_form(line: ActionItem) -> TaskForm:
    """Return the form for correcting an agreed task, filled in as the minutes have it.

    The task's present owner is always among the choices, even if it could not be given a new task today.
    """
    task = get_task(line.task_id)
    if task.circle or task.series_id is not None:
        return editing(OwnersStayForm, title=line.title, due_on=line.due_on)
    present_owner = owner_of(task)
    # The minutes hold only the owner's name, so its key is looked up by name. "0" with the empty name is the
    # secretariat; it is here only for that, because the form offers it by itself.
    owners = {"0": ""} | {str(key): name for key, name in (*list_owners(today_here()), *list_other_owners())}
    owners |= {key_of(present_owner): name_of(present_owner)}
    owner = next((key for key, name in owners.items() if names_owner(line, name)), AS_MINUTED)
    if owner == AS_MINUTED:
        owners[AS_MINUTED] = line.owner
    del owners["0"]
    form = editing(TaskForm, title=line.title, due_on=line.due_on, owner=owner)
    form.offer(list(owners.items()))
    return form
