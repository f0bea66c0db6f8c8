"""Reminding the owners of a shared task, giving it to those who came later, and releasing those who have left."""

from datetime import date

from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks.actions.giving import give_parts
from govern.tasks.actions.tasks import add_history, announce_task, drop_task, lock_task
from govern.tasks.mails import letters
from govern.tasks.models import Task
from govern.tasks.queries.access import check_not_barred
from govern.tasks.queries.leavers import is_part_for_seat
from govern.tasks.queries.shared import list_parts, list_shares, list_unasked, list_unfinished_parts
from govern.tasks.rules import (
    ALL_MEMBERS,
    TO_DO,
    Share,
    is_near,
    is_personal,
    may_manage_task,
    newcomer_due_on,
    owner_of,
)


def remind_the_rest(actor: Actor, task: Task) -> list[Task]:
    """Email the owners of a shared task who have not finished, at most once a day, and return their parts."""
    if not may_manage_task(actor, task):
        raise NotAllowedError(_("Only the secretariat or the chair of the body responsible for this task can do this."))
    check_not_barred(actor, task)
    lock_task(task)
    today = today_here()
    parts = [part for part in list_parts([task.id]) if part.state in TO_DO]
    if not parts:
        raise RuleBrokenError(_("There is nobody left to remind."))
    if task.reminded_on == today:
        raise RuleBrokenError(_("A reminder has already been sent today. You can send another one tomorrow."))
    task.reminded_on = today
    for part in parts:
        announce_task(part)
        letters.tell_owner(actor, part, add_history(actor, part, "reminded"), letters.REMINDED)
        # It stands for the daily reminder, but an early one does not replace that before the due day.
        if is_near(part.due_on, today):
            part.reminded_on = today
    add_history(actor, task, "reminded")
    record(actor, "task.reminded", "task", task.id, after={"parts": [part.id for part in parts]})
    return parts


def give_to_unasked(actor: Actor, task: Task) -> list[Task]:
    """Give a shared task to those of its circle who have no part, and return their parts. One that was done reopens."""
    if not may_manage_task(actor, task):
        raise NotAllowedError(_("Only the secretariat or the chair of the body responsible for this task can do this."))
    check_not_barred(actor, task)
    lock_task(task)
    today = today_here()
    shares = list_unasked(task, today)
    if not shares:
        raise RuleBrokenError(_("The task has changed, so this action is no longer possible. Reload the page."))
    add_history(actor, task, "widened")
    return give_parts(actor, task, shares, newcomer_due_on(task.due_on, today))


def release_leavers(today: date) -> None:
    """Cancel the unfinished parts of members that have left or merged, and of people who have left their body."""
    shares_of: dict[str, set[Share]] = {}
    for part in list_unfinished_parts():
        if part.member_id is None and not is_part_for_seat(part):
            # Somebody who was given a part by name leaves it open.
            continue
        if is_personal(part):
            circle = f"seats:{part.body_id}"
            share = Share(owner_of(part), part.person_id)
            reason = _("This person is no longer on the governing body.")
        else:
            # A member that only changes its category keeps its part.
            circle = ALL_MEMBERS
            share = Share(owner_of(part))
            reason = _("The task's owner has left the cluster.")
        if circle not in shares_of:
            shares_of[circle] = set(list_shares(circle, today))
        if share not in shares_of[circle]:
            drop_task(SYSTEM, part, reason=reason)
