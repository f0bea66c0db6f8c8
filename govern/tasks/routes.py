"""URLs of tasks."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any, TypeVar

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.tasks import actions, queries, rules, signals
from govern.tasks.actions import assign_task, judge_goal, set_goal
from govern.tasks.forms import (
    CancelForm,
    GoalForm,
    LongerForm,
    NoteForm,
    OwnerForm,
    ReassignForm,
    TaskForm,
    key_of,
    owner_named,
    task_filter,
)
from govern.tasks.mails.readers import reaches_nobody
from govern.tasks.models import Goal, Task
from govern.tasks.rules import TaskAction, TaskState
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE, cut
from govern.web.sheets import Cell

bp = Blueprint("tasks", __name__, url_prefix="/tasks")

F = TypeVar("F", bound=OwnerForm)
STATES = {
    TaskState.OPEN: _l("Open"),
    TaskState.ACCEPTED: _l("Accepted"),
    TaskState.DONE: _l("Done"),
    TaskState.DECLINED: _l("Declined"),
    TaskState.CANCELLED: _l("Cancelled"),
}
SOURCE_PAGES = {"review": "reviews.show", "agenda_item": "meetings.item", "vote": "votes.show"}
"""Endpoint of a source's page by its kind (``agenda_item`` takes ``agenda_item_id``)."""


@bp.get("/")
@allow(rules.may_read)
def index() -> Response:
    """Tasks by due day: mine or all, narrowed by state and words."""
    wanted = task_filter(request.args, actor())
    today = today_here()
    rows = queries.list_tasks(actor(), wanted, today=today, size=PAGE_SIZE)
    found = cut(rows, key=lambda row: f"{row.Task.due_on}.{row.Task.id}")
    return page(
        "tasks/index.html",
        fragment="list",
        rows=found.rows,
        wanted=wanted,
        today=today,
        counts=queries.count_tasks(actor()),
        cursor=found.older,
        is_overdue=rules.is_overdue,
        may_assign=rules.may_assign(actor()),
    )


@bp.get("/export")
@allow(rules.may_read)
def export() -> Response:
    today, wanted = today_here(), replace(task_filter(request.args, actor()), after=None)
    head = [_("Task"), _("From"), _("Owner"), _("Due"), _("State")]
    rows: list[list[Cell]] = [
        [task.title, task.source_label, owner or _("Secretariat"), task.due_on, _state(task, today)]
        for task, owner in queries.list_tasks(actor(), wanted, today=today)
    ]
    return send_table(f"tasks-{today}", head, rows)


def _state(task: Task, today: date) -> str:
    return _("Overdue") if rules.is_overdue(task.state, task.due_on, today) else str(STATES[task.state])


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_assign)
def new() -> Response:
    """Assign a task that comes from no meeting; an address may name its ``title``."""
    form = _with_owners(prefilled(TaskForm, title=request.args.get("title")))
    if form.validate_on_submit() and (task := attempt(form, lambda: assign_task(actor(), **form.draft))):
        if reaches_nobody(task):
            flash_message(_("The task is assigned, but nobody acts for its owner. Invite somebody."), kind="warn")
        else:
            flash_message(_("Task assigned"))
        return redirect(url_for(".show", task_id=task.id), code=303)
    return page("tasks/new.html", form=form)


@bp.get("/goals")
@allow(rules.may_read)
def goals() -> Response:
    today, rows = today_here(), queries.list_goals(actor())
    return page(
        "tasks/goals.html",
        rows=[(row, rules.goal_state(row.Task.state, row.Task.due_on, row.Goal, today)) for row in rows],
        may_assign=rules.may_assign(actor()),
    )


@bp.route("/goals/new", methods=["GET", "POST"])
@allow(rules.may_assign)
def new_goal() -> Response:
    form = _with_owners(GoalForm())

    def act() -> Task:
        judge = owner_named(form.judge.data)
        return set_goal(actor(), measure=text_value(form.measure), owner=form.chosen, judge=judge, **form.draft)

    if form.validate_on_submit() and (task := attempt(form, act)):
        flash_message(_("The goal is set. Its owner is asked to accept it."))
        return redirect(url_for(".show", task_id=task.id), code=303)
    return page("tasks/new_goal.html", form=form)


