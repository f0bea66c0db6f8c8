"""The life of a task. Each action: check, change, write the history, record."""

from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks import signals
from govern.tasks.actions import mails
from govern.tasks.models import Task, TaskEvent
from govern.tasks.queries import find_goal
from govern.tasks.rules import (
    TO_DO,
    TRANSITIONS,
    Owner,
    TaskAction,
    TaskState,
    check_deed,
    check_goal,
    check_title,
    judge_of,
    owner_of,
    told_with,
)

PAST = {
    TaskAction.ACCEPT: "accepted",
    TaskAction.DECLINE: "declined",
    TaskAction.COMPLETE: "done",
    TaskAction.REOPEN: "reopened",
    TaskAction.CANCEL: "cancelled",
    TaskAction.REASSIGN: "reassigned",
}


def assign_task(  # noqa: PLR0913 - the fields of a task
    actor: Actor,
    *,
    title: str,
    due_on: date,
    member_id: int | None = None,
    body_id: int | None = None,
    department_id: int | None = None,
    detail: str = "",
    source_kind: str = "",
    source_id: int | None = None,
    source_label: str = "",
) -> Task:
    """A task for a member, a body or a department (none: the secretariat), due at the end of ``due_on``.

    ``source_kind`` and ``source_id`` name where it was decided, ``source_label`` says it in words.
    The people who answer for its owner are told by mail. RuleBrokenError without a title. Who may assign is decided by
    the caller (secretariat, or a rule of another area).
    """
    check_title(title)
    task = Task(
        title=in_cluster_language(title).strip(),
        detail=in_cluster_language(detail).strip(),
        member_id=member_id,
        body_id=body_id,
        department_id=department_id,
        due_on=due_on,
        reminded_on=told_with(due_on, today_here()),
        source_kind=source_kind,
        source_id=source_id,
        source_label=in_cluster_language(source_label),
        given_by=giver_of(actor),
        created_at=clock.now(),
    )
    db.session.add(task)
    db.session.flush()
    mails.assigned(actor, task, add_history(actor, task, "assigned"))
    after = _told(task) | {"source": [source_kind, source_id]}
    record(actor, "task.assigned", "task", task.id, after=after)
    return task


def accept(actor: Actor, task: Task) -> None:
    """The owner takes the task on."""
    _move(actor, task, TaskAction.ACCEPT)


def decline(actor: Actor, task: Task, *, reason: str) -> None:
    """The owner refuses with a reason; the secretariat then reassigns or cancels."""
    _move(actor, task, TaskAction.DECLINE, reason)


def complete(actor: Actor, task: Task, *, note: str = "") -> None:
    """It is done; ``note`` says where the result is."""
    _move(actor, task, TaskAction.COMPLETE, note)


def reopen(actor: Actor, task: Task, *, reason: str) -> None:
    """It was not done after all."""
    goal = find_goal(task.id)
    if goal is not None and goal.met is not None:
        raise RuleBrokenError(_("This goal has already been judged. Set a new one."))
    _move(actor, task, TaskAction.REOPEN, reason)


def cancel(actor: Actor, task: Task, *, reason: str, by_mistake: bool = False) -> None:
    """Nobody has to do it any more; ``by_mistake``: nobody ever had to, so what told of it forgets it."""
    _move(actor, task, TaskAction.CANCEL, reason or (_("Entered by mistake.") if by_mistake else ""))
    if by_mistake:
        signals.given_by_mistake.send(actor, task)


def correct_task(actor: Actor, task: Task, *, title: str, due_on: date, owner: Owner) -> None:
    """Put right what was written down wrongly; its owner is told, and opens it anew when that was wrong."""
    db.session.refresh(task, with_for_update=True)
    check_title(title)
    before = _told(task)
    if (title, due_on, owner) == (task.title, task.due_on, owner_of(task)):
        return
    moved, running = owner != owner_of(task), task.state not in {TaskState.DONE, TaskState.CANCELLED}
    event = add_history(
        actor, task, "corrected", _("Before: %(title)s, due %(day)s.", title=task.title, day=task.due_on)
    )
    if moved and running:
        mails.tell_owner(actor, task, event, mails.TAKEN_AWAY)
        task.state = TaskState.OPEN
    task.title = title
    _hand_over(task, owner, due_on)
    if moved and running:
        mails.assigned(actor, task, event)
    elif running:
        mails.tell_owner(actor, task, event, mails.CORRECTED)
    record(actor, "task.corrected", "task", task.id, before=before, after=_told(task))


