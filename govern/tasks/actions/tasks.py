"""The life of a task. Each action checks, changes the task, adds to its history, and records it in the log."""

from collections.abc import Collection
from datetime import date, datetime
from typing import Unpack

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks import signals
from govern.tasks.mails import letters
from govern.tasks.models import Goal, Task, TaskDraft, TaskEvent
from govern.tasks.queries.goals import find_goal, needs_date
from govern.tasks.queries.shared import find_running_series, list_later_occurrences, list_names, list_parts
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import (
    ASSIGNING_EVENTS,
    GOAL_EDITED,
    NAMED_PEOPLE,
    TO_DO,
    TRANSITIONS,
    Share,
    TaskAction,
    TaskState,
    check_action,
    check_title,
    first_reminded_on,
    judge_of,
    owner_of,
    shared_state,
)

EVENT_NAMES = {
    TaskAction.DECLINE: "declined",
    TaskAction.COMPLETE: "done",
    TaskAction.REOPEN: "reopened",
    TaskAction.CANCEL: "cancelled",
}


def assign_task(  # noqa: PLR0913 - where a task comes from
    actor: Actor,
    *,
    source_kind: str = "",
    source_id: int | None = None,
    source_label: str = "",
    goal: Goal | None = None,
    person_id: int | None = None,
    tells_owner: bool = True,
    **draft: Unpack[TaskDraft],
) -> Task:
    """Create a task, and email the people who answer for its owner. The caller checks who may assign it.

    ``source_kind`` and ``source_id`` name where it was decided, and ``source_label`` says that in words.
    """
    check_title(draft["title"])
    task = Task(**draft, source_kind=source_kind, source_id=source_id, person_id=person_id, given_by=giver_of(actor))
    # Tasks that Govern creates itself come with translatable messages, which are stored in the cluster's language.
    task.title = in_cluster_language(task.title).strip()
    task.detail = in_cluster_language(task.detail or "").strip()
    task.source_label = in_cluster_language(source_label)
    store_task(actor, task, goal, tells_owner=tells_owner)
    return task


def store_task(actor: Actor, task: Task, goal: Goal | None = None, *, tells_owner: bool = True) -> None:
    """Store a new task, begin its history, and email the people who answer for its owner."""
    task.created_at = clock.now()
    # On a shared task, the day says when its giver last reminded the owners.
    if not task.circle:
        task.reminded_on = first_reminded_on(task.due_on, today_here())
    db.session.add(task)
    db.session.flush()
    event = add_history(actor, task, "assigned")
    if goal is not None:
        goal.task_id = task.id
        db.session.add(goal)
        db.session.flush()
        letters.tell_judge(actor, task, event, letters.TO_JUDGE, judge_of(goal))
    check_date(task, task.due_on)
    if tells_owner:
        letters.mail_assignment(actor, task, event)
    source = [task.source_kind, task.source_id]
    record(actor, "task.assigned", "task", task.id, after=audit_values(task) | {"source": source})


def check_date(task: Task, due_on: date | None) -> None:
    if due_on is None and needs_date(task):
        raise RuleBrokenError(_("This task needs a due date."))


def announce_task(task: Task, told: Collection[int] = (), told_invitations: Collection[int] = ()) -> None:
    """Send the email about a new task if it has waited, except to the users who are ``told`` in another way.

    ``told_invitations`` are the appointments, not accepted yet, whose holders are told in another way too.
    """
    if not task.unannounced:
        return
    task.unannounced = False
    if task.circle or task.state is not TaskState.OPEN:
        return
    task.reminded_on = first_reminded_on(task.due_on, today_here())
    events = select(TaskEvent).where(TaskEvent.task_id == task.id, TaskEvent.what.in_(ASSIGNING_EVENTS))
    assigned = db.session.scalars(events.order_by(TaskEvent.id.desc()).limit(1)).one()
    letters.mail_announcement(task, assigned, told, told_invitations)


def relabel_tasks(source_kind: str, source_id: int, label: str) -> None:
    for task in db.session.scalars(select(Task).filter_by(source_kind=source_kind, source_id=source_id)).all():
        task.source_label = label
    db.session.flush()


def decline_task(actor: Actor, task: Task, *, reason: str) -> None:
    """Decline a task as its owner, with a reason. Whoever gave it then hands it on or cancels it."""
    _change_state(actor, task, TaskAction.DECLINE, reason)


def complete_task(actor: Actor, task: Task, *, note: str = "", meeting_at: datetime | None = None) -> None:
    """Report a task as done, a shared one with all its parts. ``note`` says where the result is.

    ``meeting_at``: the start of the meeting at which this was reported.
    """
    _change_state(actor, task, TaskAction.COMPLETE, note, meeting_at)
    _drop_parts(actor, task, note, TaskAction.COMPLETE)


