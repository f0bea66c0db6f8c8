"""Organs of the cluster and their seats. Who holds a seat is an appointment (accounts)."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, UniqueConstraint, false, true
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.kernel.actor import Role
from govern.kernel.canonical import digest
from govern.people.accounts.rules.names import seat_in_body
from govern.people.bodies.rules import BodyKind, SeatFacts, SeatKind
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


IS_BOARD = Body.kind == BodyKind.BOARD


@certified()
class Seat(Model):
    """A seat of a body. ``member_id``: the member whose person sits there, empty for an independent.

    Its columns say what it is now; ``queries.list_seats_on`` says what it is on another day.
    ``unchecked``: nobody has said yet what kind of seat it is, because it comes from an earlier release.
    ``carries_treasurer``: its holder is treasurer, without an appointment to that role.
    """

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
    is_office: Mapped[bool] = mapped_column(default=False, server_default=false())
    abolished: Mapped[bool] = mapped_column(default=False, server_default=false())
    unchecked: Mapped[bool] = mapped_column(default=False, server_default=false())
    carries_treasurer: Mapped[bool] = mapped_column(default=False, server_default=false())

    body: Mapped[Body] = relationship(viewonly=True)

    @property
    def kind(self) -> SeatKind:
        if self.is_chair:
            return SeatKind.CHAIR
        return SeatKind.OFFICE if self.is_office else SeatKind.ORDINARY

    @property
    def facts(self) -> SeatFacts:
        return SeatFacts(self.kind, self.votes, self.abolished)

    @property
    def role(self) -> Role:
        """The role of whoever holds the seat."""
        return Role.CHAIR if self.is_chair else Role.SEAT

    @property
    def full_name(self) -> str:
        return seat_in_body(self.label, self.body.name)


class StatedFacts:
    """What a seat is to be, and why."""

    kind: Mapped[SeatKind] = mapped_column(choice_type(SeatKind))
    votes: Mapped[bool]
    abolished: Mapped[bool]
    reason: Mapped[str]

    @property
    def facts(self) -> SeatFacts:
        return SeatFacts(self.kind, self.votes, self.abolished)


@certified()
class SeatVersion(StatedFacts, Model):
    """What a seat is from an instant on, in the order of the ids. A seat that was never corrected has none.

    The first has no ``begins_at``: it is what the seat was before its first correction.
    """

    __tablename__ = "seat_version"

    id: Mapped[int] = mapped_column(primary_key=True)
    seat_id: Mapped[int] = mapped_column(ForeignKey("seat.id"), index=True)
    begins_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class SeatRequest(StatedFacts, Model):
    """The correction of a seat, while it waits for a second person."""

    __tablename__ = "seat_request"

    seat_id: Mapped[int] = mapped_column(ForeignKey("seat.id"), primary_key=True, autoincrement=False)
    first_day: Mapped[date]
    asked_by_id: Mapped[int] = mapped_column(ForeignKey("user.id"))

    seat: Mapped[Seat] = relationship(viewonly=True)

    @property
    def fingerprint(self) -> str:
        """Goes out with the page and comes back with the answer, so that nobody agrees to what they did not read."""
        return digest([self.first_day.isoformat(), *self.facts, self.reason])
