"""Finding, listing and counting tasks."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, time
from enum import StrEnum
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, false, func, or_, select

from govern.database import fetch, holds_text
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.bodies.models import Body
from govern.people.members.queries.register import member_card
from govern.services.attachments.queries import PaperVersions, group_versions, with_papers
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here
from govern.tasks.models import Goal, Task, TaskEvent
from govern.tasks.queries.access import belongs_to, has_part_for, is_followed_by, is_left_to, is_readable_by
from govern.tasks.rules import ENDED, SOON, TO_DO, Owner, TaskState, may_read_tasks
from govern.tasks.signals import Sources

STATES = select(Task.id, Task.state, Task.source_kind, Task.source_id).subquery("task_states")
"""Key, state and source of every task, for others to join."""
OWNER: ColumnElement[Any] = func.coalesce(
    member_card.c.name, Body.name, Department.name, func.nullif(Task.circle_name, "")
)
"""Whom a task belongs to or who shares it, None for the secretariat."""
DUE_ORDER = func.coalesce(Task.due_on, date.max)
"""Sorts a task without a date last. SQLite and PostgreSQL put NULL at opposite ends."""
_IS_MISSED_GOAL = select(Goal.task_id).where(Goal.task_id == Task.id, Goal.met.is_(False)).correlate(Task).exists()
COUNTS_AS_DONE = and_(Task.state == TaskState.DONE, ~_IS_MISSED_GOAL)
"""What figures count as done. A finding also ends the task of a goal that was missed."""


class Show(StrEnum):
    TO_DO = "to_do"
    OVERDUE = "overdue"
    DONE = "done"
    DECLINED = "declined"
    ALL = "all"


def get_task(task_id: int) -> Task:
    """Return the task, or raise NotFoundError."""
    return fetch(Task, task_id)


def matches(words: str) -> ColumnElement[bool]:
    return holds_text(words, Task.title, OWNER)


def found_tasks(actor: Actor, words: str, sources: Sources) -> Select[*tuple[Any, ...]]:
    """Select id, title, due day and owner of the tasks that the actor may open with ``words`` in title or owner."""
    found = select_with_owner().with_only_columns(Task.id, Task.title, Task.due_on, OWNER.label("owner"))
    return found.where(is_readable_by(actor, sources), stands_once(actor), matches(words))


def stands_once(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that leaves one row of each shared task.

    That is the task itself for those who follow it or have no part in it, and its own part for an owner.
    """
    followed = is_followed_by(actor)
    return or_(and_(followed, Task.parent_id.is_(None)), and_(~followed, ~has_part_for(actor)))


def tasks_late(actor: Actor, today: date) -> Select[int]:
    """Select the number of overdue tasks that the actor may open."""
    is_overdue = conditions_of(Show.OVERDUE, today)
    return select(func.count(Task.id)).where(is_readable_by(actor), stands_once(actor), *is_overdue)


def tasks_from(sources: Mapping[str, Collection[int]]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (task, name of its owner) of the tasks that came from these objects (ids by kind), by due day.

    A shared task comes without its parts.
    """
    came = [and_(Task.source_kind == kind, Task.source_id.in_(keys)) for kind, keys in sources.items() if keys]
    if not came:
        return []
    statement = select_with_owner().where(or_(*came), Task.parent_id.is_(None))
    return db.session.execute(statement.order_by(DUE_ORDER, Task.id)).all()


def tasks_of(source_kind: str, *source_ids: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (task, name of its owner) of the tasks that came from these objects of one kind, by due day."""
    return tasks_from({source_kind: source_ids})


def list_owed(user_id: int, owners: Collection[Owner]) -> Sequence[Task]:
    """Return the tasks that a person who answers for these owners still has to do, by due day."""
    conditions = [belongs_to(owner) for owner in owners]
    statement = select(Task).where(Task.state.in_(TO_DO), or_(false(), *conditions), is_left_to(user_id, today_here()))
    return db.session.scalars(statement.order_by(DUE_ORDER, Task.id)).all()


def read_task(task: Task) -> tuple[list[TaskEvent], Sequence[PaperVersions]]:
    """Return the history of a task, oldest first, and the papers that are attached to it."""
    events = select(TaskEvent).where(TaskEvent.task_id == task.id).order_by(TaskEvent.id)
    rows = db.session.execute(with_papers(events, "task", TaskEvent.task_id)).all()
    papers = group_versions(dict.fromkeys(paper for _event, paper in rows))
    return list(dict.fromkeys(event for event, _paper in rows)), papers.get(task.id, ())


def list_readable(actor: Actor, which: ColumnElement[bool]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (task, name of its owner) of the tasks that match ``which`` and that the actor may open, by due day."""
    if not may_read_tasks(actor):
        return []
    return db.session.execute(
        select_with_owner().where(which, is_readable_by(actor)).order_by(DUE_ORDER, Task.id)
    ).all()


def list_pressing(today: date) -> Sequence[Task]:
    """Return the tasks that are late or due within three days. Where more time is asked for, that day counts."""
    due = func.coalesce(Task.asked_until, Task.due_on)
    statement = select(Task).where(Task.state.in_(TO_DO), Task.circle == "", due <= today + SOON)
    statement = statement.where(Task.due_on.is_not(None), ~Task.unannounced)
    return db.session.scalars(statement.order_by(DUE_ORDER, Task.id)).all()


def list_unannounced(*which: ColumnElement[bool]) -> Sequence[Task]:
    return db.session.scalars(select(Task).where(Task.unannounced, *which).order_by(Task.id)).all()


def select_with_owner() -> Select[*tuple[Any, ...]]:
    return (
        select(Task, OWNER.label("owner"))
        .outerjoin(member_card, member_card.c.id == Task.member_id)
        .outerjoin(Body, Body.id == Task.body_id)
        .outerjoin(Department, Department.id == Task.department_id)
    )


def conditions_of(show: Show, today: date) -> Sequence[ColumnElement[bool]]:
    """Return the SQL conditions of a view of the list. "Overdue" must agree with ``rules.is_overdue``."""
    if show is Show.TO_DO:
        return (Task.state.in_(TO_DO),)
    if show is Show.OVERDUE:
        return (Task.state.in_(TO_DO), Task.due_on < today)
    if show is Show.DONE:
        return (Task.state == TaskState.DONE,)
    if show is Show.DECLINED:
        return (Task.state.in_(ENDED - {TaskState.DONE}),)
    return ()


def counts_between(first: date, last: date) -> ColumnElement[bool]:
    """Return the SQL condition that a task counts in the figures of a period, because it was due then.

    One without a date is never late. So it counts only once it is done, for the day on which it was given.
    """
    zone = get_cluster().zone
    was_given = Task.created_at.between(clock.start_of_day(first, zone), clock.at_local(last, time.max, zone))
    is_done_undated = and_(Task.due_on.is_(None), Task.state == TaskState.DONE, was_given)
    return or_(Task.due_on.between(first, last), is_done_undated)


def tasks_done(member_id: int, first: date, last: date) -> Select[int, int]:
    """Select one row, (done, given), for a member's tasks due in a period. Declined and cancelled ones are left out."""
    given = Task.state.not_in((TaskState.DECLINED, TaskState.CANCELLED))
    done = func.count().filter(COUNTS_AS_DONE)
    return select(done.label("done"), func.count().filter(given).label("given")).where(
        Task.member_id == member_id, counts_between(first, last)
    )
