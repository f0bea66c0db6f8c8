"""Which reminders of a vote were sent."""

from datetime import datetime

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.voting.vote_reminders.rules import Stage


class VoteReminder(Model):
    """A stage that was dealt with. ``about``: the closing it reminds of, or the opening it tells."""

    __tablename__ = "vote_reminder"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    stage: Mapped[Stage] = mapped_column(choice_type(Stage), primary_key=True)
    about: Mapped[datetime] = mapped_column(Instant, primary_key=True)
    sent_at: Mapped[datetime] = mapped_column(Instant)
