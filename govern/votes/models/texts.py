"""Words that stand beside motions and ballots: earlier versions of a text, and why somebody voted as it did."""

from datetime import datetime

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant
from govern.extensions import Model


@certified()
class TextVersion(Model):
    """The words of a motion at one time. A motion that was never changed has none: its own text is version 1."""

    __tablename__ = "text_version"
    __table_args__ = (UniqueConstraint("motion_id", "number"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"))
    number: Mapped[int]
    text: Mapped[str]
    text_hash: Mapped[str]
    made_at: Mapped[datetime] = mapped_column(Instant)
    made_by: Mapped[str]
    reason: Mapped[str] = mapped_column(default="")


class BallotReason(Model):
    """Why an elector voted as it did, in its own words, for the ballot with this receipt alone."""

    __tablename__ = "ballot_reason"

    elector_id: Mapped[int] = mapped_column(ForeignKey("elector.id"), primary_key=True, autoincrement=False)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    receipt: Mapped[str]
    text: Mapped[str]
    written_at: Mapped[datetime] = mapped_column(Instant)
