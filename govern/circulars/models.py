"""What was sent."""

from datetime import datetime

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant
from govern.extensions import Model
from govern.people.bodies.models import Body
from govern.services.audit.models import certified


@certified()
class Circular(Model):
    """To the assembly it is to all members. ``release_reason``: why competitors may read what the guard held."""

    __tablename__ = "circular"

    id: Mapped[int] = mapped_column(primary_key=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    subject: Mapped[str]
    text: Mapped[str]
    release_reason: Mapped[str]
    sent_at: Mapped[datetime] = mapped_column(Instant)
    sent_by: Mapped[str]

    body: Mapped[Body] = relationship(viewonly=True, lazy="joined", innerjoin=True)
