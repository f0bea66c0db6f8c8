"""Comments on motions with their answers, and amendments."""

from datetime import datetime

from sqlalchemy import CheckConstraint, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.services.audit.models import certified
from govern.voting.discussion.rules.amendments import AmendmentState
from govern.voting.discussion.rules.comments import Disposition


@certified()
class Discussion(Model):
    """Until when comments on a motion are taken, where that was set by hand. ``grace_days``: more of them for liaisons.

    ``closes_at``: the first instant that is too late. ``grace_at``: the same for liaisons, as they were told it.
    """

    __tablename__ = "discussion"
    __table_args__ = (CheckConstraint("grace_days >= 0", name="grace_days"),)

    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"), primary_key=True, autoincrement=False)
    closes_at: Mapped[datetime | None] = mapped_column(Instant)
    grace_days: Mapped[int] = mapped_column(default=0)
    grace_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class Comment(Model):
    """A remark on a clause of a version of the text, or on the whole ("" as key); or a reply to one (``parent_id``).

    ``text`` is the newest wording. ``late``: kept for the next review, without an answer now.
    """

    __tablename__ = "comment"
    __table_args__ = (Index("ix_comment_motion", "motion_id", "id"), Index("ix_comment_parent", "parent_id"))

    id: Mapped[int] = mapped_column(primary_key=True)
    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"))
    parent_id: Mapped[int | None] = mapped_column(ForeignKey("comment.id"))
    version: Mapped[int]
    clause_key: Mapped[str] = mapped_column(default="")
    clause_hash: Mapped[str] = mapped_column(default="")
    text: Mapped[str]
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    author: Mapped[str]
    organisation: Mapped[str]
    written_at: Mapped[datetime] = mapped_column(Instant)
    edited_at: Mapped[datetime | None] = mapped_column(Instant)
    late: Mapped[bool] = mapped_column(default=False)
    disposition: Mapped[Disposition | None] = mapped_column(choice_type(Disposition))
    reason: Mapped[str] = mapped_column(default="")
    disposed_by: Mapped[str] = mapped_column(default="")
    disposed_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class CommentWording(Model):
    """How a comment read before its author changed it."""

    __tablename__ = "comment_wording"

    id: Mapped[int] = mapped_column(primary_key=True)
    comment_id: Mapped[int] = mapped_column(ForeignKey("comment.id"), index=True)
    text: Mapped[str]
    written_at: Mapped[datetime] = mapped_column(Instant)


@certified()
class Amendment(Model):
    """Other words for one clause of a version of the text. Empty ``new_text``: the clause is struck.

    ``distance``: how far it goes, in words changed unless the chair says otherwise; ``vote_id``: the vote on it.
    """

    __tablename__ = "amendment"
    __table_args__ = (
        Index("ix_amendment_motion", "motion_id", "id"),
        CheckConstraint("distance >= 0", name="distance"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"))
    # What people call it: its place among the amendments to its motion. Addresses have the key.
    number: Mapped[int] = mapped_column(server_default="0")
    version: Mapped[int]
    clause_key: Mapped[str]
    old_hash: Mapped[str]
    old_text: Mapped[str]
    new_text: Mapped[str]
    reason: Mapped[str]
    distance: Mapped[int]
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    author: Mapped[str]
    organisation: Mapped[str]
    proposed_at: Mapped[datetime] = mapped_column(Instant)
    state: Mapped[AmendmentState] = mapped_column(choice_type(AmendmentState))
    vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"), unique=True)
    outcome: Mapped[str] = mapped_column(default="")
    settled_at: Mapped[datetime | None] = mapped_column(Instant)
    settled_by: Mapped[str] = mapped_column(default="")
