"""Reads of tasks."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    and_,
    case,
    false,
    func,
    literal,
    or_,
    select,
    true,
    tuple_,
)

from govern.database import fetch, holds_text, in_year
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold
from govern.pending import select_item
from govern.people.accounts.queries.signed_in import has_left
from govern.people.bodies.models import Body
from govern.people.members.models import Member
from govern.people.members.queries.register import list_roll, member_card
from govern.services.attachments.queries import PaperVersions, lines_of, with_papers
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here
from govern.tasks import signals
from govern.tasks.models import Goal, Task, TaskEvent
from govern.tasks.rules import (
    ENDED,
    SOON,
    TO_DO,
    Owner,
    TaskState,
    answers_for,
    may_read,
    reads_everything,
    reads_of_others,
    stands_for,
)

MOST_GOALS = 200
STATES = select(Task.id, Task.state, Task.source_kind, Task.source_id).subquery("task_states")
"""Key, state and source of every task, for others to join."""

OWNER: ColumnElement[Any] = func.coalesce(member_card.c.name, Body.name, Department.name)
"""Whom a task belongs to, None for the secretariat."""


class Sources(NamedTuple):
    """What tasks come from, as kind -> keys: what somebody may open, and where it has a conflict of interest."""

    open: Mapping[str, Select[int]]
    conflicts: Mapping[str, Select[int]]


class Show(StrEnum):
    TO_DO = "to_do"
    OVERDUE = "overdue"
    DONE = "done"
    DECLINED = "declined"
    ALL = "all"


@dataclass(frozen=True, slots=True)
class TaskFilter:
    """``mine``: only what the present capacity answers for; ``after``: (due day, id) of the last row already shown.

    ``year``: in which they are due.
    """

    mine: bool = True
    show: Show = Show.TO_DO
    q: str = ""
    after: tuple[date, int] | None = None
    year: int | None = None

    @property
    def newest_first(self) -> bool:
        """What is to do begins with the day that comes first; what is over, with the last one."""
        return self.show not in {Show.TO_DO, Show.OVERDUE}


def get_task(task_id: int) -> Task:
    """The task, or NotFoundError."""
    return fetch(Task, task_id)


def get_task_with_owner(task_id: int) -> Row[*tuple[Any, ...]]:
    """``(Task, owner)``, or NotFoundError; owner: name of the member, body or department, None for the secretariat."""
    found = db.session.execute(_with_owner().where(Task.id == task_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def list_tasks(
    actor: Actor, wanted: TaskFilter, *, today: date, size: int | None = None
) -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner)`` by due day, those that are over the newest first.

    At most ``size`` + 1: one more tells that there is another page; None: all of them.
    """
    statement = _with_owner().where(_readable(actor), *_shown(wanted.show, today))
    if wanted.mine:
        statement = statement.where(own(actor))
    if wanted.q:
        statement = statement.where(_named(wanted.q))
    if wanted.year is not None:
        statement = statement.where(in_year(Task.due_on, wanted.year, get_cluster().zone))
    place = tuple_(Task.due_on, Task.id)
    order: list[ColumnElement[Any]] = [Task.due_on.asc(), Task.id.asc()]
    if wanted.after is not None:
        last = tuple_(*(literal(part) for part in wanted.after))
        statement = statement.where(place < last if wanted.newest_first else place > last)
    if wanted.newest_first:
        order = [Task.due_on.desc(), Task.id.desc()]
    return db.session.execute(statement.order_by(*order).limit(None if size is None else size + 1)).all()


def _named(words: str) -> ColumnElement[bool]:
    return holds_text(words, Task.title, OWNER)


def found_tasks(actor: Actor, words: str, sources: Sources) -> Select[*tuple[Any, ...]]:
    """id, title, due_on and owner of the tasks that the actor may open, with ``words`` in their title or owner."""
    found = _with_owner().with_only_columns(Task.id, Task.title, Task.due_on, OWNER.label("owner"))
    return found.where(_readable(actor, sources), _named(words))


