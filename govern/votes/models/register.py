"""What the register says of a decision after it was declared."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.votes.rules.register import ActKind


@certified()
class RegisterAct(Model):
    """A dated act about a decision; acts are added, never changed.

    ``by_id``: the decision that supersedes or rescinds; ``ends_on``: the last day of a stay; ``ends_id``: the act that
    an ``ended`` one ends.
    """

    __tablename__ = "register_act"
    __table_args__ = (
        CheckConstraint("(kind = 'ended') = (ends_id IS NOT NULL)", name="ends"),
        CheckConstraint("(kind IN ('superseded', 'rescinded')) = (by_id IS NOT NULL)", name="by"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), index=True)
    kind: Mapped[ActKind] = mapped_column(choice_type(ActKind))
    by_id: Mapped[int | None] = mapped_column(ForeignKey("decision.id"), index=True)
    effective_on: Mapped[date]
    ends_on: Mapped[date | None]
    ends_id: Mapped[int | None] = mapped_column(ForeignKey("register_act.id"), unique=True)
    reason: Mapped[str]
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    recorded_by: Mapped[str]
