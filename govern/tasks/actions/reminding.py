"""Remind the owners of tasks: before the day, on the day after, then weekly, all of a reader's tasks in one mail."""

from collections import defaultdict
from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import User
from govern.services.cluster.queries import find_cluster
from govern.tasks import queries
from govern.tasks.actions import mails
from govern.tasks.models import Task
from govern.tasks.rules import Owner, owner_of, reminder_due


def remind_of_tasks(_arguments: object = None) -> None:
    """Daily job. An owner whose turn it is for one task hears of all that are late or nearly due, and then of none for
    a week; what waits for more time is left out. The judge of a goal is asked once."""
    cluster = find_cluster()
    if cluster is None:  # not founded yet: the worker runs before that as well
        return
    today = clock.today(cluster.zone)
    _ask_judges(today)
    tasks: defaultdict[Owner, list[Task]] = defaultdict(list)
    for task in queries.list_pressing(today):
        tasks[owner_of(task)].append(task)
    people: dict[int, User] = {}
    letters: defaultdict[int, list[tuple[Task, str]]] = defaultdict(list)
    for pressing in tasks.values():
        if not any(reminder_due(task.due_on, task.reminded_on, today) for task in pressing):
            continue
        for task in pressing:
            for key, (reader, role) in mails.readers_of(task).items():
                people[key] = reader
                letters[key].append((task, role))
            task.reminded_on = today
    db.session.flush()
    for key, listed in letters.items():
        mails.remind(people[key], listed, today)


def _ask_judges(today: date) -> None:
    for task, goal in queries.list_to_judge(today):
        mails.ask_judge(task, goal)
