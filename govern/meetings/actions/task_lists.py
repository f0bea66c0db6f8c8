"""The lists of tasks in the emails about a meeting."""

from collections import defaultdict
from collections.abc import Sequence

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.messages import shown
from govern.meetings.models import Meeting
from govern.meetings.queries.next_agenda import was_given_in
from govern.meetings.queries.open_tasks import OpenTask
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.rules.shape import Item, Listing
from govern.tasks.mails.readers import Reader, readers_of
from govern.tasks.models import Task
from govern.tasks.queries.owners import name_of
from govern.tasks.rules import TO_DO, owner_of


def tasks_by_reader(meeting: Meeting) -> defaultdict[int, list[tuple[Task, Reader]]]:
    """Return, by user, the open tasks from this meeting that are theirs to do in any of their roles."""
    statement = select(Task).where(was_given_in(Meeting.id == meeting.id), Task.state.in_(TO_DO))
    found: defaultdict[int, list[tuple[Task, Reader]]] = defaultdict(list)
    for task in db.session.scalars(statement.order_by(Task.id)).all():
        for user_id, reader in readers_of(task).items():
            if reader.acts:
                found[user_id].append((task, reader))
    return found


def list_own_tasks(tasks: Sequence[tuple[Task, Reader]]) -> Listing:
    """Word one person's tasks for the email with the minutes, which replaces the emails about them."""
    items = []
    for task, reader in tasks:
        if task.due_on is None:
            line = _("%(what)s, by the next meeting", what=task.title)
        else:
            line = _("%(task)s, by %(day)s", task=task.title, day=shown(task.due_on))
        # One person may act for several members, and have the same task for each.
        owner = task.outsider
        if not owner and task.person_id != reader.user.id:
            owner = name_of(owner_of(task))
        items.append(Item(line, note=owner, link=link(f"/tasks/{task.id}", reader.role)))
    return Listing(items, _("Your tasks:"))


def list_for_notice(tasks: Sequence[OpenTask]) -> Listing:
    items = [Item(task.title, note=task.summary) for task in tasks]
    return Listing(items, _("Open tasks on %(day)s", day=shown(today_here())))
