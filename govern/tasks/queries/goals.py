"""Goals: tasks with a measure and a judge."""

from collections.abc import Collection, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, or_, select

from govern.database import fetch
from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here
from govern.tasks import signals
from govern.tasks.models import Goal, Task
from govern.tasks.queries.access import is_recorded_by, is_represented_by, shows_goal_to
from govern.tasks.queries.owners import name_of
from govern.tasks.queries.tasks import select_with_owner
from govern.tasks.rules import FROM_MEETING, TO_DO, Aim, TaskState

MOST_GOALS = 200


def get_goal(task_id: int) -> Goal:
    """Return the goal of this task, or raise NotFoundError."""
    return fetch(Goal, task_id)


def find_goal(task_id: int) -> Goal | None:
    """Return the goal of this task, or None if it is an ordinary task."""
    return db.session.get(Goal, task_id)


def needs_date(task: Task) -> bool:
    """Tell whether a task must keep a date. Only one from a meeting need not, unless it is a goal or repeats."""
    if task.source_kind != FROM_MEETING:
        return True
    whole = fetch(Task, task.parent_id) if task.parent_id else task
    return whole.series_id is not None or find_goal(task.id) is not None


def list_goals(actor: Actor) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (task, name of its owner, goal) of the goals that the actor may open, the latest due day first."""
    statement = _select_goals().where(shows_goal_to(actor)).order_by(Task.due_on.desc(), Task.id)
    return db.session.execute(statement.limit(MOST_GOALS)).all()


def has_goals(actor: Actor, readable: ColumnElement[bool]) -> bool:
    """Return whether the actor sees any goal. ``readable`` is their ``is_readable_by``, which is slow to compose."""
    # Only liaisons see goals that they cannot open.
    is_liaison = any(role.has(Role.LIAISON) for role in actor.each_role)
    is_shown = shows_goal_to(actor) if is_liaison else readable
    return has_rows(select(Task.id).join(Goal, Goal.task_id == Task.id).where(is_shown))


def is_goal_shown(actor: Actor, task: Task) -> bool:
    shown = select(Task.id).join(Goal, Goal.task_id == Task.id).where(Task.id == task.id, shows_goal_to(actor))
    return db.session.scalar(shown) is not None


def list_budget_lines(named: Collection[str], years: Collection[int] = ()) -> dict[str, str]:
    """Return labels by key: of the lines that goals have ``named``, and of all others of their years and ``years``."""
    # A line whose decision was annulled since keeps its year and code.
    titles = {key: "" for key in named if key}
    wanted = {int(key.partition("-")[0]) for key in titles}.union(years)
    if wanted and (list_titles := signals.line_titles.find()):
        titles |= list_titles(sorted(wanted))
    return {key: f"{key.replace('-', ' ', 1)} {title}".strip() for key, title in titles.items()}


def describe_aim(aim: Aim) -> list[tuple[str, str]]:
    """Return (name, value) of what a goal leads with, on its page and in emails. A value may be empty."""
    return [
        (_("How it is measured"), aim.measure),
        (_("Target"), aim.target),
        (_("Assessor"), name_of(aim.judge) or _("Secretariat")),
        (_("Budget line"), list_budget_lines([aim.budget_line]).get(aim.budget_line, "")),
    ]


def list_missed() -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (task, name of its owner, goal) of the missed goals that are not closed yet, by due day."""
    missed = _select_goals().where(Goal.met.is_(False), Goal.closed_at.is_(None))
    return db.session.execute(missed.order_by(Task.due_on, Task.id).limit(MOST_GOALS)).all()


def list_judged_by(keys: Collection[str]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (task, name of its owner, goal) of the goals that rest on one of these measurements and are not closed."""
    return db.session.execute(_select_goals().where(Goal.measurement.in_(keys), Goal.closed_at.is_(None))).all()


def _select_goals() -> Select[*tuple[Any, ...]]:
    return select_with_owner().add_columns(Goal).join(Goal, Goal.task_id == Task.id)


def list_to_judge(today: date) -> Sequence[Row[Task, Goal]]:
    return db.session.execute(
        select(Task, Goal).join(Goal, Goal.task_id == Task.id).where(awaits_judgement(today))
    ).all()


def awaits_judgement(today: date) -> ColumnElement[bool]:
    """Return the SQL condition that a goal awaits its judge. It must agree with ``rules.goal_state``."""
    ended = or_(Task.state == TaskState.DONE, and_(Task.state.in_(TO_DO), Task.due_on < today))
    return and_(Goal.met.is_(None), ended)


def awaits_finding_of(actor: Actor, today: date) -> ColumnElement[bool]:
    """Return the SQL condition that it is for the actor to say whether a goal was reached."""
    return and_(awaits_judgement(today), is_recorded_by(actor), ~is_represented_by(actor, today))


def list_measurements() -> dict[str, str]:
    """Return the results that a judge can take as the measurement of a goal, as sentences by key."""
    return dict(signals.measurements.get()(today_here()))


def describe_findings(goals: Collection[Goal]) -> dict[int, str]:
    """Return what the judges found, by task. A figure that was struck out since is no longer quoted."""
    keys = {goal.measurement for goal in goals if goal.measurement}
    struck = signals.struck_measurements.get()(keys) if keys else ()
    findings = {}
    for goal in goals:
        finding = goal.finding
        if goal.measurement in struck:
            _figure, _break, own_words = finding.partition("\n")
            warning = _("The figure used to assess this goal has been marked as wrong.")
            finding = f"{warning}\n{own_words}".strip()
        findings[goal.task_id] = finding
    return findings
