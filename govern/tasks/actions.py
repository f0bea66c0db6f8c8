"""What is done to tasks. Each action: check, change, write the history, record."""

from collections import defaultdict
from datetime import date
from typing import Any, Unpack

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.queries import list_seats
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, in_cluster_language, today_here
from govern.tasks import mails, queries, signals
from govern.tasks.mails.readers import Reader, readers_of
from govern.tasks.models import Goal, Task, TaskDraft, TaskEvent
from govern.tasks.queries import find_goal, get_goal, tasks_of
from govern.tasks.rules import (
    TO_DO,
    TRANSITIONS,
    Owner,
    TaskAction,
    TaskState,
    check_action,
    check_asking,
    check_closing,
    check_comment,
    check_goal,
    check_judging,
    check_title,
    goal_state,
    judge_of,
    may_answer,
    may_assign,
    may_report,
    owner_of,
    reminder_due,
    told_with,
)

# --- The life of a task. Each action: check, change, write the history, record.

PAST = {
    TaskAction.ACCEPT: "accepted",
    TaskAction.DECLINE: "declined",
    TaskAction.COMPLETE: "done",
    TaskAction.REOPEN: "reopened",
    TaskAction.CANCEL: "cancelled",
    TaskAction.REASSIGN: "reassigned",
}


def assign_task(
    actor: Actor,
    *,
    source_kind: str = "",
    source_id: int | None = None,
    source_label: str = "",
    **draft: Unpack[TaskDraft],
) -> Task:
    """Give a task, and tell the people who answer for its owner; raise RuleBrokenError without a title.

    ``source_kind`` and ``source_id`` name where it was decided, ``source_label`` says it in words. Who may assign is
    decided by the caller (secretariat, or a rule of another package).
    """
    check_title(draft["title"])
    task = Task(**draft, source_kind=source_kind, source_id=source_id, given_by=giver_of(actor), created_at=clock.now())
    task.title, task.detail = (in_cluster_language(text).strip() for text in (task.title, task.detail or ""))
    task.source_label, task.reminded_on = in_cluster_language(source_label), told_with(task.due_on, today_here())
    db.session.add(task)
    db.session.flush()
    mails.assigned(actor, task, add_history(actor, task, "assigned"))
    record(actor, "task.assigned", "task", task.id, after=_audit_values(task) | {"source": [source_kind, source_id]})
    return task


def relabel_tasks(source_kind: str, source_id: int, label: str) -> None:
    for task, _owner in tasks_of(source_kind, source_id):
        task.source_label = label
    db.session.flush()


def accept(actor: Actor, task: Task) -> None:
    _move(actor, task, TaskAction.ACCEPT)


def decline(actor: Actor, task: Task, *, reason: str) -> None:
    """The owner refuses with a reason; the secretariat then reassigns or cancels."""
    _move(actor, task, TaskAction.DECLINE, reason)


def complete(actor: Actor, task: Task, *, note: str = "") -> None:
    """It is done; ``note`` says where the result is."""
    _move(actor, task, TaskAction.COMPLETE, note)


def reopen(actor: Actor, task: Task, *, reason: str) -> None:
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
    before = _audit_values(task)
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
    record(actor, "task.corrected", "task", task.id, before=before, after=_audit_values(task))


def drop(actor: Actor, task: Task, *, reason: str, action: TaskAction = TaskAction.CANCEL) -> bool:
    """Cancel a task whose ground has gone, whoever acts, and tell its owner; False when nothing was left to do.

    ``action``: TaskAction.COMPLETE for one that is met by what happened elsewhere.
    """
    db.session.refresh(task, with_for_update=True)
    before = task.state
    allowed, task_state = TRANSITIONS[action]
    if before not in allowed:
        return False
    task.state, task.asked_until = task_state, None
    db.session.flush()
    event = add_history(actor, task, PAST[action], reason)
    after = {"state": task.state, "note": event.note}
    record(actor, f"task.{PAST[action]}", "task", task.id, before={"state": before}, after=after)
    mails.tell_owner(actor, task, event, mails.OF_ACTIONS[action])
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
    before, owner = {"state": task.state} | _audit_values(task), Owner(member_id, body_id, department_id)
    state = check_action(actor, task, task.state, TaskAction.REASSIGN, note)
    event = add_history(actor, task, PAST[TaskAction.REASSIGN], note)
    if owner != owner_of(task):
        mails.tell_owner(actor, task, event, mails.TAKEN_AWAY)
    task.state, task.given_by = state, giver_of(actor)
    _hand_over(task, owner, due_on)
    mails.assigned(actor, task, event)
    after = {"state": task.state, "note": note} | _audit_values(task)
    record(actor, "task.reassigned", "task", task.id, before=before, after=after)