def drop(actor: Actor, task: Task, *, reason: str, deed: TaskAction = TaskAction.CANCEL) -> bool:
    """Cancel a task whose ground has gone, whoever acts, and tell its owner; False when nothing was left to do.

    ``deed``: Deed.COMPLETE for one that is met by what happened elsewhere.
    """
    db.session.refresh(task, with_for_update=True)
    before = task.state
    allowed, task_state = TRANSITIONS[deed]
    if before not in allowed:
        return False
    task.state, task.asked_until = task_state, None
    db.session.flush()
    event = add_history(actor, task, PAST[deed], reason)
    after = {"state": task.state, "note": event.note}
    record(actor, f"task.{PAST[deed]}", "task", task.id, before={"state": before}, after=after)
    mails.tell_owner(actor, task, event, mails.OF_DEEDS[deed])
    return True


def question(actor: Actor, task: Task, *, reason: str) -> bool:
    """Ask the owner whether a task still makes sense; False when nothing was left to do."""
    db.session.refresh(task, with_for_update=True)
    if task.state not in TO_DO:
        return False
    event = add_history(actor, task, "questioned", reason)
    record(actor, "task.questioned", "task", task.id, after={"note": event.note})
    mails.tell_owner(actor, task, event, mails.QUESTIONED)
    return True


def reassign(  # noqa: PLR0913 - the fields of an owner
    actor: Actor,
    task: Task,
    *,
    due_on: date,
    member_id: int | None = None,
    body_id: int | None = None,
    department_id: int | None = None,
    note: str = "",
) -> None:
    """Give the task to another owner (none named: the secretariat) with a new due day; it is open again.

    Who had it until now hears that it is in other hands.
    """
    db.session.refresh(task, with_for_update=True)
    before, owner = {"state": task.state} | _told(task), Owner(member_id, body_id, department_id)
    state = check_deed(actor, task, task.state, TaskAction.REASSIGN, note)
    event = add_history(actor, task, PAST[TaskAction.REASSIGN], note)
    if owner != owner_of(task):
        mails.tell_owner(actor, task, event, mails.TAKEN_AWAY)
    task.state, task.given_by = state, giver_of(actor)
    _hand_over(task, owner, due_on)
    mails.assigned(actor, task, event)
    after = {"state": task.state, "note": note} | _told(task)
    record(actor, "task.reassigned", "task", task.id, before=before, after=after)


def _hand_over(task: Task, owner: Owner, due_on: date) -> None:
    if owner != owner_of(task) and (goal := find_goal(task.id)) is not None:
        check_goal(goal.measure, owner, judge_of(goal))
    task.member_id, task.body_id, task.department_id = owner
    task.due_on, task.asked_until, task.reminded_on = due_on, None, told_with(due_on, today_here())
    db.session.flush()


def _told(task: Task) -> dict[str, object]:
    """What the log says of a task; of its owner only what is there."""
    owner = {"member": task.member_id, "body": task.body_id, "department": task.department_id}
    named = {name: key for name, key in owner.items() if key is not None or name == "member"}
    return {"title": task.title, "due": task.due_on} | named


def _move(actor: Actor, task: Task, deed: TaskAction, note: str = "") -> None:
    db.session.refresh(task, with_for_update=True)
    before = task.state
    task.state = check_deed(actor, task, before, deed, note)
    if deed is not TaskAction.ACCEPT:
        task.asked_until = None  # nobody needs more time for what has ended
    db.session.flush()
    event = add_history(actor, task, PAST[deed], note)
    after = {"state": task.state, "note": event.note}
    record(actor, f"task.{PAST[deed]}", "task", task.id, before={"state": before}, after=after)
    if deed is TaskAction.COMPLETE and (goal := find_goal(task.id)) is not None:
        mails.ask_judge(task, goal)
    if deed in mails.OF_DEEDS:
        mails.tell_concerned(actor, task, event, mails.OF_DEEDS[deed])


def giver_of(actor: Actor) -> int | None:
    """Who is told what becomes of a task that ``actor`` gives: people of the secretariat, not the clock."""
    return actor.user_id if actor.is_staff else None


def add_history(actor: Actor, task: Task, what: str, note: str = "") -> TaskEvent:
    """One line more in the task's history."""
    event = TaskEvent(
        task_id=task.id, at=clock.now(), by=actor.signature, what=what, note=in_cluster_language(note).strip()
    )
    db.session.add(event)
    db.session.flush()
    return event
