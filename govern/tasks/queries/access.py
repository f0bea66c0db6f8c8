"""Whose a task is, and who may open it. A task reveals no more than the meeting, vote or review it came from."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, and_, false, func, literal, or_, select, true
from sqlalchemy.orm import aliased

from govern.database.roles import in_any_role
from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import has_left, in_office_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.tasks import signals
from govern.tasks.models import Goal, Task
from govern.tasks.queries.leavers import has_person_left
from govern.tasks.rules import (
    SECRETARIAT,
    Owner,
    answers_for,
    chaired_body_id,
    may_follow_task,
    may_read_all_tasks,
    may_read_tasks,
    may_read_tasks_of_others,
    stands_for,
)
from govern.tasks.signals import Sources

PART = aliased(Task, name="part")
"""The parts of a shared task, in a statement that is about the task itself."""


class Reach(NamedTuple):
    """Whether somebody may open a task, and the meeting, vote or review that it came from."""

    opens_task: bool
    opens_source: bool


def find_reach(actor: Actor, task: Task) -> Reach:
    """Return whether the actor may open the task and its source. An owner may well see the task but not its source."""
    if actor.is_staff and not actor.heeds_conflicts:
        return Reach(opens_task=True, opens_source=True)
    sources = signals.readable_sources.get()(actor)
    opens_source: ColumnElement[bool] = false()
    if task.source_kind in sources.open:
        opens_source = literal(task.source_id).in_(sources.open[task.source_kind])
    opens_task: ColumnElement[bool] = true()
    if not _reads_every_task(actor):
        opens_task = literal(task.id).in_(readable_tasks(actor, sources))
    task_is_open, source_is_open = db.session.execute(select(opens_task, opens_source)).one()
    return Reach(bool(task_is_open), bool(source_is_open))


@in_any_role
def is_owned_by(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that a task is the actor's own in its present role: it names her, or nobody."""
    today = today_here()
    if actor.is_staff:
        # The tasks of a member that has left fall to the secretariat.
        is_own = and_(belongs_to(SECRETARIAT), is_left_to(actor.user_id, today))
        return or_(is_own, has_left(Task.member_id, today))
    return and_(is_answered_by(actor), is_left_to(actor.user_id, today))


def is_left_to(user_id: int, today: date) -> ColumnElement[bool]:
    """Return the SQL condition that a task of the person's organisation is not a colleague's to do."""
    falls_to_colleagues = and_(Task.member_id.is_not(None), has_person_left(today))
    return or_(Task.person_id.is_(None), Task.person_id == user_id, falls_to_colleagues)


def is_answered_by(actor: Actor, task: Any = Task) -> ColumnElement[bool]:
    """Return the SQL condition that a task is the actor's own, or one on which it can stand in for a colleague."""
    names_owner = _names(stands_for(actor), (task.member_id, task.body_id, task.department_id))
    return and_(names_owner, is_open_to_person(actor.user_id, task))


def is_open_to_person(user_id: int, task: Any = Task) -> ColumnElement[bool]:
    """Return the SQL condition that a task is not for another person alone. See ``rules.is_personal``."""
    return or_(task.person_id.is_(None), task.member_id.is_not(None), task.person_id == user_id)


