"""The daily work on tasks: new occurrences, and reminders to the owners of tasks and the judges of goals."""

from collections import defaultdict
from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import day_here, find_cluster
from govern.tasks.actions.leavers import announce_takeovers
from govern.tasks.actions.series import catch_up
from govern.tasks.actions.shared import release_leavers
from govern.tasks.actions.tasks import announce_task, lock_task
from govern.tasks.mails import letters
from govern.tasks.mails.readers import Reader, readers_of
from govern.tasks.models import Task
from govern.tasks.queries.goals import list_to_judge
from govern.tasks.queries.shared import list_running_series
from govern.tasks.queries.tasks import list_pressing, list_unannounced
from govern.tasks.rules import Owner, may_wait_for_minutes, owner_of, reminder_due


def repeat_tasks(_arguments: object = None) -> None:
    """Give the occurrences whose day has come, and release the owners who have left. This is a daily job."""
    cluster = find_cluster()
    if cluster is None:
        return
    today = clock.today(cluster.zone)
    release_leavers(today)
    announce_takeovers(today)
    for series in list_running_series():
        catch_up(series, today)


def remind_of_tasks(_arguments: object = None) -> None:
    """Remind the owners of tasks that are late or nearly due, and ask the judges of goals. This is a daily job."""
    cluster = find_cluster()
    # The worker also runs before the cluster is founded.
    if cluster is None:
        return
    today = clock.today(cluster.zone)
    # The daily jobs run in no fixed order, and a part that is about to be cancelled is not late.
    release_leavers(today)
    _announce_without_minutes(today)
    _ask_judges(today)
    tasks_by_owner: defaultdict[Owner, list[Task]] = defaultdict(list)
    for task in list_pressing(today):
        tasks_by_owner[owner_of(task)].append(task)
    tasks_by_user: defaultdict[int, list[tuple[Task, Reader]]] = defaultdict(list)
    for tasks in tasks_by_owner.values():
        if not any(reminder_due(task.due_on, task.reminded_on, today) for task in tasks):
            continue
        # Once one reminder is due, all of the owner's tasks go into it. Otherwise each would come on its own weekday.
        for task in tasks:
            for user_id, reader in readers_of(task).items():
                tasks_by_user[user_id].append((task, reader))
            task.reminded_on = today
    db.session.flush()
    for reminded in tasks_by_user.values():
        letters.mail_reminder(reminded, today)


def _announce_without_minutes(today: date) -> None:
    """Email the tasks that cannot wait any longer, because minutes may go out late or never."""
    for task in list_unannounced():
        if not may_wait_for_minutes(task.due_on, day_here(task.created_at), today):
            lock_task(task)
            announce_task(task)


def _ask_judges(today: date) -> None:
    for task, goal in list_to_judge(today):
        letters.ask_judge(task, goal)
