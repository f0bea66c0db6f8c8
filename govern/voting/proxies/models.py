"""Proxies as they are written down."""

from datetime import datetime

from sqlalchemy import CheckConstraint, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model
from govern.services.audit.models import certified


@certified()
class Proxy(Model):
    """A member's vote put into another person's hands, in writing, for one vote or for the votes of one meeting.

    ``document``: what the paper says and where it lies. It counts once its holder accepts it, until it is revoked.
    """

    __tablename__ = "proxy"
    __table_args__ = (
        CheckConstraint("(vote_id IS NULL) <> (meeting_id IS NULL)", name="scope"),
        Index("ix_proxy_member", "member_id"),
        Index("ix_proxy_holder", "holder_id"),
        Index("ix_proxy_vote", "vote_id"),
        Index("ix_proxy_meeting", "meeting_id"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    holder_id: Mapped[int] = mapped_column(ForeignKey("user.id"))
    holder_name: Mapped[str]
    vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"))
    meeting_id: Mapped[int | None]
    document: Mapped[str]
    granted_at: Mapped[datetime] = mapped_column(Instant)
    granted_by: Mapped[str]
    accepted_at: Mapped[datetime | None] = mapped_column(Instant)
    declined_at: Mapped[datetime | None] = mapped_column(Instant)
    revoked_at: Mapped[datetime | None] = mapped_column(Instant)
