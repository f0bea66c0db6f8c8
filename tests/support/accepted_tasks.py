"""Tasks in a state that only stored data has."""

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.services.audit.actions import record
from govern.tasks.actions.tasks import add_history, announce_task
from govern.tasks.models import Task
from govern.tasks.rules import TaskState


def mark_accepted(actor: Actor, task: Task) -> None:
    """Store that its owner has accepted a task, as earlier releases did. Such tasks are still open."""
    before = task.state
    task.state = TaskState.ACCEPTED
    announce_task(task, told=[actor.user_id])
    db.session.flush()
    event = add_history(actor, task, "accepted", "")
    after = {"state": task.state, "note": event.note}
    record(actor, "task.accepted", "task", task.id, before={"state": before}, after=after)
