"""Editing a task. The minutes that gave it stay as they are, because they have their own copy."""

from dataclasses import dataclass, replace
from datetime import date

from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import get_user
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks.actions.giving import check_person
from govern.tasks.actions.series import catch_up
from govern.tasks.actions.tasks import (
    add_history,
    audit_values,
    check_date,
    describe_change,
    describe_previous,
    lock_task,
    name_sharers,
    reset_acceptance,
)
from govern.tasks.mails import letters
from govern.tasks.models import Goal, Task, TaskEvent, TaskSeries
from govern.tasks.queries.goals import describe_aim, find_goal
from govern.tasks.queries.shared import find_running_series, list_later_occurrences, list_parts
from govern.tasks.rules import (
    GOAL_EDITED,
    TO_DO,
    Aim,
    TaskState,
    aim_of,
    check_goal,
    check_goal_editable,
    check_series_day,
    check_title,
    first_reminded_on,
    may_manage_task,
    occurrence_due_on,
    owner_of,
)


@dataclass(frozen=True, slots=True)
class Wording:
    """What an edit can change."""

    title: str
    detail: str
    due_on: date | None
    person_id: int | None


def wording_of(task: Task) -> Wording:
    return Wording(task.title, task.detail, task.due_on, task.person_id)


def edit_task(actor: Actor, task: Task, wording: Wording, *, onward: bool = False, aim: Aim | None = None) -> None:
    """Change a task with its parts and tell its owners. ``onward``: also the later occurrences of its series."""
    if not may_manage_task(actor, task):
        raise NotAllowedError(_("Only the secretariat, or the chair who assigned the task, can do this."))
    lock_task(task)
    check_title(wording.title)
    check_date(task, wording.due_on)
    wording = replace(wording, title=wording.title.strip(), detail=wording.detail.strip())
    # Browsers send line ends as CR LF, which is no change.
    if wording.detail.splitlines() == task.detail.splitlines():
        wording = replace(wording, detail=task.detail)
    if wording.person_id != task.person_id:
        check_person(task, wording.person_id)
    if goal := find_goal(task.id):
        _edit_goal(actor, task, goal, wording, aim or aim_of(goal))
        return
    if onward and (series := find_running_series(task)):
        _edit_later(actor, series, task, wording)
    _edit_with_parts(actor, task, wording)


def _edit_goal(actor: Actor, task: Task, goal: Goal, wording: Wording, aim: Aim) -> None:
    """Change a goal, so that all its readers see what it was before, and tell its owner and its judge."""
    check_goal_editable(task.state, task.due_on, today_here())
    check_goal(aim.measure, owner_of(task), aim.judge)
    old_aim = aim_of(goal)
    if wording == wording_of(task) and aim == old_aim:
        return
    before = [(_("Goal"), task.title), (_("Due"), task.due_on), *describe_aim(old_aim)]
    after = [wording.title, wording.due_on, *(value for _name, value in describe_aim(aim))]
    changes = [describe_change(name, old, new) for (name, old), new in zip(before, after, strict=True) if old != new]
    # Details and the named person are not for all readers of a goal, so a change of those has no note.
    event = add_history(actor, task, GOAL_EDITED if changes else "edited", "\n".join(changes))
    if wording != wording_of(task):
        _store_wording(actor, task, wording)
    if aim != old_aim:
        for column, value in aim.columns.items():
            setattr(goal, column, value)
        record(actor, "goal.edited", "task", task.id, before=old_aim.columns, after=aim.columns)
    if aim.judge != old_aim.judge:
        letters.tell_judge(actor, task, event, letters.TO_JUDGE, aim.judge)
    if task.state in TO_DO:
        letters.tell_owner(actor, task, event, letters.GOAL_CHANGED)
        letters.tell_judge(actor, task, event, letters.GOAL_CHANGED, old_aim.judge)


