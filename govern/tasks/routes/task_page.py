"""The page of one task, and how its many small forms are handled."""

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError
from govern.services.cluster.queries import today_here
from govern.tasks import rules, signals
from govern.tasks.actions.messages import answer_request_for_time, ask_for_time, comment_on_task
from govern.tasks.actions.tasks import cancel_task, complete_task, decline_task, reopen_task
from govern.tasks.forms import CancelForm, LongerForm, NoteForm
from govern.tasks.models import Task, TaskEvent
from govern.tasks.queries.access import (
    check_not_barred,
    describe_readers,
    find_reach,
    may_judge_goal,
    may_read_files,
    represents_owner,
)
from govern.tasks.queries.goals import describe_aim, describe_findings, find_goal, is_goal_shown, list_measurements
from govern.tasks.queries.lists import get_row, list_part_rows
from govern.tasks.queries.shared import (
    find_own_part_id,
    find_running_series,
    list_names,
    list_unasked,
    name_untold_owners,
)
from govern.tasks.queries.tasks import get_task, read_task
from govern.tasks.routes.blueprint import bp
from govern.tasks.routes.rows import answer_in_row, is_from_row
from govern.tasks.rules import TaskAction, TaskState
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import accepted, date_value, flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment

SOURCE_PAGES = {"review": "reviews.show", "agenda_item": "meetings.item", "vote": "votes.show"}
"""Endpoint of a source's page by its kind (``agenda_item`` takes ``agenda_item_id``)."""
SWAPS: dict[str, str] = {TaskAction.COMPLETE: "work", "comment": "history"}
"""The forms that are answered in place, each with the block of the page that it replaces."""


@bp.get("/<int:task_id>")
@allow(rules.may_read_tasks, task=get_row)
def show(task: Row[*tuple[Any, ...]]) -> Response:
    readable, opens = find_reach(actor(), task.Task)
    if not readable:
        if is_goal_shown(actor(), task.Task):
            return _goal_summary(task)
        if task.Task.parent_id is not None:
            raise NotAllowedError(_("This is another owner's part of a shared task."))
        if not task.Task.source_kind:
            raise NotAllowedError(_("This is somebody else's task."))
        raise NotAllowedError(_("You cannot open this task because you do not have access to the item it comes from."))
    # The minutes link to a shared task. Each owner arrives at its own part.
    is_outside = task.Task.circle and not rules.may_follow_task(actor(), task.Task)
    wants_whole = "whole" in request.args and rules.may_manage_task(actor(), task.Task)
    if is_outside and not wants_whole and (part_id := find_own_part_id(actor(), task.Task)):
        return redirect(url_for(".show", task_id=part_id), code=303)
    return _task_page(task, opens=opens)


def _goal_summary(row: Row[*tuple[Any, ...]]) -> Response:
    """Show the aim and the result of a goal, without its details, its files and what its owner wrote."""
    history, _papers = read_task(row.Task)
    return page("tasks/goal_summary.html", task=row.Task, owner=row.owner, goal=_describe_goal(row.Task, history))


@bp.post("/<int:task_id>/decline")
@allow(rules.may_answer_task, task=get_task)
def decline(task: Task) -> Response:
    message = _("You have declined the task. Whoever assigned it will get an email.")
    return submit_note(task, TaskAction.DECLINE, lambda note: decline_task(actor(), task, reason=note), message)


@bp.post("/<int:task_id>/complete")
@allow(rules.may_report_on_task, task=get_task)
def complete(task: Task) -> Response:
    """Report a task as done, from its page or from its row in the list."""

    def finish() -> str:
        check_not_barred(actor(), task)
        complete_task(actor(), task)
        return str(_("Task done: %(title)s", title=task.title))

    if is_from_row():
        return answer_in_row(task, finish)
    return submit_note(task, TaskAction.COMPLETE, lambda note: complete_task(actor(), task, note=note), _("Task done"))