def reopen_task(actor: Actor, task: Task, *, reason: str) -> None:
    goal = find_goal(task.id)
    if goal is not None and goal.met is not None:
        raise RuleBrokenError(_("This goal has already been assessed. Set a new one."))
    _change_state(actor, task, TaskAction.REOPEN, reason)


def cancel_task(actor: Actor, task: Task, *, reason: str, by_mistake: bool = False) -> None:
    """Cancel a task. One that was entered ``by_mistake`` needs no reason, and the minutes stop mentioning it.

    A shared task takes its unfinished parts with it. A series goes on, unless it was the mistake.
    """
    if by_mistake and task.source_kind and not actor.is_staff:
        raise NotAllowedError(_("Only the secretariat can remove a task from the minutes."))
    if by_mistake and not reason:
        reason = _("Entered by mistake.")
    _change_state(actor, task, TaskAction.CANCEL, reason)
    _drop_parts(actor, task, reason)
    if by_mistake:
        _drop_series(actor, task, reason)
        signals.given_by_mistake.send(actor, task)


def drop_task(
    actor: Actor, task: Task, *, reason: str, action: TaskAction = TaskAction.CANCEL, tells_owner: bool = True
) -> bool:
    """Cancel a task whose ground has gone, whoever the actor is, and return False if it had ended already.

    Pass ``TaskAction.COMPLETE`` as ``action`` for a task that was fulfilled by something that happened elsewhere.
    Its parts and its series end with it.
    """
    lock_task(task)
    _drop_series(actor, task, reason)
    if not _drop(actor, task, reason, action, tells_owner=tells_owner):
        return False
    _drop_parts(actor, task, reason)
    if task.parent_id is not None:
        follow_parts(get_task(task.parent_id))
    return True


def replace_task(actor: Actor, task: Task, successor: Task, *, meeting_at: datetime) -> None:
    """Cancel an unfinished task because a meeting has given it again as ``successor``. A series goes on."""
    lock_task(task)
    reason = _("Replaced by task %(number)s.", number=str(successor.id))
    # Whoever has the new task would take an email about a cancellation to mean that the work is off.
    keepers = {(owner_of(each), each.person_id) for each in (successor, *list_parts([successor.id]))}
    for each in (task, *list_parts([task.id])):
        tells_owner = (owner_of(each), each.person_id) not in keepers
        _drop(actor, each, reason, TaskAction.CANCEL, tells_owner=tells_owner, meeting_at=meeting_at)


def _drop(  # noqa: PLR0913 - the fields of an event
    actor: Actor,
    task: Task,
    reason: str,
    action: TaskAction,
    *,
    tells_owner: bool = True,
    meeting_at: datetime | None = None,
) -> bool:
    before = task.state
    allowed, task_state = TRANSITIONS[action]
    if before not in allowed:
        return False
    task.state = task_state
    task.asked_until = None
    db.session.flush()
    event = add_history(actor, task, EVENT_NAMES[action], reason, meeting_at)
    after = {"state": task.state, "note": event.note}
    record(actor, f"task.{EVENT_NAMES[action]}", "task", task.id, before={"state": before}, after=after)
    if tells_owner:
        letters.tell_owner(actor, task, event, letters.OF_ACTIONS[action])
    return True


def _drop_series(actor: Actor, task: Task, reason: str) -> None:
    """Stop the series of a task that had no ground, and cancel the occurrences that followed it."""
    if task.series_id is None:
        return
    end_series(actor, task, reason)
    for later in list_later_occurrences(task):
        if _drop(actor, later, reason, TaskAction.CANCEL):
            _drop_parts(actor, later, reason)


def _drop_parts(actor: Actor, task: Task, reason: str, action: TaskAction = TaskAction.CANCEL) -> None:
    if not task.circle:
        return
    for part in list_parts([task.id]):
        _drop(actor, part, reason, action)


def follow_parts(task: Task) -> None:
    """End a shared task once all its parts have ended, or open it again with one of them."""
    name_sharers(task.id)
    state = shared_state(db.session.scalars(select(Task.state).where(Task.parent_id == task.id)).all())
    before = task.state
    if state is before:
        return
    task.state = state
    event_name = "reopened" if state is TaskState.OPEN else state.value
    # Govern signs, so that no owner learns who was the last.
    add_history(SYSTEM, task, event_name)
    record(SYSTEM, f"task.{event_name}", "task", task.id, before={"state": before}, after={"state": state})


def name_sharers(task_id: int | None) -> None:
    """Let a task that named people share say who has a part of it now. Any other task stays as it is."""
    task = get_task(task_id) if task_id else None
    if task is None or task.circle != NAMED_PEOPLE:
        return
    parts = [part for part in list_parts([task.id]) if part.state is not TaskState.CANCELLED]
    if names := list_names([Share(owner_of(part), part.person_id) for part in parts]):
        task.circle_name = ", ".join(names)


