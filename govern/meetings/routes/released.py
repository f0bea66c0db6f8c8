"""The addresses of meetings that only earlier releases link or post to."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.meetings.actions import decided as actions
from govern.meetings.actions.agreed import change_agreed, names_owner
from govern.meetings.models import ActionItem, AgendaItem
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.minutes import get_agreed
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.writing import back_to_item
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.minutes import check_tasks
from govern.services.cluster.queries import today_here
from govern.tasks.forms import TaskForm, allow_no_date, key_of
from govern.tasks.queries.goals import needs_date
from govern.tasks.queries.owners import list_other_owners, list_owners, name_of
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import owner_of
from govern.web.access import actor, allow
from govern.web.forms import editing, run_and_flash, submitted

AS_MINUTED = "minuted"
"""The choice that keeps an owner who is not in the list, such as somebody outside Govern."""


class OwnersStayForm(TaskForm):
    """What earlier releases sent to correct, in the minutes, a task that is shared or repeats."""

    owner = None  # type: ignore[assignment]  # as WTForms takes a field away


@bp.route("/agreed/<int:agreed_id>/edit", methods=["GET", "POST"])
@allow(may_manage_meetings, agreed=get_agreed)
def edit_agreed(agreed: ActionItem) -> Response:
    """Lead to the task's own form, or take what that of earlier releases sent."""
    check_tasks(agreed.item.meeting.state, agreed.item.meeting.minutes_state)
    if request.method != "POST":
        return redirect(url_for("tasks.edit", task_id=agreed.task_id, minutes=1), code=303)
    form = _agreed_form(agreed)
    task = get_task(agreed.task_id)
    if agreed.due_on is None or not needs_date(task):
        allow_no_date(form.due_on)

    def act() -> None:
        owner = form.chosen if "owner" in form and form.owner.data != AS_MINUTED else None
        given: dict[str, Any] = {"title": form.title.data, "owner": owner, "due_on": form.due_on.data}
        change_agreed(actor(), agreed, **given)

    if submitted(form, act, _("Saved.")):
        return back_to_item(agreed.item)
    raise InputError([str(error) for errors in form.errors.values() for error in errors])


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


@bp.post("/items/<int:agenda_item_id>/closed")
@allow(may_manage_meetings, agenda_item=get_item)
def close_item(agenda_item: AgendaItem) -> Response:
    done = _("The item and its decisions are now closed to others. Emails that have been sent cannot be taken back.")
    run_and_flash(lambda: actions.close_item(actor(), agenda_item, closed=True), done)
    return back_to_item(agenda_item)
