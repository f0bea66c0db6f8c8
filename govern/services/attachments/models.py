"""Papers and their earlier versions."""

from datetime import datetime

from sqlalchemy import ForeignKey, Index
from sqlalchemy.orm import Mapped, foreign, mapped_column, relationship

from govern.database import Instant
from govern.extensions import Model
from govern.services.audit.models import certified
from govern.services.viewer.models import Rendering


@certified()
class Attachment(Model):
    """One version of a paper; it hangs on the row ``on_id`` of the kind ``on_kind``.

    ``earlier_id``: the version it replaced; one version is replaced once. ``file_id`` is empty once it was taken away;
    what describes the file stays.
    """

    __tablename__ = "paper"
    __table_args__ = (Index("ix_paper_place", "on_kind", "on_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    on_kind: Mapped[str]
    on_id: Mapped[int]
    earlier_id: Mapped[int | None] = mapped_column(ForeignKey("paper.id"), unique=True)
    title: Mapped[str]
    file_id: Mapped[int | None] = mapped_column(ForeignKey("stored_file.id"))
    name: Mapped[str]
    media_type: Mapped[str]
    size: Mapped[int]
    sha256: Mapped[str]
    by: Mapped[str]
    at: Mapped[datetime] = mapped_column(Instant)
    taken_at: Mapped[datetime | None] = mapped_column(Instant)
    taken_by: Mapped[str] = mapped_column(default="")
    taken_why: Mapped[str] = mapped_column(default="")

    # Only a file that was uploaded as a main document has one.
    rendering: Mapped[Rendering | None] = relationship(
        primaryjoin=lambda: foreign(Attachment.sha256) == Rendering.file_sha256, viewonly=True
    )
