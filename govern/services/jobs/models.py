"""Background work: what is to be done, not before when, and who is at it."""

from datetime import datetime

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model


class Job(Model):
    """One piece of work, run exactly once per ``key``. A lease brings the job of a crashed worker back."""

    __tablename__ = "job"
    __table_args__ = (Index("ix_job_due", "done_at", "run_at"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    key: Mapped[str] = mapped_column(unique=True)
    kind: Mapped[str]
    arguments: Mapped[str] = mapped_column(default="{}")
    run_at: Mapped[datetime] = mapped_column(Instant)
    leased_until: Mapped[datetime | None] = mapped_column(Instant)
    tries: Mapped[int] = mapped_column(default=0)
    done_at: Mapped[datetime | None] = mapped_column(Instant)
    last_error: Mapped[str] = mapped_column(default="")


class Submission(Model):
    """What a form made when it was sent first: the same form sent again shows that. ``key`` is a hash."""

    __tablename__ = "submission"

    key: Mapped[str] = mapped_column(primary_key=True)
    object_id: Mapped[int]
    at: Mapped[datetime] = mapped_column(Instant, index=True)


class StuckWork(Model):
    """Periodic work on one object that failed and is tried again every round; gone once it succeeds."""

    __tablename__ = "stuck_work"

    kind: Mapped[str] = mapped_column(primary_key=True)
    object_id: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    since: Mapped[datetime] = mapped_column(Instant)
    last_at: Mapped[datetime] = mapped_column(Instant)
    tries: Mapped[int]
    error: Mapped[str]
