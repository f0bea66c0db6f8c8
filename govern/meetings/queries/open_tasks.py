"""The open tasks from a body's earlier meetings, as its next notice, papers and pages list them."""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Row, Select, bindparam, select

from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.queries.hidden_items import guarded_tasks
from govern.meetings.queries.next_agenda import is_open_from
from govern.meetings.rules.lifecycle import MinutesState
from govern.services.cluster.queries import today_here
from govern.tasks.models import Task
from govern.tasks.queries.access import is_readable_by
from govern.tasks.queries.lists import select_rows
from govern.tasks.queries.tasks import DUE_ORDER
from govern.tasks.rules import NAMED_PEOPLE, TO_DO, due_words, may_read_tasks_of_others, state_words


class OpenTask(NamedTuple):
    """A task as it stands today. ``is_guarded``: it came from a matter that somebody may not read."""

    id: int
    title: str
    owner: str
    due_on: date | None
    state: str
    is_guarded: bool
    can_be_completed: bool
    given_in: str

    @property
    def label(self) -> str:
        """Its name in a list to choose from, where several may have the same title and owner."""
        return f"{self.title} ({self.owner} · {self._due} · {self.given_in})"

    @property
    def summary(self) -> str:
        """Its owner, date and state, in the language now in force."""
        return f"{self.owner} · {self._due} · {self.state}"

    @property
    def _due(self) -> str:
        # Here "by the next meeting" would be read as the one after.
        return due_words(self.due_on) if self.due_on else _("for this meeting")


def list_open_for_all(meeting: Meeting) -> list[OpenTask]:
    """Return the tasks that may go into an email or a PDF, which cannot be taken back."""
    return [task for task in _list_open(meeting) if not task.is_guarded]


def list_open_for(actor: Actor, meeting: Meeting) -> list[OpenTask]:
    """Return the tasks that a reader of the meeting may open."""
    if not may_read_tasks_of_others(actor):
        return []
    tasks = _list_open(meeting)
    # A whole hall opens the meeting's page, so a reader's own rights are looked up only where they matter.
    barred = {task.id for task in tasks if task.is_guarded}
    if barred:
        barred -= set(db.session.scalars(select(Task.id).where(Task.id.in_(barred), is_readable_by(actor))))
    return [task for task in tasks if task.id not in barred]


def _list_open(meeting: Meeting) -> Sequence[OpenTask]:
    # How the tasks stand today says nothing about a meeting that is history.
    if meeting.recorded or meeting.cancelled_at or meeting.minutes_state is not MinutesState.DRAFT:
        return []
    return list_earlier_tasks(meeting)


def list_earlier_tasks(meeting: Meeting) -> list[OpenTask]:
    """Return all of them, for the secretariat."""
    today = today_here()
    tasks = []
    for row in db.session.execute(_select_open(today), {"body": meeting.body_id, "start": meeting.starts_at}):
        task = row.Task
        state = state_words(task.state, task.due_on, today)
        if task.circle == NAMED_PEOPLE and row.done:
            # All of them are named, so the line must not blame whoever has done their part.
            progress = _("%(done)s of %(given)s done", done=row.done, given=row.given)
            state = f"{state}, {progress}"
        # Each part of a shared task is reported by itself.
        can_be_completed = task.state in TO_DO and not task.circle
        owner = _who_does_it(row)
        tasks.append(
            OpenTask(
                task.id,
                task.title,
                owner,
                task.due_on,
                state,
                bool(row.is_guarded),
                can_be_completed,
                task.source_label,
            )
        )
    return tasks


@build_once
def _select_open(_today: date) -> Select[*tuple[Any, ...]]:
    """Build the statement anew each day, because ``select_rows`` asks who has left by today."""
    is_open = is_open_from(Meeting.body_id == bindparam("body"), Meeting.starts_at < bindparam("start"))
    return select_rows().add_columns(guarded_tasks().label("is_guarded")).where(is_open).order_by(DUE_ORDER, Task.id)


def _who_does_it(row: Row[*tuple[Any, ...]]) -> str:
    if row.taken_over:
        return _("Secretariat, for %(owner)s", owner=row.owner)
    if row.person_left:
        return _("%(name)s (has left)", name=row.person)
    if row.person and row.Task.member_id:
        return f"{row.person}, {row.owner}"
    return row.person or row.owner or _("Secretariat")
