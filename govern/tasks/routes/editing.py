"""Editing a task, stopping its series, and reminding the owners of a shared one or adding to them."""

from dataclasses import replace

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.people.accounts.queries.people import get_user
from govern.services.cluster.queries import today_here
from govern.tasks import rules
from govern.tasks.actions.editing import TaskEdit, edit_task, editable_fields_of
from govern.tasks.actions.series import change_repetition, may_repeat, stop_series
from govern.tasks.actions.shared import give_to_unasked, remind_the_rest
from govern.tasks.forms import EditGoalForm, EditTaskForm, allow_no_date, key_of
from govern.tasks.mails.readers import count_unreached
from govern.tasks.models import Task
from govern.tasks.queries.goals import find_goal, needs_date
from govern.tasks.queries.leavers import names_leaver
from govern.tasks.queries.owners import list_people_of
from govern.tasks.queries.shared import find_running_series
from govern.tasks.queries.tasks import get_task
from govern.tasks.routes.blueprint import bp
from govern.tasks.routes.rows import answer_in_row, is_from_row
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, flash_message, prefilled, run_and_flash, submitted, text_value
from govern.web.pages import page


@bp.route("/<int:task_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_task, task=get_task)
def edit(task: Task) -> Response:
    form = _edit_form(task)

    def act() -> None:
        onward = "reach" in form and form.reach.data == "onward"
        aim = form.aim if isinstance(form, EditGoalForm) else None
        edit_task(actor(), task, _read_wording(form, task), onward=onward, aim=aim)
        if "months" in form:
            change_repetition(actor(), task, int(form.months.data))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".show", task_id=task.id), code=303)
    return page("tasks/edit.html", form=form, task=task)


def _edit_form(task: Task) -> EditTaskForm:
    """Return the form with the fields that apply: the words of a part are those of its shared task."""
    series = find_running_series(task)
    stored = {"obj": task, "person": str(task.person_id or ""), "months": str(series.months if series else 0)}
    if series is not None and request.method == "GET" and names_leaver(task, today_here()):
        # Somebody who has left will not do the later ones either.
        stored["reach"] = "onward"
    goal = find_goal(task.id)
    form: EditTaskForm
    # The form of earlier releases has no measure, and leaves the aim as it is.
    if goal is not None and (request.method != "POST" or "measure" in request.form):
        aim = rules.aim_of(goal)
        stored |= aim._asdict() | {"judge": key_of(aim.judge)}
        form = prefilled(EditGoalForm, **stored)
        form.offer(aim)
    else:
        form = prefilled(EditTaskForm, **stored)
    # A day that has passed needs no question if it is the one that the task has.
    form.due_on.meant |= task.due_on is not None and form.due_on.data == task.due_on
    if not needs_date(task):
        allow_no_date(form.due_on)
    if task.parent_id is not None:
        del form.title, form.detail
    if series is None:
        del form.reach
    # The form of earlier releases has no such field, and leaves the repetition as it is.
    if not may_repeat(task) or (form.is_submitted() and not form.months.raw_data):
        del form.months
    if task.circle or rules.is_personal(task):
        del form.person
    else:
        form.person.choices = _people_to_name(task)
    saved = type(form)(formdata=None, **stored)
    return form.guard(field for field in saved if field.name in form and field.name != "reach")


def _people_to_name(task: Task) -> dict[str, str]:
    """Return the people of a task's owner by key, and the one it names even if that one has gone."""
    people = {str(person.id): person.name for person in list_people_of(rules.owner_of(task), today_here())}
    if task.person_id is not None and str(task.person_id) not in people:
        people[str(task.person_id)] = _("%(name)s (has left)", name=get_user(task.person_id).name)
    return {"": task.outsider or _("Nobody in particular")} | people


def _read_wording(form: EditTaskForm, task: Task) -> TaskEdit:
    edited = replace(editable_fields_of(task), due_on=form.due_on.data)
    if "title" in form:
        edited = replace(edited, title=text_value(form.title), detail=text_value(form.detail))
    if "person" in form:
        edited = replace(edited, person_id=int(form.person.data) if form.person.data else None)
    return edited


@bp.post("/<int:task_id>/stop")
@allow(rules.may_manage_task, task=get_task)
def stop(task: Task) -> Response:
    run_and_flash(lambda: stop_series(actor(), task), _("The task will no longer repeat."))
    return redirect(url_for(".show", task_id=task.id), code=303)


@bp.post("/<int:task_id>/parts")
@allow(rules.may_manage_task, task=get_task)
def add_parts(task: Task) -> Response:
    """Give a shared task to those of its circle who have no part."""

    def give() -> None:
        parts = give_to_unasked(actor(), task)
        flash_message(_("Task assigned"))
        if unreached := count_unreached(parts):
            flash_message(nobody_acts(unreached), kind="warn")

    form = PlainForm()
    if not accepted(form, give):
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for(".show", task_id=task.id), code=303)


@bp.post("/<int:task_id>/remind")
@allow(rules.may_manage_task, task=get_task)
def remind(task: Task) -> Response:
    """Remind the owners of a shared task who have not finished, from its page or from its row."""
    if is_from_row():
        return answer_in_row(task, lambda: _remind(task))
    form = PlainForm()
    if not accepted(form, lambda: flash_message(_remind(task))):
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for(".show", task_id=task.id), code=303)


def _remind(task: Task) -> str:
    """Remind the rest, and say how many of them an email reaches."""
    parts = remind_the_rest(actor(), task)
    unreached = count_unreached(parts)
    reached = len(parts) - unreached
    message = str(
        ngettext("%(num)s owner will get a reminder by email.", "%(num)s owners will get a reminder by email.", reached)
    )
    if unreached:
        return f"{message} {nobody_acts(unreached)}"
    return message


def nobody_acts(owners: int) -> str:
    return str(
        ngettext(
            "Nobody acts for %(num)s owner. Invite somebody.",
            "Nobody acts for %(num)s owners. Invite somebody.",
            owners,
        )
    )