def count_tasks(actor: Actor) -> tuple[int, int]:
    mine = func.coalesce(func.sum(case((own(actor), 1), else_=0)), 0)
    found = db.session.execute(select(mine, func.count(Task.id)).where(_readable(actor), Task.state.in_(TO_DO))).one()
    return int(found[0]), int(found[1])


def tasks_late(actor: Actor, today: date) -> Select[int, int]:
    """One row for others to join: (late, to_do) of the tasks that the actor may open."""
    late = func.count().filter(*_shown(Show.OVERDUE, today)).label("late")
    return select(late, func.count().label("to_do")).where(_readable(actor), *_shown(Show.TO_DO, today))


def tasks_from(sources: Mapping[str, Collection[int]]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner)`` that came from objects of several kinds (kind -> keys), by due day."""
    came = [and_(Task.source_kind == kind, Task.source_id.in_(keys)) for kind, keys in sources.items() if keys]
    if not came:
        return []
    return db.session.execute(_with_owner().where(or_(*came)).order_by(Task.due_on, Task.id)).all()


def tasks_of(source_kind: str, *source_ids: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner)`` that came from these objects of one kind, by due day."""
    return tasks_from({source_kind: source_ids})


def list_owed(owners: Collection[Owner]) -> Sequence[Task]:
    """What these have to do, by due day."""
    columns = (Task.member_id, Task.body_id, Task.department_id)
    theirs = [
        and_(*(column.is_(None) if key is None else column == key for column, key in zip(columns, owner, strict=True)))
        for owner in owners
    ]
    statement = select(Task).where(Task.state.in_(TO_DO), or_(false(), *theirs))
    return db.session.scalars(statement.order_by(Task.due_on, Task.id)).all()


def list_owners(day: date) -> list[tuple[int, str]]:
    """(id, name) of every organisation that can be given a task on ``day``, by name."""
    return sorted(((member.id, member.name) for member in list_roll(day)), key=lambda owner: fold(owner[1]))


def name_of(owner: Owner) -> str:
    """The name of a member, body or department, "" for the secretariat."""
    models: tuple[type[Member | Body | Department], ...] = (Member, Body, Department)
    named = [select(model.name).where(model.id == key) for model, key in zip(models, owner, strict=True) if key]
    return str(db.session.scalars(named[0]).one()) if named else ""


def list_other_owners() -> list[tuple[str, str]]:
    """(key of a form, name) of the bodies and departments that can be given a task, by name."""
    bodies = select(literal("body:").label("kind"), Body.id, Body.name)
    offices = select(literal("department:"), Department.id, Department.name)
    offices = offices.where(Department.ended_on.is_(None), Department.reviews)
    found = [(f"{kind}{key}", name) for kind, key, name in db.session.execute(bodies.union_all(offices))]
    return sorted(found, key=lambda owner: fold(owner[1]))


def reach(actor: Actor, task: Task) -> tuple[bool, bool]:
    """Whether the actor may open the task, and what the task came from. One statement beside those of the sources."""
    if actor.is_staff:
        return True, True
    sources = signals.readable_sources.get()(actor)
    source = sources.open.get(task.source_kind)
    opens = literal(task.source_id).in_(source) if source is not None else false()
    reads = true() if reads_everything(actor) else literal(task.id).in_(readable_tasks(actor, sources))
    readable, open_source = db.session.execute(select(reads, opens)).one()
    return bool(readable), bool(open_source)


def read_task(task: Task) -> tuple[list[TaskEvent], Sequence[PaperVersions]]:
    """What happened to the task, oldest first, and the papers that hang on it."""
    events = select(TaskEvent).where(TaskEvent.task_id == task.id).order_by(TaskEvent.id)
    rows = db.session.execute(with_papers(events, "task", TaskEvent.task_id)).all()
    papers = lines_of(dict.fromkeys(paper for _event, paper in rows))
    return list(dict.fromkeys(event for event, _paper in rows)), papers.get(task.id, ())


