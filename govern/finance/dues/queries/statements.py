"""A member's account movement by movement, what all members owed by age, and the year of each income."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Any, NamedTuple

from sqlalchemy import CompoundSelect, Row, literal, or_, select, union_all
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, EarlyDiscount, OpenItem, Payment
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.standing import AGES, age_of
from govern.finance.invoices.models import EarlyOffer, Invoice
from govern.finance.invoices.queries.papers import party_of, sender_on
from govern.finance.invoices.rules import NOTES, OPENING, Party, Sender, title_of
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster

NAMES = {
    MovementKind.DEFERRAL: _("Deferral"),
    MovementKind.WRITE_OFF: _("Write-off"),
    MovementKind.REFUND: _("Refund"),
    MovementKind.WITHHELD: _("Tax withheld"),
    MovementKind.MOVE: _("Merger"),
    MovementKind.RECLAIMED: _("Refund moved to invoice"),
    MovementKind.RECOVERY: _("Recovery of written-off invoice"),
}


class Heading(StrEnum):
    """What a line of a statement is added up as."""

    INVOICED = "invoiced"
    OPENING = "opening"
    MERGED = "merged"
    DISCOUNTED = "discounted"
    WRITTEN_OFF = "written_off"
    PAID = "paid"


HEADINGS = {
    MovementKind.DEFERRAL: Heading.INVOICED,
    MovementKind.WRITE_OFF: Heading.WRITTEN_OFF,
    MovementKind.RECOVERY: Heading.WRITTEN_OFF,
    MovementKind.REFUND: Heading.PAID,
    MovementKind.WITHHELD: Heading.PAID,
    MovementKind.MOVE: Heading.MERGED,
    MovementKind.RECLAIMED: Heading.PAID,
}


class StatementLine(NamedTuple):
    """``minor``: what the member owes more after it, or below 0 less."""

    member_id: int
    on: date
    name: str
    text: str
    minor: int
    heading: Heading
    movement: AccountMovement | None = None
    payment_id: int | None = None
    entry_id: int | None = None


@dataclass(frozen=True, slots=True)
class Statement:
    """The account from ``first`` to ``last``; negative is credit. ``movements``: each with the balance after it."""

    sender: Sender
    party: Party
    first: date
    last: date
    opening_minor: int
    movements: Sequence[tuple[StatementLine, int]]
    closing_minor: int
    open_items: Sequence[OpenItem]


def get_statement(member: Member, first: date, last: date) -> Statement:
    lines = [line for line in list_lines([member.id]) if line.on <= last]
    opening = balance = sum(line.minor for line in lines if line.on < first)
    movements = []
    for line in lines:
        if line.on >= first:
            balance += line.minor
            movements.append((line, balance))
    party, items = party_of(member.id), list_open_items(last, member.id)
    return Statement(sender_on(last), party, first, last, opening, movements, balance, items)


def list_lines(members: Collection[int]) -> list[StatementLine]:
    """Return every movement of these members by day; those of one day in the order in which they were booked."""
    lines = (*_invoices(members), *_payments(members), *_movements(members))
    return sorted((line for line in lines if line.member_id in members), key=_place)


def _place(line: StatementLine) -> tuple[date, bool, int]:
    # What books nothing, such as a deferral, comes last in its day.
    return line.on, line.entry_id is None, line.entry_id or 0


def _invoices(members: Collection[int]) -> Iterator[StatementLine]:
    opening = set()
    for one in db.session.scalars(select(Invoice).where(Invoice.member_id.in_(members)).order_by(Invoice.id)):
        text = (
            one.number if one.kind in NOTES else _("%(number)s %(title)s", number=one.number, title=title_of(one.text))
        )
        heading = Heading.INVOICED
        # A note on an opening balance corrects that, and not what was invoiced.
        if one.kind == OPENING or one.cancels_id in opening or one.corrects_id in opening:
            opening.add(one.id)
            heading = Heading.OPENING
        name = NOTES.get(one.kind, _("Invoice"))
        yield StatementLine(one.member_id, one.issued_on, name, text, one.amount_minor, heading, entry_id=one.entry_id)


def _payments(members: Collection[int]) -> Iterator[StatementLine]:
    statement = select(Payment, Payment.id.in_(select(EarlyDiscount.payment_id))).where(Payment.member_id.in_(members))
    for one, discount in db.session.execute(statement.order_by(Payment.id)):
        name = _("Discount for paying early") if discount else _("Payment")
        heading = Heading.DISCOUNTED if discount else Heading.PAID
        text = title_of(one.reference)
        yield StatementLine(
            one.member_id,
            one.received_on,
            name,
            text,
            -one.amount_minor,
            heading,
            payment_id=one.id,
            entry_id=one.entry_id,
        )
        if one.reversed_on is not None:
            name = _("Taken back: %(text)s", text=name) if discount else _("Payment taken back")
            yield StatementLine(
                one.member_id, one.reversed_on, name, text, one.amount_minor, heading, entry_id=one.reversal_entry_id
            )


def _movements(members: Collection[int]) -> Iterator[StatementLine]:
    statement = select(AccountMovement).where(
        or_(AccountMovement.member_id.in_(members), AccountMovement.successor_id.in_(members))
    )
    for one in db.session.scalars(statement.options(joinedload(AccountMovement.counter)).order_by(AccountMovement.id)):
        name = _("Taken back: %(text)s", text=NAMES[one.kind]) if one.reverses_id else NAMES[one.kind]
        heading = HEADINGS[one.kind]
        if one.last_on is not None:
            amount = Money(abs(one.amount_minor), get_cluster().currency)
            text = _("%(amount)s until %(day)s", amount=amount, day=one.last_on)
            yield StatementLine(one.member_id, one.on, name, text, 0, heading, one)
            continue
        yield StatementLine(
            one.member_id, one.on, name, one.text, one.amount_minor, heading, one, entry_id=one.entry_id
        )
        if one.successor_id is not None:
            yield StatementLine(
                one.successor_id, one.on, name, one.text, -one.amount_minor, heading, one, entry_id=one.entry_id
            )


def find_proof(entry_id: int) -> Row[str, int] | None:
    """Return ("invoice", "payment" or "member", its key) that an entry of the books was posted for."""
    paid = or_(Payment.entry_id == entry_id, Payment.reversal_entry_id == entry_id)
    statement = union_all(
        select(literal("invoice"), Invoice.id).where(Invoice.entry_id == entry_id),
        select(literal("payment"), Payment.id).where(paid),
        select(literal("member"), AccountMovement.member_id).where(AccountMovement.entry_id == entry_id),
    )
    return db.session.execute(statement.limit(1)).first()


@dataclass(frozen=True, slots=True)
class Aged:
    """What one member owes in minor units, one sum for each band of lateness."""

    code: str
    name: str
    currency: str
    bands: tuple[int, ...]

    @property
    def total(self) -> int:
        return sum(self.bands)


def list_receivables(on: date) -> list[Aged]:
    """Return every member that owed something on ``on``, by code."""
    sums: dict[tuple[str, str, str], list[int]] = defaultdict(lambda: [0] * (len(AGES) + 1))
    for item in list_open_items(on):
        sums[item.member.code, item.member.name, item.invoice.currency][age_of(item.due_on, on)] += item.open_minor
    return [Aged(*who, tuple(bands)) for who, bands in sums.items()]


def by_band(rows: Sequence[Aged]) -> list[int]:
    return [sum(row.bands[place] for row in rows) for place in range(len(AGES) + 1)]


def years_of_entries() -> CompoundSelect[*tuple[Any, ...]]:
    """(entry_id, year) of every entry that bills dues, takes them back, or credits or takes back a discount on them."""
    billed = select(Invoice.entry_id.label("entry_id"), Invoice.fiscal_year.label("year"))
    credited, taken_back = (
        select(entry_id, Invoice.fiscal_year)
        .join(EarlyDiscount, EarlyDiscount.payment_id == Payment.id)
        .join(EarlyOffer, EarlyOffer.id == EarlyDiscount.offer_id)
        .join(Invoice, Invoice.id == EarlyOffer.invoice_id)
        .where(entry_id.is_not(None))
        for entry_id in (Payment.entry_id, Payment.reversal_entry_id)
    )
    return union_all(billed, credited, taken_back)
