"""Goals: set with a measure and a judge, judged, and closed when they were missed."""

from datetime import date
from typing import Any

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.bodies.queries import list_seats
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks import signals
from govern.tasks.actions import mails
from govern.tasks.actions.life import add_history, assign_task
from govern.tasks.models import Goal, Task
from govern.tasks.queries import get_goal
from govern.tasks.rules import (
    Owner,
    TaskState,
    check_closing,
    check_goal,
    check_judging,
    goal_state,
    judge_of,
    owner_of,
)


def set_goal(  # noqa: PLR0913 - the fields of a goal
    actor: Actor, *, title: str, measure: str, due_on: date, owner: Owner, judge: Owner, detail: str = ""
) -> Task:
    """A task whose result somebody else judges by ``measure``; RuleBrokenError where one of these is missing."""
    check_goal(measure, owner, judge)
    task = assign_task(actor, title=title, due_on=due_on, detail=detail, **owner._asdict())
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
    """A goal that was missed is followed up no longer."""
    db.session.refresh(task, with_for_update=True)
    goal = get_goal(task.id)
    check_closing(actor, goal_state(task.state, task.due_on, goal, today_here()), reason)
    goal.closed_at, goal.closed_by, goal.closed_why = clock.now(), actor.signature, reason.strip()
    db.session.flush()
    event = add_history(actor, task, "closed", reason)
    record(actor, "goal.closed", "task", task.id, after={"reason": goal.closed_why})
    mails.tell_judged(actor, task, event, mails.CLOSED)
    signals.missed_goals_changed.send(actor)
