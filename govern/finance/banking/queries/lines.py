"""Lines of statements: which are open, whose money they are, which payment a returned one takes back."""

from collections.abc import Collection, Sequence
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, exists, func, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankAccount, BankLine, BankMovement, LineBooking
from govern.finance.banking.queries.collecting import collector
from govern.finance.banking.rules import BookingKind
from govern.finance.banking.rules.matching import Known, OpenInvoice, Proposal, Received, Sender, propose
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import totals_on
from govern.finance.invoices.models import Invoice
from govern.kernel.errors import NotFoundError
from govern.people.members.queries.register import list_names, member_card
from govern.services.cluster.queries import today_here

PER_PAGE = 50
MOST_RETURNS = 10


class LineRow(NamedTuple):
    """A line as lists show it."""

    line: BankLine
    movement: BankMovement
    account: BankAccount


class Named(NamedTuple):
    """A member in a list."""

    code: str
    name: str


def is_open() -> ColumnElement[bool]:
    """Condition: nothing is booked of the line."""
    return ~exists().where(LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None))


def is_set_aside() -> ColumnElement[bool]:
    """Condition: the line was set aside as not ours, so the books know nothing of it."""
    kind = LineBooking.kind == BookingKind.NOT_OURS
    return exists().where(LineBooking.line_id == BankLine.id, LineBooking.undone_at.is_(None), kind)


def is_tied(payment_id: Any) -> ColumnElement[bool]:
    """Condition: a line is booked as the payment of this column."""
    return exists().where(LineBooking.payment_id == payment_id, LineBooking.undone_at.is_(None))


def _rows() -> Any:
    return (
        select(BankLine, BankMovement, BankAccount)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .join(BankAccount, BankAccount.id == BankMovement.account_id)
    )


def get_line(line_id: int) -> BankLine:
    """The line, or NotFoundError."""
    return fetch(BankLine, line_id)


def get_row(line: BankLine) -> LineRow:
    """The line with its movement and account."""
    return LineRow(*db.session.execute(_rows().where(BankLine.id == line.id)).one())


def load_row(line_id: int) -> LineRow:
    """The line with its movement and account, or NotFoundError."""
    found = db.session.execute(_rows().where(BankLine.id == line_id)).first()
    if found is None:
        raise NotFoundError
    return LineRow(*found)


def list_open(after: int = 0, limit: int = PER_PAGE + 1) -> list[LineRow]:
    """Open lines in the order they were imported, from the one behind ``after``; one more than a page by default."""
    statement = _rows().where(is_open(), BankLine.id > after).order_by(BankLine.id).limit(limit)
    return [LineRow(*row) for row in db.session.execute(statement)]


def open_among(line_ids: Collection[int]) -> list[LineRow]:
    """Those of these lines that are open, in the same order."""
    statement = _rows().where(is_open(), BankLine.id.in_(line_ids)).order_by(BankLine.id)
    return [LineRow(*row) for row in db.session.execute(statement)]


def count_open() -> int:
    """How many lines nobody has booked."""
    return db.session.scalars(select(func.count()).select_from(BankLine).where(is_open())).one()


def next_open(after: int) -> int | None:
    """The open line behind ``after``, or the first one; None when none is left."""
    ids = select(BankLine.id).where(is_open()).order_by(BankLine.id).limit(1)
    return db.session.scalar(ids.where(BankLine.id > after)) or db.session.scalar(ids)


def list_bookings(line: BankLine) -> Sequence[Row[Any]]:
    """What the line was booked as, with the member of a payment, oldest first; taken-back ones too."""
    statement = (
        select(LineBooking, member_card.c.id, member_card.c.code, member_card.c.name, Payment.reversed_on)
        .outerjoin(Payment, Payment.id == LineBooking.payment_id)
        .outerjoin(member_card, member_card.c.id == Payment.member_id)
        .where(LineBooking.line_id == line.id)
        .order_by(LineBooking.id)
    )
    return db.session.execute(statement).all()


def received_of(row: LineRow) -> Received:
    """A line as the rules of matching read it."""
    line = row.line
    text = f"{line.reference} {line.end_to_end_id}"
    return Received(line.id, line.amount_minor, text, line.counterparty, line.counter_account)


def proposals(rows: Sequence[LineRow]) -> dict[int, Proposal]:
    """Whose money these lines are, by line."""
    return proposals_named(rows)[0]


def proposals_named(rows: Sequence[LineRow]) -> tuple[dict[int, Proposal], dict[int, Named]]:
    """Whose money these lines are, by line, and all members by name; four statements, however many lines."""
    if not any(row.line.amount_minor > 0 for row in rows):
        return {}, {}
    sums = totals_on(today_here())
    open_ones = db.session.execute(
        select(Invoice.number, Invoice.member_id, sums.c.open_minor, sums.c.due_on).join(
            sums, sums.c.invoice_id == Invoice.id
        )
    )
    invoices = [OpenInvoice(number, member_id, int(minor), due) for number, member_id, minor, due in open_ones]
    members = list_names()
    known = select(AccountMemory.account, AccountMemory.member_id).union(collector().accounts())
    memory = db.session.execute(known)
    found = propose(
        [received_of(row) for row in rows],
        invoices,
        [Known(*member) for member in members],
        [Sender(account, member_id) for account, member_id in memory],
    )
    lines = [(received_of(row), row.movement.booked_on) for row in rows]
    found |= collector().propose(lines, found)
    return found, {member_id: Named(code, name) for member_id, code, name in members}


def returnable(row: LineRow) -> Sequence[Row[Any]]:
    """Payments that money taken back by the bank can be: of this amount, not taken back yet; likely ones first.

    The payment of a collection that the line names is there although the bank took its charges in the same sum.
    Rows of Payment, member code and name; the same account or the same end-to-end reference comes first.
    """
    of_line = (
        select(LineBooking.payment_id, BankLine.counter_account, BankLine.end_to_end_id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .where(LineBooking.undone_at.is_(None), LineBooking.payment_id.is_not(None))
        .subquery("of_line")
    )
    account, sender = row.line.counter_account, row.line.end_to_end_id
    same = (of_line.c.counter_account == account) & (of_line.c.counter_account != "")
    same |= (of_line.c.end_to_end_id == sender) & (of_line.c.end_to_end_id != "")
    fits = Payment.amount_minor == -row.line.amount_minor
    if (named := collector().named(f"{sender} {row.line.reference}")) is not None:
        mine = Payment.id.in_(named)
        same |= mine
        fits |= mine & (Payment.amount_minor <= -row.line.amount_minor)
    statement = (
        select(Payment, member_card.c.code, member_card.c.name, func.coalesce(same, False).label("same"))
        .join(member_card, member_card.c.id == Payment.member_id)
        .outerjoin(of_line, of_line.c.payment_id == Payment.id)
        .where(
            fits,
            Payment.reversed_on.is_(None),
            Payment.received_on <= row.movement.booked_on,
        )
        .order_by(func.coalesce(same, False).desc(), Payment.received_on.desc(), Payment.id.desc())
        .limit(MOST_RETURNS)
    )
    return db.session.execute(statement).all()


def count_received() -> int:
    """How many lines of money received nobody has booked."""
    statement = select(func.count()).select_from(BankLine).where(is_open(), BankLine.amount_minor > 0)
    return db.session.scalars(statement).one()
