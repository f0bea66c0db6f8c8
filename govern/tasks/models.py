"""Tasks owned by member organisations or the secretariat, with their history."""

from datetime import date, datetime
from typing import TYPE_CHECKING, NotRequired, TypedDict

from sqlalchemy import ColumnElement, ForeignKey, Index, case, false, func, null, select
from sqlalchemy.orm import Mapped, column_property, mapped_column

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.services.audit.models import certified
from govern.tasks.rules import TaskState


@certified()
class Task(Model):
    """Something to do by a day. Owner: a member, a body, a department, or the secretariat where none is named.

    ``asked_until``: the later day the owner asks for; ``reminded_on``: when its people were last told that it is due.
    ``given_by``: who in the secretariat gave it, and hears what becomes of it.
    ``source_kind``/``source_id`` point at where it was decided (agenda item, decision, review).
    ``person_id``: whose task it is, among the people of the owner. ``chair_body_id``: the body whose chair gave it.
    ``circle`` ("all", "category:3", "seats:2", "people") and ``circle_name``: who shares it. Parts have ``parent_id``.
    ``series_id`` and ``number``: which occurrence of a series it is, from 1. Parts have neither.
    ``due_on`` is None for "by the next meeting". ``outsider``: who does it and is not in Govern.
    ``unannounced``: no email has told its owner of it yet, because the minutes will.
    """

    __tablename__ = "task"
    __table_args__ = (
        Index("ix_task_member", "member_id", "state"),
        Index("ix_task_source", "source_kind", "source_id"),
        Index("ix_task_occurrence", "series_id", "number", unique=True),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    title: Mapped[str]
    detail: Mapped[str] = mapped_column(default="")
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    given_by: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    due_on: Mapped[date | None] = mapped_column(index=True)
    asked_until: Mapped[date | None]
    reminded_on: Mapped[date | None]
    state: Mapped[TaskState] = mapped_column(choice_type(TaskState), default=TaskState.OPEN)
    source_kind: Mapped[str] = mapped_column(default="")
    source_id: Mapped[int | None]
    source_label: Mapped[str] = mapped_column(default="")
    created_at: Mapped[datetime] = mapped_column(Instant)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    chair_body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    circle: Mapped[str] = mapped_column(default="", server_default="")
    circle_name: Mapped[str] = mapped_column(default="", server_default="")
    parent_id: Mapped[int | None] = mapped_column(ForeignKey("task.id"), index=True)
    series_id: Mapped[int | None] = mapped_column(ForeignKey("task_series.id"))
    number: Mapped[int | None]
    outsider: Mapped[str] = mapped_column(default="", server_default="")
    unannounced: Mapped[bool] = mapped_column(default=False, server_default=false())

    if TYPE_CHECKING:
        # Derived at the end of this file, once the tables that it reads exist.
        managing_body_id: Mapped[int | None]


@certified()
class TaskSeries(Model):
    """A task that repeats every so many ``months``: what its next occurrence will be.

    Due days are counted from ``anchor_on``, that of the occurrence ``anchor_number``. ``last_number``: the latest
    occurrence that was given. Source and circle are those of the first.
    """

    __tablename__ = "task_series"

    id: Mapped[int] = mapped_column(primary_key=True)
    title: Mapped[str]
    detail: Mapped[str]
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    person_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    given_by: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    chair_body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    months: Mapped[int]
    anchor_on: Mapped[date]
    anchor_number: Mapped[int]
    last_number: Mapped[int]
    stopped_on: Mapped[date | None]


class TaskDraft(TypedDict):
    """The columns of a task that whoever gives it fills in, in the minutes or anywhere else."""

    title: str
    due_on: date | None
    detail: NotRequired[str]
    member_id: NotRequired[int | None]
    body_id: NotRequired[int | None]
    department_id: NotRequired[int | None]


@certified()
class TaskEvent(Model):
    """A line of a task's history. ``by_id``: the user who wrote it, which earlier releases did not store.

    ``meeting_at``: the start of the meeting at which the task was ended.
    """

    __tablename__ = "task_event"

    id: Mapped[int] = mapped_column(primary_key=True)
    task_id: Mapped[int] = mapped_column(ForeignKey("task.id"), index=True)
    at: Mapped[datetime] = mapped_column(Instant)
    by: Mapped[str]
    by_id: Mapped[int | None]
    what: Mapped[str]
    note: Mapped[str] = mapped_column(default="")
    meeting_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class Goal(Model):
    """What makes a task a goal: a measure, and a judge who is not its owner (a member, a body or a department).

    ``target``: "" where the measure says it. ``budget_line``: year and code of what pays for it, as in "2027-L2".
    ``met``: what the judge found; ``closed_why``: why a goal that was missed is followed up no longer.
    ``measurement``: the key of the result that the judge took, whose words are the first line of ``finding``.
    """

    __tablename__ = "goal"

    task_id: Mapped[int] = mapped_column(ForeignKey("task.id"), primary_key=True, autoincrement=False)
    measure: Mapped[str]
    target: Mapped[str] = mapped_column(default="", server_default="")
    budget_line: Mapped[str] = mapped_column(default="", server_default="")
    judge_member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    judge_body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    judge_department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    met: Mapped[bool | None]
    finding: Mapped[str] = mapped_column(default="")
    measurement: Mapped[str] = mapped_column(default="", server_default="")
    judged_at: Mapped[datetime | None] = mapped_column(Instant)
    judged_by: Mapped[str] = mapped_column(default="")
    closed_at: Mapped[datetime | None] = mapped_column(Instant)
    closed_by: Mapped[str] = mapped_column(default="")
    closed_why: Mapped[str] = mapped_column(default="")


def _select_managing_body() -> ColumnElement[int | None]:
    """Return the SQL for the body whose chair manages a task: the one that she gave it in, or whose people do it."""
    part = Task.__table__.alias("sharer")
    # The secretariat may have a part as well, but nobody else from outside the body.
    stays_inside = func.count(part.c.member_id) + func.count(part.c.department_id) == 0
    is_one_body = func.min(part.c.body_id) == func.max(part.c.body_id)
    sharing_body = select(case((stays_inside & is_one_body, func.min(part.c.body_id))))
    sharing_body = sharing_body.where(part.c.parent_id == Task.id).correlate_except(part)
    is_goal = select(Goal.task_id).where(Goal.task_id == Task.id).correlate_except(Goal).exists()
    return case(
        (Task.chair_body_id.is_not(None), Task.chair_body_id),
        # A part is private to its owner, and no owner of a goal may move its aim.
        (Task.parent_id.is_not(None) | is_goal, null()),
        (Task.circle != "", sharing_body.scalar_subquery()),
        else_=Task.body_id,
    )


Task.managing_body_id = column_property(_select_managing_body(), deferred=True)
