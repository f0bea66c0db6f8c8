"""Results that people have not been told yet, and the accounts of closed years."""

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.extensions import Model
from govern.services.audit.models import certified


class UntoldResult(Model):
    """A decision whose mail waits: for the seal of its entry, or for the end of its meeting."""

    __tablename__ = "untold_result"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True, autoincrement=False)


@certified()
class ClosedYear(Model):
    """The annual accounts as they were at a closing, as JSON. They are printed until that closing is reopened."""

    __tablename__ = "closed_year"

    closing_id: Mapped[int] = mapped_column(ForeignKey("closing.id"), primary_key=True, autoincrement=False)
    year: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    figures: Mapped[str]