@bp.post("/goals/<int:goal_id>/finding")
@allow(rules.may_judge, goal=queries.get_goal)
def judge(goal: Goal) -> Response:
    task, met = queries.get_task(goal.task_id), "met" in request.form
    said = _("Goal reached") if met else _("The goal was missed. It will be on the agenda of the next assembly.")
    return _do(task, "finding", lambda note: judge_goal(actor(), task, met=met, finding=note), said)


@bp.post("/goals/<int:goal_id>/closure")
@allow(rules.may_assign, goal=queries.get_goal)
def close_goal(goal: Goal) -> Response:
    task, said = queries.get_task(goal.task_id), _("Goal closed")
    return _do(task, "closure", lambda note: actions.close_goal(actor(), task, reason=note), said)


@bp.get("/<int:task_id>")
@allow(rules.may_read, task=queries.get_task_with_owner)
def show(task: Row[*tuple[Any, ...]]) -> Response:
    readable, opens = queries.reach(actor(), task.Task)
    if not readable:
        raise NotAllowedError(_("You cannot open this task: it comes from something you cannot read."))
    return _show(task, opens=opens)


@bp.post("/<int:task_id>/accept")
@allow(rules.may_answer, task=queries.get_task)
def accept(task: Task) -> Response:
    return _do(task, TaskAction.ACCEPT, lambda _note: actions.accept(actor(), task), _("Task accepted"))


@bp.post("/<int:task_id>/decline")
@allow(rules.may_answer, task=queries.get_task)
def decline(task: Task) -> Response:
    said = _("You declined the task. The secretariat will reassign or cancel it.")
    return _do(task, TaskAction.DECLINE, lambda note: actions.decline(actor(), task, reason=note), said)


@bp.post("/<int:task_id>/complete")
@allow(rules.may_report, task=queries.get_task)
def complete(task: Task) -> Response:
    return _do(task, TaskAction.COMPLETE, lambda note: actions.complete(actor(), task, note=note), _("Task done"))


@bp.post("/<int:task_id>/reopen")
@allow(rules.may_report, task=queries.get_task)
def reopen(task: Task) -> Response:
    said = _("Task opened again")
    return _do(task, TaskAction.REOPEN, lambda note: actions.reopen(actor(), task, reason=note), said)


@bp.post("/<int:task_id>/cancel")
@allow(rules.may_assign, task=queries.get_task)
def cancel(task: Task) -> Response:
    form, said = CancelForm(prefix=TaskAction.CANCEL), _("Task cancelled")
    end = partial(actions.cancel, actor(), task, by_mistake=bool(form.mistake.data))
    return _do(task, TaskAction.CANCEL, lambda note: end(reason=note), said, form)


@bp.post("/<int:task_id>/reassign")
@allow(rules.may_assign, task=queries.get_task)
def reassign(task: Task) -> Response:
    form, said = _reassign_form(task), _("The task has a new owner.")
    give = partial(actions.reassign, actor(), task, due_on=date_value(form.due_on))
    return _do(task, TaskAction.REASSIGN, lambda note: give(**form.chosen._asdict(), note=note), said, form)


@bp.post("/<int:task_id>/longer")
@allow(rules.may_answer, task=queries.get_task)
def ask_longer(task: Task) -> Response:
    form = LongerForm(prefix="longer")
    said = _("Your request is with the secretariat. You get the answer by e-mail.")
    ask = partial(actions.ask_longer, actor(), task, until=date_value(form.until))
    return _do(task, "longer", lambda note: ask(reason=note), said, form)


@bp.post("/<int:task_id>/longer/answer")
@allow(rules.may_assign, task=queries.get_task)
def answer_longer(task: Task) -> Response:
    """Agree to the later day by one press, or keep the day and say why."""
    answer = partial(actions.answer_longer, actor(), task, granted="grant" in request.form)
    return _do(task, "answer", lambda note: answer(reason=note), _("The owner gets an e-mail."))


@bp.post("/<int:task_id>/comments")
@allow(rules.may_report, task=queries.get_task)
def comment(task: Task) -> Response:
    said = _("Your comment is saved and sent by e-mail.")
    return _do(task, "comment", lambda note: actions.comment(actor(), task, note), said)


