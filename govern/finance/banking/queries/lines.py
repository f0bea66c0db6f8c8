"""Lines of statements: which are open, and how the others are booked."""

from collections.abc import Collection, Sequence
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.banking import signals
from govern.finance.banking.models import BankAccount, BankLine, BankMovement, LineBooking
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.matching import Received
from govern.finance.banking.signals import Collector
from govern.finance.dues.models import Payment
from govern.kernel.errors import NotFoundError


def get_collector() -> Collector:
    """Return the feature that collects money, or a stand-in that collects nothing."""
    return signals.debit_collector.find() or Collector()


PER_PAGE = 50


class LineRow(NamedTuple):
    line: BankLine
    movement: BankMovement
    account: BankAccount

    @property
    def ledger_account(self) -> str:
        """The account of the chart on which this line is booked."""
        return self.account.ledger_account_on(self.movement.booked_on)


def is_open() -> ColumnElement[bool]:
    """Return the condition that nothing of a line is booked."""
    return ~exists().where(LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None))


def is_set_aside() -> ColumnElement[bool]:
    """Return the condition that a line was marked as not ours, so that the books know nothing of it."""
    kind = LineBooking.kind == BookingKind.NOT_OURS
    return exists().where(LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None), kind)


def is_booked_from_line(payment_id: Any) -> ColumnElement[bool]:
    """Return the condition that a line of money in is booked as the payment in this column."""
    # The line of a return names the payment too, but is not the money with which it came in.
    came_in = LineBooking.kind != BookingKind.RETURN
    return exists().where(LineBooking.payment_id == payment_id, LineBooking.undone_at.is_(None), came_in)


def _select_rows() -> Any:
    return (
        select(BankLine, BankMovement, BankAccount)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .join(BankAccount, BankAccount.id == BankMovement.account_id)
    )


def load_row(line_id: int) -> LineRow:
    """Return the line with its movement and account, or raise NotFoundError."""
    found = db.session.execute(_select_rows().where(BankLine.id == line_id)).first()
    if found is None:
        raise NotFoundError
    return LineRow(*found)


def list_open(after: int = 0, limit: int = PER_PAGE + 1) -> list[LineRow]:
    """Return the open lines behind ``after`` in the order of import; by default one more than a page."""
    statement = _select_rows().where(is_open(), BankLine.id > after).order_by(BankLine.id).limit(limit)
    return [LineRow(*row) for row in db.session.execute(statement)]


def list_booked(*where: ColumnElement[bool], before: int | None) -> list[LineRow]:
    """Return one more than a page of the booked lines, the last imported first."""
    statement = _select_rows().where(~is_open(), *where).order_by(BankLine.id.desc()).limit(PER_PAGE + 1)
    if before is not None:
        statement = statement.where(BankLine.id < before)
    return [LineRow(*row) for row in db.session.execute(statement)]


def open_among(line_ids: Collection[int]) -> list[LineRow]:
    """Return those of these lines that are open, in the order of import."""
    statement = _select_rows().where(is_open(), BankLine.id.in_(line_ids)).order_by(BankLine.id)
    return [LineRow(*row) for row in db.session.execute(statement)]


def count_open(*where: ColumnElement[bool]) -> int:
    """Count the open lines that meet these conditions on the line and its movement."""
    return db.session.scalars(select(func.count(BankLine.id)).join(BankMovement).where(is_open(), *where)).one()


def count_received() -> int:
    return count_open(BankLine.amount_minor > 0)


def next_open(after: int) -> int | None:
    """Return the open line behind ``after``, or else the first one, or None when none is left."""
    ids = select(BankLine.id).where(is_open()).order_by(BankLine.id).limit(1)
    return db.session.scalar(ids.where(BankLine.id > after)) or db.session.scalar(ids)


def list_bookings(line: BankLine) -> Sequence[LineBooking]:
    """Return what a line is booked as, oldest first, with each payment and its member loaded."""
    statement = select(LineBooking).where(LineBooking.line_id == line.id, LineBooking.undone_at.is_(None))
    loaded = joinedload(LineBooking.payment).joinedload(Payment.member)
    return db.session.scalars(statement.options(loaded).order_by(LineBooking.id)).all()


def received_of(row: LineRow) -> Received:
    """Return the line as the matching rules take it."""
    line = row.line
    return Received(
        line_id=line.id,
        amount_minor=line.amount_minor,
        text=f"{line.reference} {line.end_to_end_id}",
        name=line.counterparty,
        account=line.counter_account,
    )
