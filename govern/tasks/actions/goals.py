"""Setting goals, judging them, and closing those that were missed."""

from collections.abc import Collection
from typing import Unpack

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.tasks import signals
from govern.tasks.actions.tasks import add_history, assign_task
from govern.tasks.mails import letters
from govern.tasks.models import Goal, Task, TaskDraft
from govern.tasks.queries.access import may_judge_goal, represents_owner
from govern.tasks.queries.goals import get_goal, list_judged_by, list_measurements, list_missed
from govern.tasks.rules import Aim, Owner, TaskState, check_closing, check_goal, check_judging, goal_state


def set_goal(  # noqa: PLR0913 - the fields of a goal
    actor: Actor,
    *,
    measure: str,
    owner: Owner,
    judge: Owner,
    target: str = "",
    budget_line: str = "",
    person_id: int | None = None,
    **draft: Unpack[TaskDraft],
) -> Task:
    """Create a goal: a task whose result somebody other than its owner judges by ``measure``."""
    check_goal(measure, owner, judge)
    draft["member_id"] = owner.member_id
    draft["body_id"] = owner.body_id
    draft["department_id"] = owner.department_id
    values = Aim(measure.strip(), target.strip(), judge, budget_line).columns
    task = assign_task(actor, goal=Goal(**values), person_id=person_id, **draft)
    record(actor, "goal.set", "task", task.id, after=values)
    return task


def judge_goal(  # noqa: PLR0913 - the fields of a finding
    actor: Actor, task: Task, *, met: bool, finding: str, measurement: str = "", is_correction: bool = False
) -> None:
    """Record whether a goal was reached. That ends its task, and a missed goal goes on the assembly's agenda."""
    db.session.refresh(task, with_for_update=True)
    goal = get_goal(task.id)
    state = goal_state(task.state, task.due_on, goal, today_here())
    if measurement:
        finding = f"{_quote_measurement(measurement)}\n{finding}".strip()
    check_judging(state, finding, speaks_for_judge=may_judge_goal(actor, goal), belongs=represents_owner(actor, task))
    # A second press, or a colleague's page that is out of date, must not overwrite the finding.
    if goal.met is not None and not is_correction:
        raise RuleBrokenError(_("This goal has already been assessed. Read the result before you correct it."))
    was_missed = goal.met is False
    goal.met = met
    goal.finding = finding.strip()
    goal.measurement = measurement
    goal.judged_at = clock.now()
    goal.judged_by = actor.signature
    task.state = TaskState.DONE
    task.asked_until = None
    db.session.flush()
    event = add_history(actor, task, "met" if met else "missed", finding)
    record(actor, "goal.judged", "task", task.id, after={"met": met, "finding": goal.finding})
    if met:
        letters.tell_both_sides(actor, task, event, letters.MET)
    else:
        letters.tell_both_sides(actor, task, event, letters.MISSED)
    if was_missed or not met:
        signals.missed_goals_changed.send(actor)


def _quote_measurement(key: str) -> str:
    # The finding keeps the words of the result, so it is in the cluster's language like the rest of the record.
    with translated_for():
        sentence = str(list_measurements().get(key, ""))
    if not sentence:
        raise RuleBrokenError(_("That result is no longer available. Choose another, or describe what you measured."))
    return sentence


def follow_measurements(actor: Actor, keys: Collection[str], *, is_struck: bool, occasion: int) -> None:
    """Tell the judges who took these results that they are struck out or restored, and renew the missed goals."""
    for row in list_judged_by(keys):
        letters.tell_judge_of_strike(row.Task, row.Goal, is_struck=is_struck, occasion=occasion)
    if any(row.Goal.measurement for row in list_missed()):
        signals.missed_goals_changed.send(actor)


def close_missed_goal(actor: Actor, task: Task, *, reason: str) -> None:
    """Stop following up a missed goal, so that it no longer comes back to the assembly."""
    db.session.refresh(task, with_for_update=True)
    goal = get_goal(task.id)
    check_closing(actor, goal_state(task.state, task.due_on, goal, today_here()), reason)
    goal.closed_at = clock.now()
    goal.closed_by = actor.signature
    goal.closed_why = reason.strip()
    db.session.flush()
    event = add_history(actor, task, "closed", reason)
    record(actor, "goal.closed", "task", task.id, after={"reason": goal.closed_why})
    letters.tell_both_sides(actor, task, event, letters.CLOSED)
    signals.missed_goals_changed.send(actor)