def _edit_later(actor: Actor, series: TaskSeries, task: Task, wording: Wording) -> None:
    """Change a series, and the occurrences that it has given since ``task``."""
    today = today_here()
    catch_up(series, today)
    # Only a new day moves the anchor, so a new title on 28 February leaves a series on the 31st.
    moves = wording.due_on != task.due_on
    if moves:
        series.anchor_on = check_series_day(wording.due_on, today)
        series.anchor_number = task.number or 1
    series.title = wording.title
    series.detail = wording.detail
    if owner_of(series) == owner_of(task):
        series.person_id = wording.person_id
    for later in list_later_occurrences(task):
        due_on = later.due_on
        if moves:
            due_on = occurrence_due_on(series, later.number or 1)
        person_id = wording.person_id if owner_of(later) == owner_of(task) else later.person_id
        _edit_with_parts(actor, later, replace(wording, due_on=due_on, person_id=person_id))
    after = {"series": series.id, "title": series.title, "detail": series.detail, "due": series.anchor_on}
    record(actor, "task.series_edited", "task", task.id, after=after)


def _edit_with_parts(actor: Actor, task: Task, wording: Wording) -> None:
    for part in list_parts([task.id]):
        _edit_one(
            actor, part, Wording(wording.title, wording.detail, _day_of_part(part, task, wording), part.person_id)
        )
    _edit_one(actor, task, wording)


def _day_of_part(part: Task, task: Task, wording: Wording) -> date | None:
    """Return the due day of a part once its shared task is edited. An owner keeps the extra time that it was given."""
    if wording.due_on == task.due_on or part.state in {TaskState.DONE, TaskState.CANCELLED}:
        return part.due_on
    if part.due_on is None or wording.due_on is None:
        return wording.due_on
    if task.due_on is None or part.due_on > task.due_on:
        return max(part.due_on, wording.due_on)
    return wording.due_on


def _edit_one(actor: Actor, task: Task, wording: Wording) -> None:
    if wording == wording_of(task):
        return
    event = add_history(actor, task, "edited", _describe_edit(task, wording))
    if task.state in TO_DO and wording.person_id not in {None, task.person_id}:
        _name_another(actor, task, wording, event)
        return
    _store_wording(actor, task, wording)
    if task.state in TO_DO:
        letters.tell_owner(actor, task, event, letters.EDITED)


def _describe_edit(task: Task, wording: Wording) -> str:
    lines = []
    if replace(wording, person_id=task.person_id) != wording_of(task):
        lines.append(in_cluster_language(describe_previous(task)))
    if wording.person_id != task.person_id:
        lines.append(
            describe_change(_("Person"), _name_of(task.person_id) or task.outsider, _name_of(wording.person_id))
        )
    return "\n".join(lines)


def _name_of(person_id: int | None) -> str:
    return get_user(person_id).name if person_id else ""


def _name_another(actor: Actor, task: Task, wording: Wording, event: TaskEvent) -> None:
    """Give a task to another of its owner's people, who has yet to accept it."""
    letters.tell_named_person(actor, task, event, letters.TAKEN_AWAY)
    reset_acceptance(actor, task)
    _store_wording(actor, task, wording)
    letters.mail_assignment(actor, task, event)


def _store_wording(actor: Actor, task: Task, wording: Wording) -> None:
    before = audit_values(task) | {"detail": task.detail}
    if wording.due_on != task.due_on and not task.circle:
        task.reminded_on = first_reminded_on(wording.due_on, today_here())
    # The new day answers a request for more time, if it gives as much.
    if task.asked_until and wording.due_on and task.asked_until <= wording.due_on:
        task.asked_until = None
    task.title = wording.title
    task.detail = wording.detail
    task.due_on = wording.due_on
    if wording.person_id != task.person_id:
        task.person_id = wording.person_id
        task.outsider = ""
        name_sharers(task.parent_id)
    record(actor, "task.edited", "task", task.id, before=before, after=audit_values(task) | {"detail": task.detail})
