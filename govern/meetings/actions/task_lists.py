"""The lists of tasks in the emails about a meeting."""

from collections import defaultdict
from collections.abc import Sequence

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.messages import shown
from govern.meetings.models import Meeting
from govern.meetings.queries.hidden_items import list_guarded_item_ids
from govern.meetings.queries.next_agenda import was_given_in
from govern.meetings.queries.open_tasks import ListedTask
from govern.people.accounts.models import Appointment
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.rules.shape import Item, Listing
from govern.tasks.mails.readers import Reader, readers_of
from govern.tasks.models import Task
from govern.tasks.queries.access import list_barred_task_ids
from govern.tasks.queries.owners import name_of
from govern.tasks.rules import TO_DO, owner_of
from govern.voting.votes.queries.access import seat_holder


def tasks_by_reader(meeting: Meeting) -> defaultdict[int, list[tuple[Task, Reader]]]:
    """Return, by user, the open tasks from this meeting that are theirs to do in a role, accepted or not."""
    statement = select(Task).where(was_given_in(Meeting.id == meeting.id), Task.state.in_(TO_DO))
    found: defaultdict[int, list[tuple[Task, Reader]]] = defaultdict(list)
    for task in db.session.scalars(statement.order_by(Task.id)).all():
        for user_id, reader in readers_of(task).items():
            if not reader.stands_in:
                found[user_id].append((task, reader))
    return found


def list_own_tasks(tasks: Sequence[tuple[Task, Reader]]) -> Listing:
    """Word one person's tasks for the email with the minutes, which replaces the emails about them."""
    items = []
    for task, reader in tasks:
        if not reader.acts:
            continue
        # One person may act for several members, and have the same task for each.
        owner = task.outsider
        if not owner and task.person_id != reader.user.id:
            owner = name_of(owner_of(task))
        items.append(Item(_with_day(task.title, task), note=owner, link=link(f"/tasks/{task.id}", reader.role)))
    return Listing(items, _("Your tasks:"))


def list_invited_tasks(meeting: Meeting, tasks: Sequence[tuple[Task, Reader]], invitation: Appointment) -> Listing:
    """Word the tasks that wait for an invitation. Nobody has confirmed its address, so closed matter stays out."""
    own = [task for task, reader in tasks if reader.invitation is invitation]
    guarded_item_ids = list_guarded_item_ids(meeting.id) if own else set()
    items = []
    for task in own:
        if task.source_id not in guarded_item_ids:
            items.append(Item(_with_day(task.title, task)))
        elif not list_barred_task_ids(seat_holder(invitation.user_id, meeting.body_id), [task.id]):
            line = _with_day(_("Task %(number)s", number=task.id), task)
            items.append(Item(line, note=_("You can see the details once you have accepted your invitation.")))
    return Listing(items, _("Your tasks:"))


def _with_day(words: str, task: Task) -> str:
    if task.due_on is None:
        return str(_("%(what)s, by the next meeting", what=words))
    return str(_("%(task)s, by %(day)s", task=words, day=shown(task.due_on)))


def list_for_notice(tasks: Sequence[ListedTask]) -> Listing:
    items = [Item(task.title, note=task.summary) for task in tasks]
    return Listing(items, _("Tasks as of %(day)s", day=shown(today_here())))