@in_any_role
def has_part_for(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that a task is shared, and one of its parts is the actor's own."""
    return Task.id.in_(select(PART.parent_id).where(PART.parent_id.is_not(None), is_answered_by(actor, PART)))


@in_any_role
def is_given_by(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor speaks for a task's giver. See ``rules.speaks_for_giver``."""
    if actor.is_staff:
        return true()
    body_id = chaired_body_id(actor)
    if body_id is None:
        return false()
    return and_(Task.chair_body_id.is_not(None), Task.chair_body_id == body_id)


@in_any_role
def is_followed_by(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor follows a task. It must agree with ``rules.may_follow_task``."""
    return true() if may_read_all_tasks(actor) else is_given_by(actor)


def readable_tasks(actor: Actor, sources: Sources) -> Select[int]:
    """Select the ids of the tasks that the actor may open: its own, those of ``sources``, and goals.

    A task without a source, and the part of a shared one, open only to their owner and to those who manage them.
    """
    if _reads_every_task(actor):
        return select(Task.id)
    if may_read_all_tasks(actor):
        return select(Task.id).where(~came_from(sources.conflicts))
    if not may_read_tasks_of_others(actor):
        judged = select(Goal.task_id).where(is_judged_by(actor))
        return select(Task.id).where(or_(is_answered_by(actor), Task.id.in_(judged)))
    is_own = or_(is_answered_by(actor), has_part_for(actor))
    if (body_id := chaired_body_id(actor)) is not None:
        is_own |= Task.managing_body_id == body_id
    # A conflict of interest keeps a person from a task of its body, but never from one that its member has to do.
    if stands_for(actor).body_id is not None:
        is_own &= ~came_from(sources.conflicts)
    is_open_goal = and_(Task.source_kind == "", Task.id.in_(select(Goal.task_id).correlate(None)))
    is_open = and_(Task.parent_id.is_(None), or_(is_open_goal, came_from(sources.open)))
    return select(Task.id).where(or_(is_own, is_open))


def _reads_every_task(actor: Actor) -> bool:
    return may_read_all_tasks(actor) and not actor.heeds_conflicts


def has_conflict(actor: Actor, task: Task) -> bool:
    """Return whether the actor has a conflict of interest in what the task came from."""
    if not task.source_kind:
        return False
    conflicts = signals.readable_sources.get()(actor).conflicts
    if task.source_kind not in conflicts:
        return False
    return bool(db.session.scalar(select(literal(task.source_id).in_(conflicts[task.source_kind]))))


def came_from(sources: Mapping[str, Select[int]]) -> ColumnElement[bool]:
    """Return the SQL condition that a task came from one of these objects, whose ids are given by kind."""
    conditions = [and_(Task.source_kind == kind, Task.source_id.in_(ids)) for kind, ids in sources.items()]
    return or_(false(), *conditions)


def list_barred_task_ids(actor: Actor, task_ids: Collection[int]) -> set[int]:
    """Return those of these tasks that a conflict of interest closes to the actor as the holder of a seat."""
    if not task_ids or may_read_all_tasks(actor):
        return set()
    sources = signals.readable_sources.get()(actor)
    is_of_body = or_(Task.body_id.is_not(None), Task.circle != "")
    statement = select(Task.id).where(Task.id.in_(task_ids), is_of_body, came_from(sources.conflicts))
    return set(db.session.scalars(statement))


def check_not_barred(actor: Actor, task: Task) -> None:
    """Refuse the holder of a seat, also the chair, a task from a matter in which they have a conflict of interest."""
    if actor.body_id is not None and task.source_kind and list_barred_task_ids(actor, [task.id]):
        raise NotAllowedError(_("You cannot open this task because you do not have access to the item it comes from."))


def is_readable(actor: Actor, task: Task) -> bool:
    return db.session.scalar(select(Task.id).where(Task.id == task.id, is_readable_by(actor))) is not None


def may_read_files(actor: Actor, task: Task) -> bool:
    """Return whether somebody who may open a task may open its files too. A member's are hidden from competitors."""
    if task.member_id is None or task.member_id == stands_for(actor).member_id:
        return True
    return may_follow_task(actor, task) or is_judge_of(actor, task)


def describe_readers(task: Task) -> str:
    """Return who reads the files and the result of a task, as a circle of ``ui.read_by``."""
    if task.parent_id is not None:
        return "task_part"
    is_goal = db.session.get(Goal, task.id) is not None
    if task.member_id is not None:
        return "goal_progress" if is_goal else "task_note"
    if task.source_kind:
        return "task"
    return "task_open" if is_goal else "task_private"


def is_readable_by(actor: Actor, sources: Sources | None = None) -> ColumnElement[bool]:
    """Return the SQL condition that the actor may open a task. Pass ``sources`` if they are known already."""
    if actor.other_roles:
        return or_(*(is_readable_by(role) for role in actor.each_role if may_read_tasks(role)))
    if _reads_every_task(actor):
        return true()
    if sources is None:
        sources = signals.readable_sources.get()(actor)
    return Task.id.in_(readable_tasks(actor, sources))


@in_any_role
def shows_goal_to(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor reads the aim and the result of a goal, if not its files and notes."""
    if not actor.has(Role.LIAISON):
        return is_readable_by(actor) if may_read_tasks(actor) else false()
    sources = signals.readable_sources.get()(actor)
    return or_(is_readable_by(actor, sources), Task.source_kind == "", came_from(sources.open))


def is_judged_by(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor is one of the people of a goal's judge."""
    columns = (Goal.judge_member_id, Goal.judge_body_id, Goal.judge_department_id)
    if actor.is_staff:
        return and_(*(column.is_(None) for column in columns))
    return _names(answers_for(actor), columns)


def is_recorded_by(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor may record what the judge of a goal finds, whoever owns the goal.

    For a body that is its chair or the secretariat. The chair of the board also chairs the assembly.
    """
    if actor.is_staff:
        return and_(Goal.judge_member_id.is_(None), Goal.judge_department_id.is_(None))
    if answers_for(actor).body_id is None:
        return is_judged_by(actor)
    body_id = chaired_body_id(actor)
    if body_id is None:
        return false()
    chairs_board = select(Body.id).where(Body.id == body_id, Body.kind == BodyKind.BOARD).correlate(None).exists()
    assemblies = select(Body.id).where(Body.kind == BodyKind.ASSEMBLY).correlate(None)
    return or_(Goal.judge_body_id == body_id, and_(Goal.judge_body_id.in_(assemblies), chairs_board))


def is_represented_by(actor: Actor, today: date) -> ColumnElement[bool]:
    """Return the SQL condition, never NULL, that the person acts for the owner of a task in any of their roles."""
    bodies = select(Seat.body_id).where(Seat.id.in_(sorted(actor.seats))).correlate(None)
    offices = select(Appointment.id).where(
        Appointment.user_id == actor.user_id,
        Appointment.role.in_((Role.SECRETARIAT, Role.LIAISON)),
        Appointment.department_id.is_not_distinct_from(Task.department_id),
        in_office_on(today),
    )
    is_for_office = and_(Task.member_id.is_(None), Task.body_id.is_(None), offices.correlate(Task).exists())
    is_for_member = func.coalesce(Task.member_id, 0).in_(sorted(actor.members))
    return or_(is_for_member, func.coalesce(Task.body_id, 0).in_(bodies), is_for_office)


def represents_owner(actor: Actor, task: Task) -> bool:
    return has_rows(select(Task.id).where(Task.id == task.id, is_represented_by(actor, today_here())))


def may_judge_goal(actor: Actor, goal: Goal) -> bool:
    """The judge of a goal, or for a body its chair or the secretariat, may say whether it is reached, but never for a
    goal of their own."""
    return has_rows(select(Goal.task_id).where(Goal.task_id == goal.task_id, is_recorded_by(actor)))


def is_judge_of(actor: Actor, task: Task) -> bool:
    is_judge = or_(is_judged_by(actor), is_recorded_by(actor))
    return has_rows(select(Goal.task_id).where(Goal.task_id == task.id, is_judge))


def belongs_to(owner: Owner) -> ColumnElement[bool]:
    """Return the SQL condition that a task has exactly this owner. A shared task has none."""
    # SQLAlchemy writes a comparison with None as IS NULL.
    return and_(
        Task.circle == "",
        Task.member_id == owner.member_id,
        Task.body_id == owner.body_id,
        Task.department_id == owner.department_id,
    )


def _names(owner: Owner, columns: Sequence[Any]) -> ColumnElement[bool]:
    """Return the SQL condition that the columns (member, body, department) name this owner, who is not the staff."""
    conditions = [column == key for column, key in zip(columns, owner, strict=True) if key is not None]
    if not conditions:
        return literal(value=False)
    return and_(*conditions)
