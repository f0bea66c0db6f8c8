"""The tasks that name a person who leaves. They keep their owner, and go to the successor or to all its people."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import and_, exists, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.accounts.rules.leaving import Belonging
from govern.services.audit.actions import record
from govern.tasks.actions.giving import check_person
from govern.tasks.actions.tasks import add_history, drop_task, lock_task, name_sharers, reset_acceptance
from govern.tasks.models import Task, TaskSeries
from govern.tasks.queries.access import is_readable_by
from govern.tasks.queries.shared import find_running_series
from govern.tasks.rules import TO_DO, is_personal


def list_named_tasks(actor: Actor, user: User) -> Iterator[Belonging]:
    is_open = and_(Task.person_id == user.id, Task.state.in_(TO_DO))
    # A series is shown by its latest task, even if that one is done.
    series = select(TaskSeries.id).where(TaskSeries.person_id == user.id, TaskSeries.stopped_on.is_(None))
    repeats = series.where(TaskSeries.id == Task.series_id, TaskSeries.last_number == Task.number).exists()
    statement = select(Task).where(or_(is_open, repeats))
    if not actor.is_staff:
        statement = statement.where(Task.member_id == (actor.member_id or 0))
    for task in db.session.scalars(statement.where(is_readable_by(actor)).order_by(Task.id)).all():
        detail = _("If no successor can take it, it stays with its owner.")
        if is_personal(task):
            detail = _("If no successor can take it, it is cancelled.")
        yield Belonging(
            key=f"task:{task.id}",
            label=_("Task: %(title)s", title=task.title),
            detail=detail,
            for_successor=_("Open tasks, which you will find under Tasks"),
            pass_on=partial(_pass_on, actor, task, user),
            member_id=task.member_id,
            body_id=task.body_id,
        )


def _pass_on(actor: Actor, task: Task, leaver: User, successor_id: int | None) -> bool:
    lock_task(task)
    person_id = successor_id if _can_take(task, successor_id) else None
    note = _("%(name)s leaves", name=leaver.name)
    if person_id is None and is_personal(task):
        drop_task(actor, task, reason=note)
        return False
    if task.state in TO_DO and task.person_id == leaver.id:
        task.person_id = person_id
        name_sharers(task.parent_id)
        reset_acceptance(actor, task)
    series = find_running_series(task)
    if series is not None and series.person_id == leaver.id:
        series.person_id = person_id
    add_history(actor, task, "edited", note)
    record(actor, "task.edited", "task", task.id, before={"person": leaver.id}, after={"person": person_id})
    return person_id is not None


def _can_take(task: Task, person_id: int | None) -> bool:
    try:
        check_person(task, person_id)
    except RuleBrokenError:
        return False
    # Nobody does two parts of one shared task.
    has_part = exists().where(Task.parent_id == task.parent_id, Task.person_id == person_id)
    return not (is_personal(task) and db.session.scalar(select(has_part)))
