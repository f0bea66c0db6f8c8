"""Results that people have not been told yet."""

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.extensions import Model


class UntoldResult(Model):
    """A decision whose mail waits: for the seal of its entry, or for the end of its meeting."""

    __tablename__ = "untold_result"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True, autoincrement=False)
