"""The list of tasks: its filters, what needs the reader, and its counts."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, Select, and_, case, false, func, literal, or_, select, tuple_
from sqlalchemy.orm import aliased, undefer

from govern.database import in_year
from govern.database.alphabet import sort_key
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.people.accounts.models import User
from govern.services.cluster.queries import get_cluster, today_here
from govern.tasks import signals
from govern.tasks.models import Goal, Task, TaskSeries
from govern.tasks.queries.access import (
    PART,
    belongs_to,
    came_from,
    has_part_for,
    is_followed_by,
    is_given_by,
    is_owned_by,
    is_readable_by,
)
from govern.tasks.queries.goals import awaits_finding_of
from govern.tasks.queries.leavers import has_person_left, is_taken_over
from govern.tasks.queries.tasks import DUE_ORDER, OWNER, Show, conditions_of, matches, select_with_owner, stands_once
from govern.tasks.rules import SECRETARIAT, TO_DO, Owner, TaskState, answers_for, may_read_all_tasks

MOST_MEETINGS = 50
PARENT = aliased(Task, name="parent")


@dataclass(frozen=True, slots=True)
class TaskFilter:
    """``mine``: only the reader's own tasks, and goals that she has to judge. ``year``: in which they are due.

    ``after``: (due day, id) of the last row already shown; ``past_needs``: that row did not need the reader.
    ``each_owner``: the parts of a shared task stand in its place, for those who follow it.
    """

    mine: bool = True
    show: Show = Show.TO_DO
    q: str = ""
    after: tuple[date, int] | None = None
    past_needs: bool = False
    year: int | None = None
    owner: Owner | None = None
    meeting_id: int | None = None
    each_owner: bool = False

    @property
    def newest_first(self) -> bool:
        """Whether the latest due day comes first, as it does in the views of tasks that are over."""
        return self.show not in {Show.TO_DO, Show.OVERDUE}

    @property
    def grouped(self) -> bool:
        """Whether what needs the reader comes first."""
        return self.show is Show.TO_DO


class TaskCounts(NamedTuple):
    """How many rows are still to do: the reader's own, and all that it may open."""

    mine: int
    total: int


def list_tasks(
    actor: Actor,
    wanted: TaskFilter,
    *,
    today: date,
    size: int | None = None,
    readable: ColumnElement[bool] | None = None,
) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the rows of ``select_rows`` that the actor may open and the filter asks for, by due day.

    Each says in ``needs_reader`` whether it waits for the actor. With a ``size``, one row more than that is returned
    if there is another page. Pass ``readable``, the actor's ``is_readable_by``, if you have it.
    """
    if readable is None:
        readable = is_readable_by(actor)
    needs = _needs(actor, today)
    statement = select_rows().add_columns(needs.label("needs_reader"))
    statement = statement.where(readable, *_filter_conditions(actor, wanted, needs, today))
    if wanted.after is not None:
        statement = statement.where(_follows(wanted.after, wanted, needs))
    if wanted.grouped:
        statement = statement.order_by(needs.desc())
    if wanted.newest_first:
        statement = statement.order_by(DUE_ORDER.desc(), Task.id.desc())
    else:
        statement = statement.order_by(DUE_ORDER.asc(), Task.id.asc())
    if size is not None:
        statement = statement.limit(size + 1)
    return db.session.execute(statement).all()


def select_rows() -> Select[*tuple[Any, ...]]:
    """Select task, ``owner`` and ``person``, ``months`` while it repeats, and its parts: ``done`` of ``given``.

    ``unfinished``: the parts that are still to do. ``taken_over``: the secretariat does it for a member that has left.
    ``person_left``: whom it names no longer acts for its owner. ``met``: the finding, if it is a goal.
    """
    parts = select(func.count()).select_from(PART).where(PART.parent_id == Task.id)
    done = parts.where(PART.state == TaskState.DONE).scalar_subquery()
    given = parts.where(PART.state != TaskState.CANCELLED).scalar_subquery()
    unfinished = parts.where(PART.state.in_(TO_DO)).scalar_subquery()
    person = func.coalesce(User.name, func.nullif(Task.outsider, ""))
    met = select(Goal.met).where(Goal.task_id == Task.id).correlate(Task).scalar_subquery()
    series_id = func.coalesce(Task.series_id, PARENT.series_id)
    return (
        select_with_owner()
        .add_columns(person.label("person"), TaskSeries.months, done.label("done"), given.label("given"))
        .add_columns(unfinished.label("unfinished"), is_taken_over(today_here()).label("taken_over"))
        .add_columns(has_person_left(today_here()).label("person_left"))
        .add_columns(met.label("met"))
        .outerjoin(User, User.id == Task.person_id)
        .outerjoin(PARENT, PARENT.id == Task.parent_id)
        .outerjoin(TaskSeries, and_(TaskSeries.id == series_id, TaskSeries.stopped_on.is_(None)))
        .options(undefer(Task.managing_body_id))
    )


def list_rows(*which: ColumnElement[bool]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the rows of ``select_rows`` that meet the conditions, by due day."""
    return db.session.execute(select_rows().where(*which).order_by(DUE_ORDER, Task.id)).all()


