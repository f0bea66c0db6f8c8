"""A member's statement of account: every invoice, payment and movement, with the balance after it."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import NamedTuple

from sqlalchemy import exists, or_, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, EarlyDiscount, OpenItem, Payment
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.dues.rules.account import MovementKind
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.papers import party_of, sender_on
from govern.finance.invoices.rules.claims import NOTES, OPENING
from govern.finance.invoices.rules.einvoice import Party
from govern.finance.invoices.rules.sender import Sender
from govern.finance.ledger.models import EntryCorrection
from govern.finance.ledger.rules.booking_texts import read_text
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster

NAMES = {
    MovementKind.DEFERRAL: _("Deferral"),
    MovementKind.WRITE_OFF: _("Write-off"),
    MovementKind.REFUND: _("Refund"),
    MovementKind.WITHHELD: _("Tax withheld"),
    MovementKind.BANK_FEE: _("Bank fee"),
    MovementKind.MOVE: _("Merger"),
    MovementKind.RECLAIMED: _("Reclaimed refund moved to an invoice"),
    MovementKind.RECOVERY: _("Recovery of written-off invoice"),
    MovementKind.OPENING: _("Opening credit balance"),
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
    MovementKind.BANK_FEE: Heading.PAID,
    MovementKind.MOVE: Heading.MERGED,
    MovementKind.RECLAIMED: Heading.PAID,
    MovementKind.OPENING: Heading.OPENING,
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
    can_be_corrected: bool = False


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
    """Return the statement of a member's account for the days from ``first`` to ``last``."""
    lines = list_lines([member.id])
    opening_minor = sum(line.minor for line in lines if line.on < first and line.on <= last)
    balance = opening_minor
    movements = []
    for line in lines:
        if first <= line.on <= last:
            balance += line.minor
            movements.append((line, balance))
    return Statement(
        sender=sender_on(last),
        party=party_of(member.id),
        first=first,
        last=last,
        opening_minor=opening_minor,
        movements=movements,
        closing_minor=balance,
        open_items=list_open_items(last, member.id),
    )


def list_lines(members: Collection[int]) -> list[StatementLine]:
    """Return every movement of these members by day; those of one day in the order in which they were booked."""
    lines = (*_invoices(members), *_payments(members), *_movements(members))
    return sorted((line for line in lines if line.member_id in members), key=_place)


def _place(line: StatementLine) -> tuple[date, bool, int]:
    # What books nothing, such as a deferral, comes last in its day.
    return line.on, line.entry_id is None, line.entry_id or 0


def _invoices(members: Collection[int]) -> Iterator[StatementLine]:
    """Yield a line for each invoice and note."""
    opening_ids = set()
    invoices = db.session.scalars(select(Invoice).where(Invoice.member_id.in_(members)).order_by(Invoice.id)).all()
    void_ids = {note.cancels_id for note in invoices if note.undoes_import}
    for invoice in invoices:
        text = invoice.number
        if invoice.kind not in NOTES:
            text = _("%(first)s %(second)s", first=invoice.number, second=invoice.title)
        if invoice.known_date is None:
            text = _("%(text)s (invoice date not known)", text=text)
        if invoice.id in void_ids:
            text = _("Void: %(invoice)s", invoice=text)
        heading = Heading.INVOICED
        # A note on an opening balance corrects that, and not what was invoiced.
        if invoice.kind == OPENING or invoice.cancels_id in opening_ids or invoice.corrects_id in opening_ids:
            opening_ids.add(invoice.id)
            heading = Heading.OPENING
        yield StatementLine(
            member_id=invoice.member_id,
            on=invoice.issued_on,
            name=_("Correction") if invoice.kind in NOTES else _("Invoice"),
            text=text,
            minor=invoice.amount_minor,
            heading=heading,
            entry_id=invoice.entry_id,
        )


def _payments(members: Collection[int]) -> Iterator[StatementLine]:
    """Yield a line for each payment and discount, and a second one where it was taken back."""
    mistaken = exists().where(EntryCorrection.entry_id == Payment.entry_id)
    statement = select(Payment, Payment.id.in_(select(EarlyDiscount.payment_id)), mistaken).where(
        Payment.member_id.in_(members)
    )
    for payment, is_discount, is_mistake in db.session.execute(statement.order_by(Payment.id)):
        line = StatementLine(
            member_id=payment.member_id,
            on=payment.received_on,
            name=_("Payment"),
            text=read_text(payment.reference, payment.reference_wording),
            minor=-payment.amount_minor,
            heading=Heading.PAID,
            payment_id=payment.id,
            entry_id=payment.entry_id,
            can_be_corrected=not is_discount and payment.reversed_on is None,
        )
        if is_discount:
            line = line._replace(name=_("Early payment discount"), heading=Heading.DISCOUNTED)
        yield line
        if payment.reversed_on is None:
            continue
        if is_discount:
            name = _("Reversed: %(text)s", text=line.name)
        elif is_mistake:
            name = _("Payment reversed")
        else:
            name = _("Payment returned by the bank")
        yield line._replace(
            on=payment.reversed_on,
            name=name,
            minor=payment.amount_minor,
            payment_id=None,
            entry_id=payment.reversal_entry_id,
            can_be_corrected=not is_discount and not is_mistake,
        )


def _movements(members: Collection[int]) -> Iterator[StatementLine]:
    """Yield a line for each movement; for the move of a merger one on either account."""
    statement = (
        select(AccountMovement)
        .where(or_(AccountMovement.member_id.in_(members), AccountMovement.successor_id.in_(members)))
        .options(joinedload(AccountMovement.counter))
        .order_by(AccountMovement.id)
    )
    for movement in db.session.scalars(statement):
        name = NAMES[movement.kind]
        if movement.reverses_id:
            name = _("Reversed: %(text)s", text=name)
        line = StatementLine(
            member_id=movement.member_id,
            on=movement.on,
            name=name,
            text=movement.text,
            minor=movement.amount_minor,
            heading=HEADINGS[movement.kind],
            movement=movement,
            entry_id=movement.entry_id,
        )
        if movement.last_on is not None:
            # A deferred sum is still owed, so the line names it and leaves the balance alone.
            amount = Money(abs(movement.amount_minor), get_cluster().currency)
            line = line._replace(text=_("%(amount)s until %(day)s", amount=amount, day=movement.last_on), minor=0)
        yield line
        if movement.successor_id is not None:
            yield line._replace(member_id=movement.successor_id, minor=-movement.amount_minor)