def own(actor: Actor) -> ColumnElement[bool]:
    """Condition: the task's owner is whom ``actor`` stands for now; what a member that has left owns is the staff's."""
    columns = (Task.member_id, Task.body_id, Task.department_id)
    if actor.is_staff:
        return or_(and_(*(column.is_(None) for column in columns)), has_left(Task.member_id, today_here()))
    named = [column == key for column, key in zip(columns, stands_for(actor), strict=True) if key is not None]
    return and_(*named) if named else literal(value=False)


def readable_tasks(actor: Actor, sources: Sources) -> Select[int]:
    """Keys of the tasks the actor may open: its own, those of no source, and those that came from ``sources``.

    A task of its body is not its own where it has a conflict of interest; one given to its member is.
    """
    if reads_everything(actor):
        return select(Task.id)
    if not reads_of_others(actor):
        return select(Task.id).where(or_(own(actor), Task.id.in_(select(Goal.task_id).where(_judged_by(actor)))))
    mine = and_(own(actor), or_(Task.body_id.is_(None), ~came_from(sources.conflicts)))
    return select(Task.id).where(or_(mine, Task.source_kind == "", came_from(sources.open)))


def came_from(sources: Mapping[str, Select[int]]) -> ColumnElement[bool]:
    """Condition: the task came from one of these objects (kind -> keys)."""
    return or_(false(), *(and_(Task.source_kind == kind, Task.source_id.in_(keys)) for kind, keys in sources.items()))


def list_kept(actor: Actor, task_ids: Collection[int]) -> set[int]:
    """Those of these tasks of bodies from which a conflict of interest keeps the person."""
    if not task_ids or reads_everything(actor):
        return set()
    sources = signals.readable_sources.get()(actor)
    kept = (Task.id.in_(task_ids), Task.body_id.is_not(None), came_from(sources.conflicts))
    return set(db.session.scalars(select(Task.id).where(*kept)))


def list_marked(which: ColumnElement[bool], marked: ColumnElement[bool]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner, whether ``marked`` holds)`` of these tasks, by due day."""
    return db.session.execute(_with_owner().add_columns(marked).where(which).order_by(Task.due_on, Task.id)).all()


def list_readable(actor: Actor, which: ColumnElement[bool]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner)`` of these tasks that the actor may open, by due day."""
    if not may_read(actor):
        return []
    return db.session.execute(_with_owner().where(which, _readable(actor)).order_by(Task.due_on, Task.id)).all()


def is_readable(actor: Actor, task: Task) -> bool:
    return db.session.scalar(select(Task.id).where(Task.id == task.id, _readable(actor))) is not None


def _readable(actor: Actor, sources: Sources | None = None) -> ColumnElement[bool]:
    """A task tells no more than the meeting, vote or review it came from."""
    if reads_everything(actor):
        return true()
    if sources is None:
        sources = signals.readable_sources.get()(actor)
    return Task.id.in_(readable_tasks(actor, sources))


def get_goal(task_id: int) -> Goal:
    """What makes the task a goal, or NotFoundError."""
    return fetch(Goal, task_id)


def find_goal(task_id: int) -> Goal | None:
    """What makes the task a goal; None where it is none."""
    return db.session.get(Goal, task_id)


def list_goals(actor: Actor) -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner, Goal)`` that the actor may open, the last day first."""
    statement = _goals().where(_readable(actor)).order_by(Task.due_on.desc(), Task.id)
    return db.session.execute(statement.limit(MOST_GOALS)).all()


def list_missed() -> Sequence[Row[*tuple[Any, ...]]]:
    """Rows ``(Task, owner, Goal)`` of what was missed and is still to be followed up, by day."""
    missed = _goals().where(Goal.met.is_(False), Goal.closed_at.is_(None))
    return db.session.execute(missed.order_by(Task.due_on, Task.id).limit(MOST_GOALS)).all()


def _goals() -> Select[*tuple[Any, ...]]:
    return _with_owner().add_columns(Goal).join(Goal, Goal.task_id == Task.id)


def list_to_judge(today: date) -> Sequence[Row[Task, Goal]]:
    return db.session.execute(select(Task, Goal).join(Goal, Goal.task_id == Task.id).where(_to_judge(today))).all()


def _to_judge(today: date) -> ColumnElement[bool]:
    """The same rule as rules.goal_state."""
    ended = or_(Task.state == TaskState.DONE, and_(Task.state.in_(TO_DO), Task.due_on < today))
    return and_(Goal.met.is_(None), ended)


def pending_goals(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "goal": what this role has to judge."""
    if not actor.is_staff and all(key is None for key in answers_for(actor)):
        return None
    return _need((true(), "goal")).join(Goal, Goal.task_id == Task.id).where(_judged_by(actor), _to_judge(today_here()))


