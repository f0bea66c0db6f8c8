"""Editing a task: its words, its due day and who has it."""

from dataclasses import dataclass, replace
from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import get_user
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.series import catch_up
from govern.tasks.actions.tasks import (
    add_history,
    audit_values,
    check_date,
    describe_change,
    describe_previous,
    lock_task,
)
from govern.tasks.mails import letters
from govern.tasks.models import Goal, Task, TaskSeries
from govern.tasks.queries.access import check_not_barred
from govern.tasks.queries.goals import describe_aim, find_goal
from govern.tasks.queries.owners import name_of
from govern.tasks.queries.shared import find_running_series, list_later_occurrences, list_parts
from govern.tasks.rules import (
    EDITED,
    GOAL_EDITED,
    TO_DO,
    UNFINISHED,
    Aim,
    Share,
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
    share_of,
)


@dataclass(frozen=True, slots=True)
class TaskEdit:
    """What an edit can change. The secretariat may hold a task for an outsider, or take it on itself."""

    title: str
    detail: str
    due_on: date | None
    share: Share
    keeps_outsider: bool = True


def editable_fields_of(task: Task) -> TaskEdit:
    return TaskEdit(task.title, task.detail, task.due_on, share_of(task))


def edit_task(actor: Actor, task: Task, edited: TaskEdit, *, onward: bool = False, aim: Aim | None = None) -> None:
    """Change a task with its parts and tell its owners. ``onward``: also the later occurrences of its series."""
    if not may_manage_task(actor, task):
        raise NotAllowedError(_("Only the secretariat or the chair of the body responsible for this task can do this."))
    check_not_barred(actor, task)
    lock_task(task)
    check_title(edited.title)
    check_date(task, edited.due_on)
    edited = replace(edited, title=edited.title.strip(), detail=edited.detail.strip())
    if not task.outsider:
        edited = replace(edited, keeps_outsider=True)
    # Browsers send line ends as CR LF, which is no change.
    if edited.detail.splitlines() == task.detail.splitlines():
        edited = replace(edited, detail=task.detail)
    if goal := find_goal(task.id):
        _edit_goal(actor, task, goal, edited, aim or aim_of(goal))
        return
    if onward and (series := find_running_series(task)):
        _edit_later(actor, series, task, edited)
    _edit_with_parts(actor, task, edited)


def _edit_goal(actor: Actor, task: Task, goal: Goal, edited: TaskEdit, aim: Aim) -> None:
    """Change a goal. Once its result may be known it can only be handed on, with a new day."""
    changes_hands = edited.share != share_of(task)
    reworded = replace(edited, share=share_of(task))
    if changes_hands:
        reworded = replace(reworded, due_on=task.due_on)
    check_goal(aim.measure, edited.share.owner, aim.judge)
    if reworded != editable_fields_of(task) or aim != aim_of(goal):
        _edit_aim(actor, task, goal, reworded, aim)
    if changes_hands:
        reassign_task(actor, task, edited.share, due_on=edited.due_on)


def _edit_aim(actor: Actor, task: Task, goal: Goal, edited: TaskEdit, aim: Aim) -> None:
    """Change a goal, so that all its readers see what it was before, and tell its owner and its judge."""
    check_goal_editable(task.state, task.due_on, today_here())
    old_aim = aim_of(goal)
    before = [(_("Goal"), task.title), (_("Due"), task.due_on), *describe_aim(old_aim)]
    after = [edited.title, edited.due_on, *(value for _name, value in describe_aim(aim))]
    changes = [describe_change(name, old, new) for (name, old), new in zip(before, after, strict=True) if old != new]
    # Details are not for all readers of a goal, so a change of those has no note.
    event = add_history(actor, task, GOAL_EDITED if changes else EDITED, "\n".join(changes))
    if edited != editable_fields_of(task):
        _store_edit(actor, task, edited)
    if aim != old_aim:
        for column, value in aim.columns.items():
            setattr(goal, column, value)
        record(actor, "goal.edited", "task", task.id, before=old_aim.columns, after=aim.columns)
    if aim.judge != old_aim.judge:
        letters.tell_judge(actor, task, event, letters.TO_JUDGE, aim.judge)
    if task.state in TO_DO:
        letters.tell_owner(actor, task, event, letters.GOAL_CHANGED)
        letters.tell_judge(actor, task, event, letters.GOAL_CHANGED, old_aim.judge)