def get_row(task_id: int) -> Row[*tuple[Any, ...]]:
    """Return one row of ``select_rows``, or raise NotFoundError."""
    found = db.session.execute(select_rows().where(Task.id == task_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def list_part_rows(task: Task) -> list[Row[*tuple[Any, ...]]]:
    """Return the rows of a shared task's parts: first those that are not finished, then by name."""
    rows = db.session.execute(select_rows().where(Task.parent_id == task.id)).all()
    finished = {TaskState.DONE, TaskState.CANCELLED}
    return sorted(rows, key=lambda row: (row.Task.state in finished, sort_key(row.person or row.owner)))


def _needs(reader: Actor, today: date) -> ColumnElement[bool]:
    return or_(*(_needs_role(role, today) for role in reader.each_role))


def _needs_role(actor: Actor, today: date) -> ColumnElement[bool]:
    """Return the SQL condition, never NULL, that a task waits for an answer of the actor.

    That is a task that awaits its giver, or a goal to judge.
    """
    if not actor.is_staff and answers_for(actor) == SECRETARIAT:
        return literal(0) == 1
    to_decide = and_(is_given_by(actor), awaits_giver(today))
    return case((or_(to_decide, _is_to_judge(actor, today)), 1), else_=0) == 1


def _is_to_judge(actor: Actor, today: date) -> ColumnElement[bool]:
    goals = select(Goal.task_id).where(Goal.task_id == Task.id, awaits_finding_of(actor, today))
    return goals.correlate(Task).exists()


def _is_mine(actor: Actor, wanted: TaskFilter, today: date) -> ColumnElement[bool]:
    if wanted.grouped:
        return or_(and_(is_owned_by(actor), Task.state.in_(TO_DO)), _is_to_judge(actor, today))
    return is_owned_by(actor)


def awaits_giver(today: date) -> ColumnElement[bool]:
    """Return the SQL condition that a task was declined, needs more time, or names somebody who has left."""
    asks_for_time = and_(Task.state.in_(TO_DO), Task.asked_until.is_not(None))
    return or_(asks_for_time, Task.state == TaskState.DECLINED, has_person_left(today))


def _filter_conditions(
    actor: Actor, wanted: TaskFilter, needs: ColumnElement[bool], today: date
) -> list[ColumnElement[bool]]:
    conditions = list(conditions_of(wanted.show, today))
    waits = needs if wanted.grouped else false()
    if wanted.grouped:
        conditions = [or_(*conditions, waits)]
    if wanted.mine:
        conditions.append(or_(*(_is_mine(role, wanted, today) for role in actor.each_role)))
        if actor.other_roles and any(may_read_all_tasks(role) for role in actor.each_role):
            # A task that a conflict keeps from a seat does not become the reader's own because an office may read it.
            own = [_is_mine(role, wanted, today) & is_readable_by(role) for role in actor.each_role]
            conditions.append(or_(*own))
    elif wanted.each_owner:
        conditions.append(or_(Task.circle == "", and_(~is_followed_by(actor), ~has_part_for(actor))))
    elif wanted.owner is None:
        conditions.append(or_(stands_once(actor), waits))
    if wanted.owner is not None:
        conditions.append(belongs_to(wanted.owner))
    if wanted.meeting_id is not None:
        items = signals.meeting_items.get()().subquery()
        of_meeting = select(items.c.item_id).where(items.c.meeting_id == wanted.meeting_id)
        conditions.append(came_from({"agenda_item": of_meeting}))
    if wanted.q:
        conditions.append(matches(wanted.q))
    if wanted.year is not None:
        zone = get_cluster().zone
        was_given_undated = and_(Task.due_on.is_(None), in_year(Task.created_at, wanted.year, zone))
        conditions.append(or_(in_year(Task.due_on, wanted.year, zone), was_given_undated))
    return conditions


def _follows(after: tuple[date, int], wanted: TaskFilter, needs: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the SQL condition that a row comes after the last one shown."""
    position = tuple_(DUE_ORDER, Task.id)
    last_due_on, last_id = after
    last_shown = tuple_(literal(last_due_on), literal(last_id))
    if wanted.newest_first:
        return position < last_shown
    if not wanted.grouped:
        return position > last_shown
    if wanted.past_needs:
        return and_(~needs, position > last_shown)
    return or_(~needs, position > last_shown)


def count_tasks(actor: Actor, readable: ColumnElement[bool]) -> TaskCounts:
    """Count the rows on which the two tabs of the list open. ``readable`` is the actor's ``is_readable_by``."""
    today = today_here()
    needs = _needs(actor, today)
    mine = func.count().filter(*_filter_conditions(actor, TaskFilter(), needs, today))
    total = func.count().filter(*_filter_conditions(actor, TaskFilter(mine=False), needs, today))
    statement = select(mine, total).select_from(Task).where(readable)
    return TaskCounts(*db.session.execute(statement).one())


def list_listed_owners(readable: ColumnElement[bool]) -> list[tuple[Owner, str | None]]:
    """Return, by name, the owners of the tasks that are ``readable``. The secretariat has no name and comes first."""
    owners = select_with_owner().with_only_columns(Task.member_id, Task.body_id, Task.department_id, OWNER)
    rows = db.session.execute(owners.where(readable, Task.circle == "").distinct())
    found = [(Owner(member_id, body_id, department_id), name) for member_id, body_id, department_id, name in rows]
    return sorted(found, key=lambda each: sort_key(each[1] or ""))


def list_listed_meetings(readable: ColumnElement[bool]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return (meeting_id, title, starts_at) of the latest meetings that gave a task which is ``readable``."""
    items = signals.meeting_items.get()().subquery()
    gave_tasks = select(Task.source_id).where(Task.source_kind == "agenda_item", readable)
    statement = select(items.c.meeting_id, items.c.title, items.c.starts_at).where(items.c.item_id.in_(gave_tasks))
    return db.session.execute(statement.distinct().order_by(items.c.starts_at.desc()).limit(MOST_MEETINGS)).all()