@bp.post("/<int:task_id>/reopen")
@allow(rules.may_report_on_task, task=get_task)
def reopen(task: Task) -> Response:
    message = _("Task reopened")
    return submit_note(task, TaskAction.REOPEN, lambda note: reopen_task(actor(), task, reason=note), message)


@bp.post("/<int:task_id>/cancel")
@allow(rules.may_manage_task, task=get_task)
def cancel(task: Task) -> Response:
    form = CancelForm(prefix=TaskAction.CANCEL)
    message = _("Task cancelled")
    end = partial(cancel_task, actor(), task, by_mistake=bool(form.mistake.data))
    return submit_note(task, TaskAction.CANCEL, lambda note: end(reason=note), message, form)


@bp.post("/<int:task_id>/longer")
@allow(rules.may_answer_task, task=get_task)
def ask_longer(task: Task) -> Response:
    form = LongerForm(prefix="longer")
    message = _("Your request has been sent to the secretariat. You will get the answer by email.")
    if task.chair_body_id is not None:
        message = _("Your request has been sent to the chair. You will get the answer by email.")
    ask = partial(ask_for_time, actor(), task, until=date_value(form.until))
    return submit_note(task, "longer", lambda note: ask(reason=note), message, form)


@bp.post("/<int:task_id>/longer/answer")
@allow(rules.may_manage_task, task=get_task)
def answer_longer(task: Task) -> Response:
    """Grant the later day that the owner asked for, or keep the due day and say why."""
    answer = partial(answer_request_for_time, actor(), task, granted="grant" in request.form)
    return submit_note(task, "answer", lambda note: answer(reason=note), _("The owner will get an email."))


@bp.post("/<int:task_id>/comments")
@allow(rules.may_comment_on_task, task=get_task)
def comment(task: Task) -> Response:
    message = _("Your comment has been saved and sent by email.")
    return submit_note(task, "comment", lambda note: comment_on_task(actor(), task, note), message)


def submit_note(
    task: Task,
    name: str,
    act: Callable[[str], object],
    message: str,
    sent: FlaskForm | None = None,
) -> Response:
    """Call ``act`` with the note from the form ``name`` of the task's page, or show the page again with its errors."""
    check_not_barred(actor(), task)
    form = sent or NoteForm(prefix=name)
    if not (form.validate_on_submit() and accepted(form, lambda: act(form["note"].data or ""))):
        return _task_page(get_row(task.id), form, name)
    if name in SWAPS and wants_fragment():
        return _task_page(get_row(task.id), action=name, said=message)
    flash_message(message)
    anchor = "history" if name == "comment" else None
    return redirect(url_for(".show", task_id=task.id, _anchor=anchor), code=303)


