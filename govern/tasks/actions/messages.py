"""What the owner of a task and the secretariat say to each other: requests for more time, and comments."""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks.actions.tasks import add_history, announce_task, note_moved_goal
from govern.tasks.mails import letters
from govern.tasks.models import Task
from govern.tasks.queries.goals import find_goal
from govern.tasks.rules import (
    PROGRESS,
    check_comment,
    check_request_for_time,
    first_reminded_on,
    may_answer_task,
    may_comment_on_task,
    may_manage_task,
    speaks_for_giver,
)


def ask_for_time(actor: Actor, task: Task, *, until: date, reason: str) -> None:
    """Ask the secretariat, as the owner of a task, to move its due day to ``until``."""
    db.session.refresh(task, with_for_update=True)
    if not may_answer_task(actor, task):
        raise NotAllowedError(_("Only the owner of a task can ask for more time."))
    check_request_for_time(task.state, task.due_on, until, today_here(), reason)
    announce_task(task, told=[actor.user_id])
    task.asked_until = until
    db.session.flush()
    event = add_history(actor, task, "asked_longer", reason)
    record(actor, "task.asked_longer", "task", task.id, after={"until": until, "reason": event.note})
    letters.tell_givers(actor, task, event, letters.ASKED_LONGER)


def answer_request_for_time(actor: Actor, task: Task, *, granted: bool, reason: str = "") -> None:
    """Move the due day to the one that the owner asked for, or keep it and say why."""
    db.session.refresh(task, with_for_update=True)
    if not may_manage_task(actor, task):
        raise NotAllowedError(_("Only the secretariat can allow more time."))
    if task.asked_until is None:
        raise RuleBrokenError(_("There is no request for more time, or it has already been answered."))
    if not granted and not reason.strip():
        raise RuleBrokenError(_("Say why the due date will not change. The owner will see this."))
    before = {"due": task.due_on}
    if granted:
        task.due_on = task.asked_until
        task.reminded_on = first_reminded_on(task.due_on, today_here())
    task.asked_until = None
    db.session.flush()
    if granted:
        until = in_cluster_language(_("Until the end of %(day)s", day=task.due_on))
        event = add_history(actor, task, "longer", f"{until}\n{reason}")
        subject = letters.LONGER
    else:
        event = add_history(actor, task, "not_longer", reason)
        subject = letters.NOT_LONGER
    after = {"due": task.due_on, "reason": event.note}
    record(actor, "task.answered_longer", "task", task.id, before=before, after=after)
    letters.tell_owner(actor, task, event, subject)
    note_moved_goal(actor, task, before["due"])


def comment_on_task(actor: Actor, task: Task, text: str) -> None:
    """Add a comment to the history of a task, and email it to the other side: the owner or the giver."""
    if not may_comment_on_task(actor, task):
        raise NotAllowedError(_("Only the owner of a task and the secretariat can comment on it."))
    check_comment(text)
    announce_task(task, told=[actor.user_id])
    event = add_history(actor, task, PROGRESS if find_goal(task.id) else "comment", text)
    record(actor, "task.commented", "task", task.id, after={"text": event.note})
    if speaks_for_giver(actor, task):
        letters.tell_owner(actor, task, event, letters.COMMENT)
    else:
        letters.tell_givers(actor, task, event, letters.COMMENT)
