"""Entries written by hand, and periods that are closed."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant
from govern.extensions import Model


@certified()
class Voucher(Model):
    """What stands behind an entry written by hand: the document it books, and who wrote it. Never changed."""

    __tablename__ = "voucher"

    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), primary_key=True)
    document: Mapped[str]
    file_id: Mapped[int | None] = mapped_column(ForeignKey("stored_file.id"))
    written_by_id: Mapped[int]
    written_by: Mapped[str]


@certified()
class Closing(Model):
    """A period whose books are closed, until two persons reopen it. ``digest``: of its balances when it was closed.

    Every day up to ``last_on`` is closed while ``reopened_at`` is empty.
    """

    __tablename__ = "closing"
    __table_args__ = (
        CheckConstraint("first_on <= last_on", name="period"),
        CheckConstraint(
            "reopened_at IS NULL OR (reopened_by_id IS NOT NULL AND asked_by_id IS NOT NULL "
            "AND reopened_by_id <> asked_by_id AND reason <> '')",
            name="two_persons",
        ),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    first_on: Mapped[date]
    last_on: Mapped[date]
    entries: Mapped[int]
    digest: Mapped[str]
    closed_at: Mapped[datetime] = mapped_column(Instant)
    closed_by_id: Mapped[int]
    closed_by: Mapped[str]
    remarks: Mapped[str] = mapped_column(default="")
    asked_at: Mapped[datetime | None] = mapped_column(Instant)
    asked_by_id: Mapped[int | None]
    asked_by: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    reopened_at: Mapped[datetime | None] = mapped_column(Instant)
    reopened_by_id: Mapped[int | None]
    reopened_by: Mapped[str] = mapped_column(default="")
