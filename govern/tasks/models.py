"""Tasks owned by member organisations or the secretariat, with their history."""

from datetime import date, datetime
from typing import NotRequired, TypedDict

from sqlalchemy import ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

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
    """

    __tablename__ = "task"
    __table_args__ = (
        Index("ix_task_member", "member_id", "state"),
        Index("ix_task_source", "source_kind", "source_id"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    title: Mapped[str]
    detail: Mapped[str] = mapped_column(default="")
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    given_by: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    due_on: Mapped[date] = mapped_column(index=True)
    asked_until: Mapped[date | None]
    reminded_on: Mapped[date | None]
    state: Mapped[TaskState] = mapped_column(choice_type(TaskState), default=TaskState.OPEN)
    source_kind: Mapped[str] = mapped_column(default="")
    source_id: Mapped[int | None]
    source_label: Mapped[str] = mapped_column(default="")
    created_at: Mapped[datetime] = mapped_column(Instant)


class TaskDraft(TypedDict):
    """The columns of a task that whoever gives it fills in, in the minutes or anywhere else."""

    title: str
    due_on: date
    detail: NotRequired[str]
    member_id: NotRequired[int | None]
    body_id: NotRequired[int | None]
    department_id: NotRequired[int | None]


@certified()
class TaskEvent(Model):
    __tablename__ = "task_event"

    id: Mapped[int] = mapped_column(primary_key=True)
    task_id: Mapped[int] = mapped_column(ForeignKey("task.id"), index=True)
    at: Mapped[datetime] = mapped_column(Instant)
    by: Mapped[str]
    what: Mapped[str]
    note: Mapped[str] = mapped_column(default="")


@certified()
class Goal(Model):
    """What makes a task a goal: a measure, and a judge who is not its owner (a member, a body or a department).

    ``met``: what the judge found; ``closed_why``: why a goal that was missed is followed up no longer.
    """

    __tablename__ = "goal"

    task_id: Mapped[int] = mapped_column(ForeignKey("task.id"), primary_key=True, autoincrement=False)
    measure: Mapped[str]
    judge_member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    judge_body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    judge_department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    met: Mapped[bool | None]
    finding: Mapped[str] = mapped_column(default="")
    judged_at: Mapped[datetime | None] = mapped_column(Instant)
    judged_by: Mapped[str] = mapped_column(default="")
    closed_at: Mapped[datetime | None] = mapped_column(Instant)
    closed_by: Mapped[str] = mapped_column(default="")
    closed_why: Mapped[str] = mapped_column(default="")
