"""What was agreed under an item, put right."""

from typing import Any

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.meetings.actions.agreed import change_agreed, take_out
from govern.meetings.models import ActionItem
from govern.meetings.queries.sheets import AgreedCase, get_agreed
from govern.meetings.routes import bp
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.minutes import check_tasks
from govern.services.cluster.queries import today_here
from govern.tasks.forms import TaskForm, key_of
from govern.tasks.queries import get_task, list_other_owners, list_owners, name_of
from govern.tasks.rules import owner_of
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted
from govern.web.pages import page


@bp.route("/agreed/<int:agreed_id>/edit", methods=["GET", "POST"])
@allow(may_manage, agreed=get_agreed)
def edit_agreed(agreed: AgreedCase) -> Response | Redirect:
    """Correct title, owner and day as they were minuted, and the task with them."""
    form = _form(agreed.line)

    def act() -> None:
        given: dict[str, Any] = {"title": form.title.data, "owner": form.chosen, "due_on": form.due_on.data}
        change_agreed(actor(), agreed.line, **given)

    if submitted(form, act, _("The minutes and the task are changed.")):
        return _back(agreed)
    check_tasks(agreed.sheet.state, agreed.sheet.minutes_state)
    return page("meetings/edit_agreed.html", form=form, agreed=agreed, meeting=agreed.sheet)


@bp.post("/agreed/<int:agreed_id>/remove")
@allow(may_manage, agreed=get_agreed)
def remove_agreed(agreed: AgreedCase) -> Redirect:
    """It was entered by mistake."""
    take_out(actor(), agreed.line)
    flash_message(_("The task is removed from the minutes and cancelled."))
    return _back(agreed)


def _form(line: ActionItem) -> TaskForm:
    """What stands. Whoever has the task stays among the owners, also when it can be given no other one today."""
    has = owner_of(get_task(line.task_id))
    owners = {"0": ""} | {str(key): name for key, name in (*list_owners(today_here()), *list_other_owners())}
    owners |= {key_of(has): name_of(has)}
    owner = next((key for key, name in owners.items() if name == line.owner), key_of(has))
    del owners["0"]
    form = editing(TaskForm, title=line.title, due_on=line.due_on, owner=owner)
    form.offer(list(owners.items()))
    return form


def _back(agreed: AgreedCase) -> Redirect:
    anchor = f"item-{agreed.item.id}"
    return redirect(url_for(".edit_minutes", meeting_id=agreed.sheet.id, _anchor=anchor), code=303)
