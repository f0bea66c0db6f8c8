"""The tasks that a body gave or owns, as its next notice, papers and pages list them."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any, NamedTuple

from sqlalchemy import BindParameter, ColumnElement, Row, Select, and_, bindparam, func, or_, select

from govern.database import Instant
from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.hidden_items import SOURCE, guarded_tasks
from govern.meetings.queries.next_agenda import is_of_body, was_given_in
from govern.meetings.rules.lifecycle import MinutesState
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import day_here, today_here
from govern.tasks.models import Task, TaskEvent
from govern.tasks.queries.access import is_readable_by
from govern.tasks.queries.lists import select_rows
from govern.tasks.queries.tasks import DUE_ORDER
from govern.tasks.queries.words import state_of, who_does_it
from govern.tasks.rules import ENDING_EVENTS, NAMED_PEOPLE, UNFINISHED, TaskState, due_words, may_read_tasks_of_others


class ListedTask(NamedTuple):
    """A task as it stands today, ``age`` days after it was given.

    ``is_guarded``: it came from a matter that somebody may not read. ``is_from_elsewhere``: this body did not give it.
    """

    task: Task
    owner: str
    state: str
    age: int
    is_guarded: bool
    is_from_elsewhere: bool

    @property
    def id(self) -> int:
        return self.task.id

    @property
    def title(self) -> str:
        return self.task.title

    @property
    def is_open(self) -> bool:
        return self.task.state in UNFINISHED

    @property
    def label(self) -> str:
        """Its name in a list to choose from, where several may have the same title and owner."""
        return f"{self.title} ({self.summary})"

    @property
    def summary(self) -> str:
        """Its owner and state and, while it is open, its date and age, in the language now in force."""
        if not self.is_open:
            return f"{self.owner} · {self.state}"
        parts = [self.owner, self.state]
        # Its age says more than "by the next meeting", which would be read as the one after.
        if self.task.due_on:
            parts.append(due_words(self.task.due_on))
        if self.age > 0:
            parts.append(ngettext("assigned %(num)s day ago", "assigned %(num)s days ago", self.age))
        return " · ".join(map(str, parts))


def list_tasks_for_all(meeting: Meeting) -> list[ListedTask]:
    """Return the tasks that everybody in the body may open. They go into an email or a PDF, which stays out."""
    tasks = [task for task in _list_current(meeting) if not task.is_guarded]
    return _without_barred(_anybody_in(meeting), tasks)


def list_tasks_for(actor: Actor, meeting: Meeting) -> list[ListedTask]:
    """Return the tasks that a reader of the meeting may open."""
    if not may_read_tasks_of_others(actor):
        return []
    return _without_barred(actor, _list_current(meeting))


def _anybody_in(meeting: Meeting) -> Actor:
    """Return somebody who belongs to the body and has no other right."""
    if meeting.body_kind is BodyKind.ASSEMBLY:
        return Actor(0, "", Capacity.MEMBER, roles=frozenset({Role.DELEGATE}), member_id=0)
    return Actor(0, "", Capacity.SEAT, roles=frozenset({Role.SEAT}), body_id=meeting.body_id)


def _without_barred(actor: Actor, tasks: Sequence[ListedTask]) -> list[ListedTask]:
    # A whole hall opens the meeting's page, so a reader's own rights are looked up only where they matter.
    barred = {task.id for task in tasks if task.is_guarded or task.is_from_elsewhere}
    if barred:
        barred -= set(db.session.scalars(select(Task.id).where(Task.id.in_(barred), is_readable_by(actor))))
    return [task for task in tasks if task.id not in barred]


def _list_current(meeting: Meeting) -> Sequence[ListedTask]:
    # How the tasks stand today says nothing about a meeting that is history.
    if meeting.recorded or meeting.cancelled_at or meeting.minutes_state is not MinutesState.DRAFT:
        return []
    return list_tasks_of_body(meeting)


def list_tasks_of_body(meeting: Meeting) -> list[ListedTask]:
    """Return all that are open, and then those finished since the last meeting. This is for the secretariat."""
    today = today_here()
    tasks = []
    for row in db.session.execute(_select_listed(today), {"body": meeting.body_id, "start": meeting.starts_at}):
        task = row.Task
        state = state_of(row, today)
        if task.circle == NAMED_PEOPLE and row.done and task.state is TaskState.OPEN:
            # All of them are named, so the line must not blame whoever has done their part.
            progress = _("%(done)s of %(given)s done", done=row.done, given=row.given)
            state = f"{state}, {progress}"
        age = today - day_here(_given_at(row))
        is_from_elsewhere = bool(row.is_from_elsewhere)
        tasks.append(ListedTask(task, who_does_it(row), state, age.days, bool(row.is_guarded), is_from_elsewhere))
    return tasks


def _given_at(row: Row[*tuple[Any, ...]]) -> datetime:
    """Return when a task was given: at its meeting, however much later that was written up."""
    is_repetition = (row.Task.number or 1) > 1
    given_at: datetime = row.Task.created_at if is_repetition or row.met_at is None else row.met_at
    return given_at


@build_once
def _select_listed(_today: date) -> Select[*tuple[Any, ...]]:
    """Build the statement anew each day, because ``select_rows`` asks who has left by today."""
    body_id: BindParameter[int] = bindparam("body")
    start = bindparam("start", type_=Instant)
    meeting_of_task = select(Meeting.starts_at).join(AgendaItem, AgendaItem.meeting_id == Meeting.id)
    meeting_of_task = meeting_of_task.where(Task.source_kind == SOURCE, AgendaItem.id == Task.source_id)
    is_open = Task.state.in_(UNFINISHED)
    is_from_elsewhere = ~was_given_in(Meeting.body_id == body_id)
    return (
        select_rows()
        .add_columns(guarded_tasks().label("is_guarded"), is_from_elsewhere.label("is_from_elsewhere"))
        .add_columns(meeting_of_task.correlate(Task).scalar_subquery().label("met_at"))
        .where(is_of_body(body_id), or_(is_open, _ended_since_last_meeting(body_id, start)))
        .where(~was_given_in(Meeting.body_id == body_id, Meeting.starts_at >= start))
        .order_by(is_open.desc(), DUE_ORDER, Task.id)
    )


def _ended_since_last_meeting(body_id: BindParameter[int], start: BindParameter[Any]) -> ColumnElement[bool]:
    """Return the condition that the last meeting did not know of a task's end. Before the first, none did."""
    earlier = select(func.max(Meeting.starts_at)).where(Meeting.body_id == body_id, Meeting.starts_at < start)
    last_start = earlier.where(Meeting.cancelled_at.is_(None)).correlate(None).scalar_subquery()
    # What is ticked off while a meeting is written up was finished by the time of that meeting.
    ended_at = func.coalesce(TaskEvent.meeting_at, TaskEvent.at)
    endings = select(TaskEvent.id).where(TaskEvent.task_id == Task.id, TaskEvent.what.in_(ENDING_EVENTS))
    has_ended = endings.where(or_(last_start.is_(None), ended_at > last_start)).correlate(Task).exists()
    # A slip in draft minutes was removed before anybody heard of it.
    was_slip = and_(Task.unannounced, Task.state == TaskState.CANCELLED)
    return and_(has_ended, ~was_slip)
