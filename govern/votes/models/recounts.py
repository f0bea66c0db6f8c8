"""What today's count says of decisions that an earlier one made."""

from datetime import datetime

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant
from govern.extensions import Model


@certified()
class Recount(Model):
    """A decision of an earlier count, counted again by today's.

    ``result``: what it gives where it decides otherwise, "" where it decides the same. ``reason``: why the declared
    result was confirmed all the same.
    """

    __tablename__ = "recount"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True)
    result: Mapped[str]
    counted_at: Mapped[datetime] = mapped_column(Instant)
    confirmed_at: Mapped[datetime | None] = mapped_column(Instant)
    confirmed_by: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
