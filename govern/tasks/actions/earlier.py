"""Tasks that were given before the cluster used Govern. Their owners know of them, so nobody is told."""

from collections.abc import Collection

from sqlalchemy import or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments.models import Attachment
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks.actions.tasks import add_history, audit_values, giver_of
from govern.tasks.models import Task, TaskDraft, TaskEvent
from govern.tasks.rules import TaskState, check_title, first_reminded_on

IMPORTED = "imported"


def take_over_task(actor: Actor, draft: TaskDraft, state: TaskState) -> Task:
    """Store a running task, which may be overdue. Today counts as its last reminder."""
    check_title(draft["title"])
    task = Task(**draft, state=state, given_by=giver_of(actor), created_at=clock.now())
    task.reminded_on = first_reminded_on(task.due_on, today_here())
    db.session.add(task)
    db.session.flush()
    add_history(actor, task, IMPORTED)
    record(actor, "task.imported", "task", task.id, after=audit_values(task))
    return task


def remove_earlier_tasks(actor: Actor, task_ids: Collection[int]) -> None:
    """Delete tasks that were taken over; RuleBrokenError once somebody has worked on one of them."""
    tasks = db.session.scalars(select(Task).where(Task.id.in_(task_ids)).with_for_update()).all()
    has_history = Task.id.in_(select(TaskEvent.task_id).where(TaskEvent.what != IMPORTED))
    has_papers = Task.id.in_(select(Attachment.on_id).where(Attachment.on_kind == "task"))
    in_use = select(Task.title).where(Task.id.in_(task_ids), or_(has_history, has_papers)).order_by(Task.id)
    if titles := db.session.scalars(in_use.limit(5)).all():
        raise RuleBrokenError(
            _("You cannot undo this import, because the following records have since been used: %(what)s.", what=titles)
        )
    for event in db.session.scalars(select(TaskEvent).where(TaskEvent.task_id.in_(task_ids))).all():
        db.session.delete(event)
    db.session.flush()
    for task in tasks:
        record(actor, "task.removed", "task", task.id, before=audit_values(task))
        db.session.delete(task)
    db.session.flush()
