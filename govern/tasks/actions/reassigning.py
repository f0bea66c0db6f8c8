"""Giving a task to another owner or person. What was written before stays with those who had it."""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments.queries import list_versions
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks.actions.giving import check_share
from govern.tasks.actions.tasks import add_history, audit_values, check_date, lock_task, name_sharers, note_moved_goal
from govern.tasks.mails import letters
from govern.tasks.models import Task, TaskEvent
from govern.tasks.queries.goals import find_goal
from govern.tasks.rules import (
    ONCE,
    UNFINISHED,
    Share,
    TaskState,
    check_giving,
    check_goal,
    first_reminded_on,
    judge_of,
    may_change_hands,
    may_manage_task,
    owner_of,
)


def reassign_task(  # noqa: PLR0913 - what changes with the owner
    actor: Actor, task: Task, share: Share, *, due_on: date | None, note: str = "", known_as: str = ""
) -> None:
    """Give a task to ``share`` with this due day, and tell both sides. One that was declined is open again.

    ``known_as``: its title for the last owner, if that has just been changed. A task that has ended sends no email.
    """
    lock_task(task)
    _check_reassigning(actor, task, share)
    check_date(task, due_on)
    before = {"state": task.state} | audit_values(task)
    last_readers = letters.informed_readers(task)
    last_due_on = task.due_on

    task.due_on = due_on
    if actor.is_staff and task.parent_id is None:
        task.given_by = actor.user_id
    event = change_hands(actor, task, share, note)
    note_moved_goal(actor, task, last_due_on)

    if task.state in UNFINISHED:
        letters.tell_last_owner(actor, task, event, last_readers, known_as or task.title)
        letters.mail_assignment(actor, task, event)
    after = {"state": task.state, "note": event.note} | audit_values(task)
    record(actor, "task.reassigned", "task", task.id, before=before, after=after)


def _check_reassigning(actor: Actor, task: Task, share: Share) -> None:
    if not may_manage_task(actor, task):
        raise NotAllowedError(_("Only the secretariat or the chair of the body responsible for this task can do this."))
    check_giving(actor, share.owner, ONCE)
    if not may_change_hands(task, share):
        raise RuleBrokenError(_("A shared task cannot be reassigned. Cancel it and assign a new one."))
    leaves_member = task.member_id is not None and share.owner != owner_of(task)
    if leaves_member and list_versions("task", task.id):
        raise RuleBrokenError(
            _("A new owner would not be allowed to read this task's documents. Cancel the task and assign a new one.")
        )
    if share.person_id is not None:
        check_share(task, share)
    if goal := find_goal(task.id):
        if task.state is TaskState.DONE:
            raise RuleBrokenError(
                _("A goal cannot be edited once its result has been reported, or after its due date.")
            )
        check_goal(goal.measure, share.owner, judge_of(goal))


def change_hands(actor: Actor, task: Task, share: Share, note: str = "") -> TaskEvent:
    """Store who has a task now, and return the event from which on they read its notes. This sends no email."""
    # The chair who gave a task does not follow it out of her body.
    if share.owner != owner_of(task):
        task.chair_body_id = None
    task.member_id = share.owner.member_id
    task.body_id = share.owner.body_id
    task.department_id = share.owner.department_id
    task.person_id = share.person_id
    task.outsider = ""
    if task.state in UNFINISHED:
        task.state = TaskState.OPEN
    task.asked_until = None
    task.reminded_on = first_reminded_on(task.due_on, today_here())
    db.session.flush()
    name_sharers(task.parent_id)
    return add_history(actor, task, "reassigned", note)