def _hand_over(task: Task, owner: Owner, due_on: date) -> None:
    if owner != owner_of(task) and (goal := find_goal(task.id)) is not None:
        check_goal(goal.measure, owner, judge_of(goal))
    task.member_id, task.body_id, task.department_id = owner
    task.due_on, task.asked_until, task.reminded_on = due_on, None, told_with(due_on, today_here())
    db.session.flush()


def _audit_values(task: Task) -> dict[str, object]:
    """What the log says of a task; of its owner only what is there."""
    owner = {"member": task.member_id, "body": task.body_id, "department": task.department_id}
    named = {name: key for name, key in owner.items() if key is not None or name == "member"}
    return {"title": task.title, "due": task.due_on} | named


def _move(actor: Actor, task: Task, action: TaskAction, note: str = "") -> None:
    db.session.refresh(task, with_for_update=True)
    before = task.state
    task.state = check_action(actor, task, before, action, note)
    if action is not TaskAction.ACCEPT:
        task.asked_until = None  # nobody needs more time for what has ended
    db.session.flush()
    event = add_history(actor, task, PAST[action], note)
    after = {"state": task.state, "note": event.note}
    record(actor, f"task.{PAST[action]}", "task", task.id, before={"state": before}, after=after)
    if action is TaskAction.COMPLETE and (goal := find_goal(task.id)) is not None:
        mails.ask_judge(task, goal)
    if action in mails.OF_ACTIONS:
        mails.tell_concerned(actor, task, event, mails.OF_ACTIONS[action])


def giver_of(actor: Actor) -> int | None:
    """Who is told what becomes of a task that ``actor`` gives: people of the secretariat, not the clock."""
    return actor.user_id if actor.is_staff else None


def add_history(actor: Actor, task: Task, what: str, note: str = "") -> TaskEvent:
    event = TaskEvent(
        task_id=task.id, at=clock.now(), by=actor.signature, what=what, note=in_cluster_language(note).strip()
    )
    db.session.add(event)
    db.session.flush()
    return event


# --- What is said about a task while it runs: more time, asked for and answered, and comments.


def ask_longer(actor: Actor, task: Task, *, until: date, reason: str) -> None:
    db.session.refresh(task, with_for_update=True)
    if not may_answer(actor, task):
        raise NotAllowedError(_("Only the owner of a task can ask for more time."))
    check_asking(task.state, task.due_on, until, today_here(), reason)
    task.asked_until = until
    db.session.flush()
    event = add_history(actor, task, "asked_longer", reason)
    record(actor, "task.asked_longer", "task", task.id, after={"until": until, "reason": event.note})
    mails.tell_givers(actor, task, event, mails.ASKED_LONGER)


def answer_longer(actor: Actor, task: Task, *, granted: bool, reason: str = "") -> None:
    """Agree to the later day by one press, or keep the one that stands and say why."""
    db.session.refresh(task, with_for_update=True)
    if not may_assign(actor):
        raise NotAllowedError(_("Only the secretariat can give more time."))
    if task.asked_until is None:
        raise RuleBrokenError(_("Nobody is asking for more time, or it has already been answered."))
    if not granted and not reason.strip():
        raise RuleBrokenError(_("Say why the due day does not change. The owner reads it."))
    before = {"due": task.due_on}
    if granted:
        task.due_on, task.reminded_on = task.asked_until, told_with(task.asked_until, today_here())
    task.asked_until = None
    db.session.flush()
    until = _("Until the end of %(day)s", day=task.due_on)
    event = add_history(actor, task, "longer" if granted else "not_longer", until if granted else reason)
    after = {"due": task.due_on, "reason": event.note}
    record(actor, "task.answered_longer", "task", task.id, before=before, after=after)
    mails.tell_owner(actor, task, event, mails.LONGER if granted else mails.NOT_LONGER)


