"""Tables of budgets."""

import json
from datetime import date, datetime

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model
from govern.services.audit.models import certified


@certified()
class Budget(Model):
    """A motion whose lines belong to the budget of a year; of a line that several set, the last one adopted counts."""

    __tablename__ = "budget"

    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"), primary_key=True, autoincrement=False)
    year: Mapped[int]
    # Whether it is known that, with this decision, the year counts no grant twice. None until somebody looks.
    income_checked: Mapped[bool | None]


@certified()
class Limit(Model):
    """What an agreement lets a department pay; without a department: all of them together.

    ``cost``: the kind of cost it holds for, "" for every kind. ``on_total``: of all those lines together, not of each.
    ``share``: a fraction such as 1/2, "" without one; ``ceiling_minor``: an amount; both hold where both are given.
    ``proofs``: the papers it asks for beside a cost (rules.spending.PROOFS).
    From ``from_year`` on, until a later one for the same takes its place.
    """

    __tablename__ = "budget_limit"

    id: Mapped[int] = mapped_column(primary_key=True)
    department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    cost: Mapped[str] = mapped_column(default="")
    on_total: Mapped[bool]
    share: Mapped[str] = mapped_column(default="")
    ceiling_minor: Mapped[int | None] = mapped_column(BigInteger)
    document: Mapped[str]
    proofs: Mapped[str] = mapped_column(default="")
    from_year: Mapped[int]


@certified()
class Order(Model):
    """Money of a line that is promised to a supplier. ``ended_on``: billed in full, or not needed any more."""

    __tablename__ = "budget_order"
    __table_args__ = (CheckConstraint("minor > 0", name="positive"), Index("ix_budget_order_line", "year", "line"))

    id: Mapped[int] = mapped_column(primary_key=True)
    year: Mapped[int]
    line: Mapped[str]
    what: Mapped[str]
    supplier: Mapped[str]
    minor: Mapped[int] = mapped_column(BigInteger)
    ordered_on: Mapped[date]
    ordered_by: Mapped[str]
    ended_on: Mapped[date | None]


@certified()
class Booking(Model):
    """The budget line that a leg of the books belongs to, and the order it fulfils. A reversal has its own.

    ``held``: why the line was not free when this was paid (a state of reviews), "" where it was.
    """

    __tablename__ = "budget_booking"
    __table_args__ = (Index("ix_budget_booking_line", "year", "line"),)

    leg_id: Mapped[int] = mapped_column(ForeignKey("leg.id"), primary_key=True, autoincrement=False)
    year: Mapped[int]
    line: Mapped[str]
    order_id: Mapped[int | None] = mapped_column(ForeignKey("budget_order.id"), index=True)
    supplier: Mapped[str] = mapped_column(default="")
    invoice: Mapped[str] = mapped_column(default="")
    held: Mapped[str] = mapped_column(default="")


@certified()
class Notice(Model):
    """Who is told of a payment on a held line: a department, or the treasurer (0). ``noted_by``: "" while it waits."""

    __tablename__ = "held_notice"

    leg_id: Mapped[int] = mapped_column(ForeignKey("budget_booking.leg_id"), primary_key=True)
    department_id: Mapped[int] = mapped_column(primary_key=True)
    noted_by: Mapped[str] = mapped_column(default="")


@certified(without=("cost_wordings",))
class Statement(Model):
    """What a department's money was used for in a time. ``content``: all it says as JSON, as it was sent."""

    __tablename__ = "use_statement"

    id: Mapped[int] = mapped_column(primary_key=True)
    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"), index=True)
    to_on: Mapped[date]
    content: Mapped[str]
    sent_at: Mapped[datetime] = mapped_column(Instant)
    sent_by: Mapped[str]
    # JSON: by entry, the kind and values of each cost's text (see ledger.rules.booking_texts). None in older rows.
    cost_wordings: Mapped[str | None]

    def wording_of(self, entry_id: int) -> str | None:
        """Return the wording of a cost's text, or None where an earlier version booked it or sent this statement."""
        wordings: dict[str, str | None] = json.loads(self.cost_wordings or "{}")
        return wordings.get(str(entry_id))


@certified()
class StatementBooking(Model):
    """A booking told to a department with its share; each stands in one statement of a department only."""

    __tablename__ = "use_statement_booking"

    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"), primary_key=True)
    leg_id: Mapped[int] = mapped_column(ForeignKey("budget_booking.leg_id"), primary_key=True)
    statement_id: Mapped[int] = mapped_column(ForeignKey("use_statement.id"), index=True)
    minor: Mapped[int] = mapped_column(BigInteger)


class WaitingSheet(Model):
    """A sheet that somebody is correcting and has not saved as a draft. ``fields``: the form around it, as JSON."""

    __tablename__ = "budget_sheet"

    user_id: Mapped[int] = mapped_column(ForeignKey("user.id", ondelete="CASCADE"), primary_key=True)
    # The address of the draft, because a year can have several.
    address: Mapped[str] = mapped_column(primary_key=True)
    fields: Mapped[str]
