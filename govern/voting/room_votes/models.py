"""What stands beside a vote that was held in a meeting."""

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.extensions import Model
from govern.services.audit.models import certified


@certified()
class InRoom(Model):
    """An elector that was in the room when the vote closed, voting or not. ``block`` repeats the elector's."""

    __tablename__ = "in_room"

    elector_id: Mapped[int] = mapped_column(ForeignKey("elector.id"), primary_key=True, autoincrement=False)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    block: Mapped[int]


@certified()
class HandCount(Model):
    """Hands that were counted by numbers alone, of those in the room who had cast no ballot."""

    __tablename__ = "hand_count"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    yes: Mapped[int]
    no: Mapped[int]
    abstain: Mapped[int]