def _edit_later(actor: Actor, series: TaskSeries, task: Task, edited: TaskEdit) -> None:
    """Change a series, and the occurrences that it has given since ``task``."""
    today = today_here()
    catch_up(series, today)
    # Only a new day moves the anchor, so a new title on 28 February leaves a series on the 31st.
    moves = edited.due_on != task.due_on
    if moves:
        series.anchor_on = check_series_day(edited.due_on, today)
        series.anchor_number = task.number or 1
    series.title = edited.title
    series.detail = edited.detail
    # One that was handed on by itself does not take the series with it, unless this edit hands it on.
    follows = edited.share != share_of(task) or owner_of(series) == owner_of(task)
    if follows and (actor.is_staff or owner_of(series) == edited.share.owner):
        _hand_on_series(series, edited.share)
    for later in list_later_occurrences(task):
        due_on = later.due_on
        if moves:
            due_on = occurrence_due_on(series, later.number or 1)
        share = share_of(later)
        if later.state in UNFINISHED and owner_of(later) == owner_of(task):
            share = edited.share
        _edit_with_parts(actor, later, replace(edited, due_on=due_on, share=share))
    after = {"series": series.id, "title": series.title, "detail": series.detail, "due": series.anchor_on}
    record(actor, "task.series_edited", "task", task.id, after=after)


def _hand_on_series(series: TaskSeries, share: Share) -> None:
    if share.owner != owner_of(series):
        series.chair_body_id = None
    series.member_id = share.owner.member_id
    series.body_id = share.owner.body_id
    series.department_id = share.owner.department_id
    series.person_id = share.person_id


def _edit_with_parts(actor: Actor, task: Task, edited: TaskEdit) -> None:
    for part in list_parts([task.id]):
        _edit_one(actor, part, TaskEdit(edited.title, edited.detail, _day_of_part(part, task, edited), share_of(part)))
    _edit_one(actor, task, edited)


def _day_of_part(part: Task, task: Task, edited: TaskEdit) -> date | None:
    """Return the due day of a part once its shared task is edited. An owner keeps the extra time that it was given."""
    if edited.due_on == task.due_on or part.state in {TaskState.DONE, TaskState.CANCELLED}:
        return part.due_on
    if part.due_on is None or edited.due_on is None:
        return edited.due_on
    if task.due_on is None or part.due_on > task.due_on:
        return max(part.due_on, edited.due_on)
    return edited.due_on


def _edit_one(actor: Actor, task: Task, edited: TaskEdit) -> None:
    if edited == editable_fields_of(task):
        return
    if edited.share != share_of(task) or not edited.keeps_outsider:
        _hand_on(actor, task, edited)
        return
    event = add_history(actor, task, EDITED, describe_previous(task))
    _store_edit(actor, task, edited)
    if task.state in TO_DO:
        letters.tell_owner(actor, task, event, letters.EDITED)


def _hand_on(actor: Actor, task: Task, edited: TaskEdit) -> None:
    """Store any new words and day without an email, because the new owner is sent the whole task."""
    known_as = task.title
    lines = _describe_handover(task, edited.share)
    if replace(edited, share=share_of(task), keeps_outsider=True) != editable_fields_of(task):
        lines.insert(0, in_cluster_language(describe_previous(task)))
        _store_edit(actor, task, edited)
    reassign_task(actor, task, edited.share, due_on=task.due_on, note="\n".join(lines), known_as=known_as)


def _describe_handover(task: Task, share: Share) -> list[str]:
    """Name each person by themselves, because that is how an erased name is found."""
    lines = []
    if share.owner != owner_of(task):
        old, new = (name_of(owner) or _("Secretariat") for owner in (owner_of(task), share.owner))
        lines.append(describe_change(_("Owner"), old, new))
    old = _name_of(task.person_id) or task.outsider
    new = _name_of(share.person_id)
    if old != new:
        lines.append(describe_change(_("Person"), old, new))
    return lines


def _name_of(person_id: int | None) -> str:
    return get_user(person_id).name if person_id else ""


def _store_edit(actor: Actor, task: Task, edited: TaskEdit) -> None:
    before = audit_values(task) | {"detail": task.detail}
    if edited.due_on != task.due_on and not task.circle:
        task.reminded_on = first_reminded_on(edited.due_on, today_here())
    # The new day answers a request for more time, if it gives as much.
    if task.asked_until and edited.due_on and task.asked_until <= edited.due_on:
        task.asked_until = None
    task.title = edited.title
    task.detail = edited.detail
    task.due_on = edited.due_on
    db.session.flush()
    record(actor, "task.edited", "task", task.id, before=before, after=audit_values(task) | {"detail": task.detail})