def _do(
    task: Task,
    name: str,
    act: Callable[[str], object],
    said: str,
    sent: NoteForm | LongerForm | ReassignForm | None = None,
) -> Response:
    """Run ``act`` with the note of the form that has this name on the task's page."""
    if task.body_id is not None and queries.list_kept(actor(), [task.id]):
        raise NotAllowedError(_("You cannot open this task: it comes from something you cannot read."))
    form = sent or NoteForm(prefix=name)
    if submitted(form, lambda: act(form.note.data or ""), said):
        anchor = "history" if name == "comment" else None
        return redirect(url_for(".show", task_id=task.id, _anchor=anchor), code=303)
    return _show(queries.get_task_with_owner(task.id), form, name)


def _show(
    row: Row[*tuple[Any, ...]], tried: FlaskForm | None = None, action: str | None = None, *, opens: bool | None = None
) -> Response:
    """The task's page; ``tried`` is the form that was refused, so that what was typed stays. ``opens``: its source."""
    if opens is None:
        opens = queries.reach(actor(), row.Task)[1]
    allowed, goal = rules.allowed_actions(actor(), row.Task, row.Task.state), _goal(row.Task)
    if goal and goal["found"].met is not None:
        allowed -= {TaskAction.REOPEN}
    noted = (*allowed, "answer", "comment", "finding", "closure")
    forms: dict[str, FlaskForm] = {name: NoteForm(prefix=name) for name in noted}
    forms["longer"] = LongerForm(prefix="longer")
    forms[TaskAction.CANCEL] = CancelForm(prefix=TaskAction.CANCEL.value)
    if TaskAction.REASSIGN in allowed:
        forms[TaskAction.REASSIGN] = _reassign_form(row.Task, formdata=None)
    if tried is not None and action is not None:
        forms[action] = tried
    history, papers = queries.read_task(row.Task)
    notes = rules.readable_notes(actor(), row.Task, [event.what for event in history])
    return page(
        "tasks/show.html",
        form=tried,
        task=row.Task,
        owner=row.owner,
        goal=goal,
        history=list(zip(history, notes, strict=True)),
        papers=papers,
        allowed=allowed,
        accepts_first=TaskAction.ACCEPT in allowed and not rules.is_near(row.Task.due_on, today_here()),
        may_ask=rules.may_answer(actor(), row.Task) and not actor().is_staff and row.Task.state in rules.TO_DO,
        may_comment=rules.may_report(actor(), row.Task),
        forms=forms,
        overdue=rules.is_overdue(row.Task.state, row.Task.due_on, today_here()),
        source_href=_source_href(row.Task) if opens else None,
    )


def _goal(task: Task) -> dict[str, Any] | None:
    """What the page says of a goal: its judge by name, where it stands, and what this person can do."""
    found = queries.find_goal(task.id)
    if found is None:
        return None
    state = rules.goal_state(task.state, task.due_on, found, today_here())
    return {
        "judge": queries.name_of(rules.judge_of(found)),
        "found": found,
        "state": state,
        "may_judge": rules.may_judge(actor(), found) and state is rules.GoalState.TO_JUDGE,
        "may_close": rules.may_assign(actor()) and state is rules.GoalState.MISSED,
    }


def _source_href(task: Task) -> str | None:
    """What it came from, for whoever may open that too: a task is open to its owner in any case."""
    link, endpoint = signals.source_links.find(task.source_kind), SOURCE_PAGES.get(task.source_kind)
    if task.source_id is None or not (link or endpoint):
        return None
    values: dict[str, Any] = {f"{task.source_kind}_id": task.source_id}
    return link(task.source_id) if link else url_for(str(endpoint), **values)


def _reassign_form(task: Task, **sent: Any) -> ReassignForm:
    """Return the form with the present owner and day, which it does not replace unseen."""
    stored = {"prefix": "reassign", "owner": key_of(rules.owner_of(task)), "due_on": task.due_on}
    return _with_owners(ReassignForm(**stored, **sent)).guard(ReassignForm(formdata=None, **stored))


def _with_owners(form: F) -> F:
    form.offer([*queries.list_owners(today_here()), *queries.list_other_owners()])
    return form
