"""Organs of the cluster and their seats. Who holds a seat is an appointment (accounts)."""

from sqlalchemy import ForeignKey, UniqueConstraint, true
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import choice_type
from govern.extensions import Model
from govern.people.bodies.rules import BodyKind
from govern.services.audit.models import certified


@certified()
class Body(Model):
    """An organ: assembly, board, committee, panel.

    ``most_seats``: how many of its seats one member organisation may have, 0 for no limit. ``term_months``: how long a
    term of office lasts, 0 for no end; ``stays``: whether its holder then stays until somebody follows.
    ``notice_days``: between the call of its meeting and that day. ``demand_percent``: the share of the members that can
    demand an assembly, 0 for none.
    """

    __tablename__ = "body"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str]
    kind: Mapped[BodyKind] = mapped_column(choice_type(BodyKind))
    most_seats: Mapped[int] = mapped_column(default=0, server_default="0")
    term_months: Mapped[int] = mapped_column(default=0, server_default="0")
    stays: Mapped[bool] = mapped_column(default=True, server_default=true())
    notice_days: Mapped[int] = mapped_column(default=7, server_default="7")
    demand_percent: Mapped[int] = mapped_column(default=20, server_default="20")


@certified()
class Seat(Model):
    """A seat of a body. ``member_id``: the member whose person sits there, empty for an independent."""

    __tablename__ = "seat"
    __table_args__ = (UniqueConstraint("body_id", "position"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    position: Mapped[int]
    label: Mapped[str]
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    college_id: Mapped[int | None] = mapped_column(ForeignKey("college.id"))
    votes: Mapped[bool] = mapped_column(default=True)
    is_chair: Mapped[bool] = mapped_column(default=False)

    body: Mapped[Body] = relationship(viewonly=True)
