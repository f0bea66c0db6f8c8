"""The tasks that name a person who leaves. They go to the successor, or stay open for somebody else."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import and_, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.accounts.rules.leaving import Belonging
from govern.services.audit.actions import record
from govern.tasks.actions.giving import check_share
from govern.tasks.actions.reassigning import change_hands
from govern.tasks.actions.tasks import drop_task, lock_task
from govern.tasks.models import Task, TaskSeries
from govern.tasks.queries.access import is_readable_by
from govern.tasks.queries.leavers import is_part_for_seat
from govern.tasks.queries.shared import find_running_series
from govern.tasks.rules import TO_DO, Share, is_personal, may_change_hands, owner_of


def list_named_tasks(actor: Actor, user: User) -> Iterator[Belonging]:
    is_open = and_(Task.person_id == user.id, Task.state.in_(TO_DO))
    # A series is shown by its latest task, even if that one is done.
    series = select(TaskSeries.id).where(TaskSeries.person_id == user.id, TaskSeries.stopped_on.is_(None))
    repeats = series.where(TaskSeries.id == Task.series_id, TaskSeries.last_number == Task.number).exists()
    statement = select(Task).where(or_(is_open, repeats))
    if not actor.is_staff:
        statement = statement.where(Task.member_id == (actor.member_id or 0))
    for task in db.session.scalars(statement.where(is_readable_by(actor)).order_by(Task.id)).all():
        detail = _("If there is no successor to take the task over, it will stay with its owner.")
        if is_part_for_seat(task):
            detail = _("This is their part of a shared task. It will be cancelled.")
        elif is_personal(task) and task.parent_id is not None:
            detail = _(
                "This is their part of a shared task. It will stay open until somebody cancels it or marks it as done."
            )
        elif is_personal(task):
            detail = _("If there is no successor to take the task over, it will stay open until you reassign it.")
        yield Belonging(
            key=f"task:{task.id}",
            label=_("Task: %(title)s", title=task.title),
            detail=detail,
            for_successor=_("Open tasks (listed under Tasks)"),
            pass_on=partial(_pass_on, actor, task, user),
            member_id=task.member_id,
            body_id=task.body_id,
        )


def _pass_on(actor: Actor, task: Task, leaver: User, successor_id: int | None) -> bool:
    lock_task(task)
    note = _("Departure of %(name)s", name=leaver.name)
    if is_part_for_seat(task):
        drop_task(actor, task, reason=note)
        return False
    share = Share(owner_of(task), successor_id)
    if not _can_take(task, share):
        if is_personal(task):
            # It keeps the name, so that Home asks for somebody else and it does not fall to a whole body.
            return False
        share = Share(owner_of(task))
    if task.state in TO_DO and task.person_id == leaver.id:
        change_hands(actor, task, share, note)
    series = find_running_series(task)
    if series is not None and series.person_id == leaver.id:
        series.person_id = share.person_id
    record(actor, "task.edited", "task", task.id, before={"person": leaver.id}, after={"person": share.person_id})
    return share.person_id is not None


def _can_take(task: Task, share: Share) -> bool:
    if share.person_id is None or not may_change_hands(task, share):
        return False
    try:
        check_share(task, share)
    except RuleBrokenError:
        return False
    return True
