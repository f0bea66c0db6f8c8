"""What was sent."""

from datetime import datetime

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant
from govern.extensions import Model
from govern.people.bodies.models import Body
from govern.services.audit.models import certified


@certified()
class Circular(Model):
    """To the assembly it is to all members. ``release_reason``: why competitors may read what the guard held.

    ``category_names``: the categories to which it went, as they were called then; it is then only for ``members``.
    """

    __tablename__ = "circular"

    id: Mapped[int] = mapped_column(primary_key=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    category_names: Mapped[str | None]
    subject: Mapped[str]
    text: Mapped[str]
    release_reason: Mapped[str]
    sent_at: Mapped[datetime] = mapped_column(Instant)
    sent_by: Mapped[str]

    body: Mapped[Body] = relationship(viewonly=True, lazy="joined", innerjoin=True)
    members: Mapped[list[CircularMember]] = relationship()

    @property
    def member_ids(self) -> set[int]:
        return {addressed.member_id for addressed in self.members}


@certified()
class CircularMember(Model):
    """A member that was in one of the categories of a circular when it was sent."""

    __tablename__ = "circular_member"
    __table_args__ = (UniqueConstraint("member_id", "circular_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    circular_id: Mapped[int] = mapped_column(ForeignKey("circular.id"))
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