def _judged_by(actor: Actor) -> ColumnElement[bool]:
    columns = (Goal.judge_member_id, Goal.judge_body_id, Goal.judge_department_id)
    if actor.is_staff:
        return and_(*(column.is_(None) for column in columns))
    named = [column == key for column, key in zip(columns, answers_for(actor), strict=True) if key is not None]
    return and_(*named) if named else literal(value=False)


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Open tasks that the role answers for; for the secretariat its own, the declined ones (kind "task_declined") and
    those whose owner asks for more time ("task_longer")."""
    if actor.is_staff:
        running = and_(Task.state.in_(TO_DO), or_(own(actor), Task.asked_until.is_not(None)))
        longer = (Task.asked_until.is_not(None), "task_longer")
        return _need(longer).where(or_(running, Task.state == TaskState.DECLINED))
    if all(key is None for key in answers_for(actor)):  # they may be parameters, which compare to nothing
        return None
    return _need().where(own(actor), Task.state.in_(TO_DO))


def list_pressing(today: date) -> Sequence[Task]:
    """Tasks to be done that are late or due within three days, by day; the later day counts where one is asked for."""
    due = func.coalesce(Task.asked_until, Task.due_on)
    statement = select(Task).where(Task.state.in_(TO_DO), due <= today + SOON)
    return db.session.scalars(statement.order_by(Task.due_on, Task.id)).all()


def held_by(member_id: int) -> Select[*tuple[Any, ...]]:
    """Kind "task": what the member has still to do."""
    return _need().where(Task.member_id == member_id, Task.state.in_(TO_DO))


def _need(*kinds: Any) -> Select[*tuple[Any, ...]]:
    kind = case((Task.state == TaskState.DECLINED, "task_declined"), *kinds, else_="task")
    return select_item(kind, Task.id, Task.title, Task.source_label, due_on=Task.due_on)


def _with_owner() -> Select[*tuple[Any, ...]]:
    return (
        select(Task, OWNER.label("owner"))
        .outerjoin(member_card, member_card.c.id == Task.member_id)
        .outerjoin(Body, Body.id == Task.body_id)
        .outerjoin(Department, Department.id == Task.department_id)
    )


def _shown(show: Show, today: date) -> Sequence[ColumnElement[bool]]:
    """Conditions of a view; "overdue" is the same rule as rules.is_overdue."""
    if show is Show.TO_DO:
        return (Task.state.in_(TO_DO),)
    if show is Show.OVERDUE:
        return (Task.state.in_(TO_DO), Task.due_on < today)
    if show is Show.DONE:
        return (Task.state == TaskState.DONE,)
    if show is Show.DECLINED:
        return (Task.state.in_(ENDED - {TaskState.DONE}),)
    return ()


def tasks_done(member_id: int, first: date, last: date) -> Select[int, int]:
    """One row for others to join: (done, given) of a member's tasks due between two days.

    What was declined or cancelled does not count.
    """
    given = Task.state.not_in((TaskState.DECLINED, TaskState.CANCELLED))
    done = Task.state == TaskState.DONE
    return select(func.count().filter(done).label("done"), func.count().filter(given).label("given")).where(
        Task.member_id == member_id, Task.due_on >= first, Task.due_on <= last
    )