def _task_page(
    row: Row[*tuple[Any, ...]],
    tried: FlaskForm | None = None,
    action: str = "",
    *,
    opens: bool | None = None,
    said: str = "",
) -> Response:
    """Show a task. ``tried`` is the form of ``action`` that was just refused, so that what was typed stays.

    ``opens`` says whether the reader may open the task's source, if the caller knows that already. ``said`` is the
    result of an action that is answered in place.
    """
    me = actor()
    task = row.Task
    today = today_here()
    if opens is None:
        opens = find_reach(me, task).opens_source
    allowed = rules.allowed_actions(me, task, task.state)
    history, papers = read_task(task)
    if papers and not may_read_files(me, task):
        papers = ()
    goal = _describe_goal(task, history)
    # Once a goal has been judged, only its judge can correct it.
    is_judged = goal is not None and goal["found"].met is not None
    if is_judged:
        allowed -= {TaskAction.REOPEN}
    forms = _build_forms(allowed)
    if tried is not None:
        forms[action] = tried
    manages = rules.may_manage_task(me, task)
    follows = rules.may_follow_task(me, task)
    is_judge = goal is not None and rules.belongs_to_judge(me, goal["found"])
    is_reported_goal = goal is not None and task.state is TaskState.DONE
    shows_note = rules.readable_notes(me, task, history, is_judge=is_judge)
    return page(
        "tasks/show.html",
        fragment=SWAPS.get(action),
        swapped=SWAPS.get(action) if wants_fragment() else None,
        said=said,
        form=tried,
        row=row,
        task=task,
        today=today,
        parts=list_part_rows(task) if task.circle and follows else (),
        unasked=list_names(list_unasked(task, today)) if follows else (),
        untold=name_untold_owners(task) if manages else (),
        newcomer_due_on=rules.newcomer_due_on(task.due_on, today),
        follows=follows,
        next_due_on=_next_due_on(task),
        is_overdue=rules.is_overdue,
        may_manage=manages,
        may_strike=me.is_staff or not task.source_kind,
        may_edit=manages and not is_reported_goal,
        opens_whole=follows or _manages_whole(task),
        owner=row.owner,
        goal=goal,
        history=list(zip(history, shows_note, strict=True)),
        papers=papers,
        readers=describe_readers(task),
        allowed=allowed,
        may_ask=rules.may_answer_task(me, task) and not manages and task.state in rules.TO_DO,
        may_report=rules.may_report_on_task(me, task),
        may_comment=rules.may_comment_on_task(me, task),
        forms=forms,
        overdue=rules.is_overdue(task.state, task.due_on, today),
        source_href=_source_href(task) if opens else None,
    )


def _manages_whole(part: Task) -> bool:
    """Return whether the reader is a chair who manages the shared task of which this is her own part."""
    if part.parent_id is None or rules.chaired_body_id(actor()) is None:
        return False
    return rules.may_manage_task(actor(), get_task(part.parent_id))


def _next_due_on(task: Task) -> date | None:
    """Return when the next occurrence that is still to be given will be due, or None if the task does not repeat."""
    series = find_running_series(task)
    if series is None:
        return None
    return rules.occurrence_due_on(series, series.last_number + 1)


def _build_forms(allowed: frozenset[TaskAction]) -> dict[str, FlaskForm]:
    """Return the forms of the page by name. The name is also the prefix that keeps their fields apart."""
    with_note_only = (*allowed, "answer", "comment", "finding", "closure")
    forms: dict[str, FlaskForm] = {name: NoteForm(prefix=name, formdata=None) for name in with_note_only}
    forms["longer"] = LongerForm(prefix="longer", formdata=None)
    forms[TaskAction.CANCEL] = CancelForm(prefix=TaskAction.CANCEL.value, formdata=None)
    return forms


def _describe_goal(task: Task, history: Sequence[TaskEvent]) -> dict[str, Any] | None:
    """Return the template values for a goal, or None if the task is not one."""
    found = find_goal(task.id)
    if found is None:
        return None
    state = rules.goal_state(task.state, task.due_on, found, today_here())
    is_due = state in {rules.GoalState.TO_JUDGE, *rules.JUDGED}
    may_judge = is_due and may_judge_goal(actor(), found) and not represents_owner(actor(), task)
    return {
        "measurements": list_measurements() if may_judge else {},
        "aim": describe_aim(rules.aim_of(found)),
        "edits": [event for event in history if event.what == rules.GOAL_EDITED],
        "found": found,
        "finding": describe_findings([found])[task.id],
        "state": state,
        "may_judge": may_judge,
        "may_close": rules.may_assign_tasks(actor()) and state is rules.GoalState.MISSED,
    }


def _source_href(task: Task) -> str | None:
    """Return the URL of what the task came from, or None if that has no page."""
    if task.source_id is None:
        return None
    if link_to_source := signals.source_links.find(task.source_kind):
        return link_to_source(task.source_id)
    if endpoint := SOURCE_PAGES.get(task.source_kind):
        values: dict[str, Any] = {f"{task.source_kind}_id": task.source_id}
        return url_for(endpoint, **values)
    return None
