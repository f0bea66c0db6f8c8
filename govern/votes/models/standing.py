"""Conflicts of interest beside the roll: of members that are not on it, and objections to recusals."""

from datetime import datetime

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant
from govern.extensions import Model


@certified()
class Conflict(Model):
    """A member without a vote on the roll that had a conflict of interest when the vote opened."""

    __tablename__ = "conflict"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True, autoincrement=False)
    ground: Mapped[str]


@certified()
class RecusalContest(Model):
    """An elector's objection to the recusal proposed for it, and the chair's ruling; ``lifted`` is None until then."""

    __tablename__ = "recusal_contest"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    code: Mapped[str] = mapped_column(primary_key=True)
    label: Mapped[str]
    ground: Mapped[str]
    reason: Mapped[str]
    contested_at: Mapped[datetime] = mapped_column(Instant)
    contested_by: Mapped[str]
    lifted: Mapped[bool | None]
    ruling: Mapped[str] = mapped_column(default="")
    ruled_at: Mapped[datetime | None] = mapped_column(Instant)
    ruled_by: Mapped[str] = mapped_column(default="")