def end_series(actor: Actor, task: Task, reason: str = "") -> TaskEvent | None:
    """Stop the series of an occurrence, if it has one that runs, and return the event that says so."""
    series = find_running_series(task)
    if series is None:
        return None
    series.stopped_on = today_here()
    event = add_history(actor, task, "stopped", reason)
    record(actor, "task.stopped", "task", task.id, after={"series": series.id, "note": event.note})
    return event


def lock_task(task: Task) -> None:
    """Lock a task. Before a part, lock its shared task, so that the last two parts cannot both leave it open."""
    if task.parent_id is not None:
        db.session.refresh(get_task(task.parent_id), with_for_update=True)
    db.session.refresh(task, with_for_update=True)


def question_task(actor: Actor, task: Task, *, reason: str) -> bool:
    """Ask the owner whether a task is still needed. Return False, and do nothing, if it has ended."""
    db.session.refresh(task, with_for_update=True)
    if task.state not in TO_DO:
        return False
    announce_task(task)
    event = add_history(actor, task, "questioned", reason)
    record(actor, "task.questioned", "task", task.id, after={"note": event.note})
    letters.tell_owner(actor, task, event, letters.QUESTIONED)
    for part in list_parts([task.id]):
        question_task(actor, part, reason=reason)
    return True


def note_moved_goal(actor: Actor, task: Task, was_due_on: date | None) -> None:
    """Show everybody, and tell the judge, that more time or a new owner has moved the due day of a goal."""
    if task.due_on != was_due_on and (goal := find_goal(task.id)):
        event = add_history(actor, task, GOAL_EDITED, describe_change(_("Due"), was_due_on, task.due_on))
        letters.tell_judge(actor, task, event, letters.GOAL_CHANGED, judge_of(goal))


def describe_previous(task: Task) -> str:
    if task.due_on is None:
        return _("Previously: %(title)s, due by the next meeting.", title=task.title)
    return _("Previously: %(title)s, due %(day)s.", title=task.title, day=task.due_on)


def describe_change(name: str, old: object, new: object) -> str:
    if not old:
        sentence = _("%(name)s: “%(new)s” was added.", name=name, new=new)
    elif not new:
        sentence = _("%(name)s: “%(old)s” was removed.", name=name, old=old)
    else:
        sentence = _("%(name)s: changed from “%(old)s” to “%(new)s”.", name=name, old=old, new=new)
    return in_cluster_language(sentence)


def audit_values(task: Task) -> dict[str, object]:
    """Return what the log says of a task. It always has "member", and the rest only where there is such."""
    values: dict[str, object] = {"title": task.title, "due": task.due_on, "member": task.member_id}
    if task.body_id is not None:
        values["body"] = task.body_id
    if task.department_id is not None:
        values["department"] = task.department_id
    if task.person_id is not None:
        values["person"] = task.person_id
    if task.circle:
        values["circle"] = task.circle
    if task.outsider:
        values["outsider"] = task.outsider
    return values


def _change_state(
    actor: Actor, task: Task, action: TaskAction, note: str = "", meeting_at: datetime | None = None
) -> None:
    """Check and carry out an action on a task, add it to the history and the log, and email those concerned."""
    lock_task(task)
    before = task.state
    task.state = check_action(actor, task, before, action, note)
    if not actor.is_staff:
        # The owner has found the task in Govern, and must hear what becomes of it.
        announce_task(task, told=[actor.user_id])
    # Nobody needs more time for what has ended.
    task.asked_until = None
    db.session.flush()
    event = add_history(actor, task, EVENT_NAMES[action], note, meeting_at)
    after = {"state": task.state, "note": event.note}
    record(actor, f"task.{EVENT_NAMES[action]}", "task", task.id, before={"state": before}, after=after)
    if action is TaskAction.COMPLETE and (goal := find_goal(task.id)) is not None:
        letters.ask_judge(task, goal)
    if action in letters.OF_ACTIONS:
        letters.tell_concerned(actor, task, event, letters.OF_ACTIONS[action])
    if task.parent_id is not None:
        follow_parts(get_task(task.parent_id))


def giver_of(actor: Actor) -> int | None:
    """Return the id of the user who hears what becomes of a task that the actor gives: only staff, never a job."""
    return actor.user_id if actor.is_staff else None


def add_history(actor: Actor, task: Task, what: str, note: str = "", meeting_at: datetime | None = None) -> TaskEvent:
    event = TaskEvent(task_id=task.id, at=clock.now(), by=actor.signature, by_id=actor.user_id, what=what)
    event.meeting_at = meeting_at
    event.note = in_cluster_language(note).strip()
    db.session.add(event)
    db.session.flush()
    return event