def comment(actor: Actor, task: Task, text: str) -> None:
    """A word between the owner and the secretariat, kept in the history; the other side is told."""
    if not may_report(actor, task):
        raise NotAllowedError(_("Only the owner of a task and the secretariat can comment on it."))
    check_comment(text)
    event = add_history(actor, task, "comment", text)
    record(actor, "task.commented", "task", task.id, after={"text": event.note})
    if actor.is_staff:
        mails.tell_owner(actor, task, event, mails.COMMENT)
    else:
        mails.tell_givers(actor, task, event, mails.COMMENT)


# --- Goals: set with a measure and a judge, judged, and closed when they were missed.


def set_goal(actor: Actor, *, measure: str, owner: Owner, judge: Owner, **draft: Unpack[TaskDraft]) -> Task:
    """A task whose result somebody else judges by ``measure``; RuleBrokenError where one of these is missing."""
    check_goal(measure, owner, judge)
    draft["member_id"], draft["body_id"], draft["department_id"] = owner
    task = assign_task(actor, **draft)
    keys: dict[str, Any] = {f"judge_{name}": key for name, key in judge._asdict().items()}
    goal = Goal(task_id=task.id, measure=measure.strip(), **keys)
    db.session.add(goal)
    db.session.flush()
    record(actor, "goal.set", "task", task.id, after={"measure": goal.measure} | keys)
    return task


def judge_goal(actor: Actor, task: Task, *, met: bool, finding: str) -> None:
    """The judge says what the measure shows; the task is over, and what was missed is followed up."""
    db.session.refresh(task, with_for_update=True)
    goal = get_goal(task.id)
    state = goal_state(task.state, task.due_on, goal, today_here())
    owner = owner_of(task)
    seats = {seat.id for seat in list_seats(owner.body_id)} if owner.body_id else set()
    belongs = owner.member_id in actor.members or bool(seats & actor.seats)
    check_judging(actor, judge_of(goal), state, finding, belongs=belongs)
    goal.met, goal.finding, goal.judged_at, goal.judged_by = met, finding.strip(), clock.now(), actor.signature
    task.state, task.asked_until = TaskState.DONE, None
    db.session.flush()
    event = add_history(actor, task, "met" if met else "missed", finding)
    record(actor, "goal.judged", "task", task.id, after={"met": met, "finding": goal.finding})
    mails.tell_judged(actor, task, event, mails.MET if met else mails.MISSED)
    if not met:
        signals.missed_goals_changed.send(actor)


def close_goal(actor: Actor, task: Task, *, reason: str) -> None:
    db.session.refresh(task, with_for_update=True)
    goal = get_goal(task.id)
    check_closing(actor, goal_state(task.state, task.due_on, goal, today_here()), reason)
    goal.closed_at, goal.closed_by, goal.closed_why = clock.now(), actor.signature, reason.strip()
    db.session.flush()
    event = add_history(actor, task, "closed", reason)
    record(actor, "goal.closed", "task", task.id, after={"reason": goal.closed_why})
    mails.tell_judged(actor, task, event, mails.CLOSED)
    signals.missed_goals_changed.send(actor)


# --- Remind the owners of tasks: before the day, on the day after, then weekly, all of a reader's tasks in one mail.


def remind_of_tasks(_arguments: object = None) -> None:
    """Daily job. An owner whose turn it is for one task hears of all that are late or nearly due, and then of none for
    a week; what waits for more time is left out. The judge of a goal is asked once."""
    cluster = find_cluster()
    if cluster is None:  # not founded yet: the worker runs before that as well
        return
    today = clock.today(cluster.zone)
    _ask_judges(today)
    tasks: defaultdict[Owner, list[Task]] = defaultdict(list)
    for task in queries.list_pressing(today):
        tasks[owner_of(task)].append(task)
    letters: defaultdict[int, list[tuple[Task, Reader]]] = defaultdict(list)
    for pressing in tasks.values():
        if not any(reminder_due(task.due_on, task.reminded_on, today) for task in pressing):
            continue
        for task in pressing:
            for key, reader in readers_of(task).items():
                letters[key].append((task, reader))
            task.reminded_on = today
    db.session.flush()
    for listed in letters.values():
        mails.remind(listed, today)


def _ask_judges(today: date) -> None:
    for task, goal in queries.list_to_judge(today):
        mails.ask_judge(task, goal)
