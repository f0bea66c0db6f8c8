"""Standards, their editions, and what they come from."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant
from govern.extensions import Model


@certified()
class Standard(Model):
    """What members keep to. ``body_id``: the committee that drafts it beside the secretariat."""

    __tablename__ = "standard"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    title: Mapped[str]
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))


@certified()
class StandardReviewer(Model):
    """A department whose licences the standard touches: it reviews every edition."""

    __tablename__ = "standard_reviewer"

    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"), primary_key=True)
    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"), primary_key=True)


@certified()
class Edition(Model):
    """One text of a standard. Once a motion carries it, the motion's text counts and ``text`` is the first draft.

    In force from ``from_on``, ``months`` after adoption, or at once where neither is given. ``adopted_on`` and
    ``adopted_by`` (the document): of one that was adopted on paper, without a motion here.
    """

    __tablename__ = "standard_edition"
    __table_args__ = (UniqueConstraint("standard_id", "label"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"))
    label: Mapped[str]
    text: Mapped[str]
    motion_id: Mapped[int | None] = mapped_column(ForeignKey("motion.id"), unique=True)
    from_on: Mapped[date | None]
    months: Mapped[int | None]
    adopted_on: Mapped[date | None]
    adopted_by: Mapped[str] = mapped_column(default="")
    made_at: Mapped[datetime] = mapped_column(Instant)
    made_by: Mapped[str]


@certified()
class Instrument(Model):
    """A law, decree or regulation that duties come from. ``level``: national, regional, city."""

    __tablename__ = "instrument"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    title: Mapped[str]
    level: Mapped[str]
    link: Mapped[str] = mapped_column(default="")


@certified()
class SourceChange(Model):
    """An article that says something else from a day on; clauses that come from it are marked until its task is done.

    ``binds``: the categories that such clauses bound when it was recorded, as in ",HOS,CLI,"; "" for everybody.
    """

    __tablename__ = "source_change"

    id: Mapped[int] = mapped_column(primary_key=True)
    instrument_id: Mapped[int] = mapped_column(ForeignKey("instrument.id"), index=True)
    article: Mapped[str]
    from_on: Mapped[date]
    note: Mapped[str]
    binds: Mapped[str]
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    recorded_by: Mapped[str]
