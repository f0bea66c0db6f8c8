"""The witnesses that the worker asks."""

from datetime import datetime

from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.people.witnesses.rules import Fault
from govern.services.audit.models import certified


@certified(without=("fault", "not_before"))
class Witness(Model):
    """``fault``: why it has not signed the newest head. A refusal stays until it signs again."""

    __tablename__ = "witness"

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    address: Mapped[str]
    key: Mapped[str] = mapped_column(unique=True)
    fault: Mapped[Fault | None] = mapped_column(choice_type(Fault))
    not_before: Mapped[datetime] = mapped_column(Instant)
