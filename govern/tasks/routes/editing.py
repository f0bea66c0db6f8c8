"""Editing a task, stopping its series, and reminding the owners of a shared one or adding to them."""

from dataclasses import replace

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.browsers import local_path
from govern.services.cluster.queries import today_here
from govern.tasks import rules, signals
from govern.tasks.actions.editing import TaskEdit, edit_task, editable_fields_of
from govern.tasks.actions.series import change_repetition, may_repeat, stop_series
from govern.tasks.actions.shared import give_to_unasked, remind_the_rest
from govern.tasks.forms import (
    EditGoalForm,
    EditTaskForm,
    allow_no_date,
    key_of,
    key_of_share,
    list_choices,
    offer_to,
    offer_within,
    share_named,
)
from govern.tasks.mails.readers import count_unreached
from govern.tasks.models import Task
from govern.tasks.queries.access import check_not_barred
from govern.tasks.queries.goals import find_goal, needs_date
from govern.tasks.queries.leavers import names_leaver
from govern.tasks.queries.owners import name_of
from govern.tasks.queries.shared import find_running_series
from govern.tasks.queries.tasks import get_task
from govern.tasks.routes.blueprint import bp
from govern.tasks.routes.rows import answer_in_row, is_from_row
from govern.tasks.signals import MinutedLine
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import PlainForm, accepted, flash_message, prefilled, run_and_flash, submitted, text_value
from govern.web.pages import page

AS_IT_IS = "outsider"
"""The choice that leaves a task with somebody who is not in Govern."""
UNGUARDED = frozenset({"reach", "minutes"})
"""Fields that hold nothing of the task, which somebody else could have changed."""


@bp.route("/<int:task_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_task, task=get_task)
def edit(task: Task) -> Response:
    """Change the words, the due day and the owner of a task. With ``minutes`` in its address, it corrects those."""
    check_not_barred(actor(), task)
    minuted = signals.minuted_line.get()(task) if actor().is_staff else None
    form = _edit_form(task, minuted)

    def act() -> None:
        onward = "reach" in form and form.reach.data == "onward"
        aim = form.aim if isinstance(form, EditGoalForm) else None
        edit_task(actor(), task, _read_edit(form, task), onward=onward, aim=aim)
        if "months" in form:
            change_repetition(actor(), task, int(form.months.data))
        if minuted and form.minutes.data:
            signals.minuted_wrongly.send(actor(), task)

    back = local_path(request.args.get("next")) or url_for(".show", task_id=task.id)
    if minuted and "minutes" in request.args:
        back = minuted.page_href
    if submitted(form, act, _("Saved.")):
        return redirect(back, code=303)
    return page("tasks/edit.html", form=form, task=task, minuted=minuted, back=back, is_fixed=_is_fixed_goal(task))


def _is_fixed_goal(task: Task) -> bool:
    return find_goal(task.id) is not None and rules.is_goal_fixed(task.state, task.due_on, today_here())


def _edit_form(task: Task, minuted: MinutedLine | None) -> EditTaskForm:
    """Return the form with the fields that apply: the words of a part are those of its shared task."""
    series = find_running_series(task)
    stored = {"obj": task, "owner": _key_of_holder(task), "months": str(series.months if series else 0)}
    # Minutes that have gone out say what was agreed then, which handing a task on does not change.
    stored["minutes"] = minuted is not None and (minuted.is_draft or "minutes" in request.args)
    if series is not None and request.method == "GET" and names_leaver(task, today_here()):
        # Somebody who has left will not do the later ones either.
        stored["reach"] = "onward"
    goal = find_goal(task.id)
    form: EditTaskForm
    # A page that was opened before the goal was fixed still sends its words. A change to them is refused, not dropped.
    only_hands_on = _is_fixed_goal(task) and "title" not in request.form
    if goal is not None and not only_hands_on:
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
    if task.parent_id is not None or only_hands_on:
        del form.title, form.detail
    if series is None:
        del form.reach
    if not may_repeat(task):
        del form.months
    _offer_owners(form, task)
    saved = type(form)(formdata=None, **stored)
    return form.guard(field for field in saved if field.name in form and field.name not in UNGUARDED)


def _key_of_holder(task: Task) -> str:
    return AS_IT_IS if task.outsider else key_of_share(rules.share_of(task))


def _offer_owners(form: EditTaskForm, task: Task) -> None:
    """Offer those who could be given the task now, and whoever has it even if they could not."""
    if not rules.may_change_hands(task, rules.share_of(task)):
        del form.owner
        return
    offer = offer_to(actor())._replace(circles=())
    if task.parent_id is not None:
        offer = offer_within(rules.owner_of(task))
    choices = list_choices(offer)
    present = _key_of_holder(task)
    if all(choice.value != present for choice in choices):
        name = get_user(task.person_id).name if task.person_id else name_of(rules.owner_of(task))
        choices.insert(0, SelectChoice(present, task.outsider or _("%(name)s (has left)", name=name)))
    form.owner.choices = choices


def _read_edit(form: EditTaskForm, task: Task) -> TaskEdit:
    edited = replace(editable_fields_of(task), due_on=form.due_on.data)
    if "title" in form:
        edited = replace(edited, title=text_value(form.title), detail=text_value(form.detail))
    if "owner" in form and form.owner.data != AS_IT_IS:
        return replace(edited, share=share_named(form.owner.data), keeps_outsider=False)
    return edited


@bp.post("/<int:task_id>/stop")
@allow(rules.may_manage_task, task=get_task)
def stop(task: Task) -> Response:
    run_and_flash(lambda: stop_series(actor(), task), _("Task no longer repeats"))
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
            "%(num)s task owner has no representative. Invite somebody to represent them.",
            "%(num)s task owners have no representative. Invite somebody to represent each of them.",
            owners,
        )
    )
