"""A member's account over a time: what was invoiced, what came in, what is open."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import Row, String, case, cast, literal, or_, select, union_all

from govern.extensions import db
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.dues.queries.invoices import open_on
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.billing import sender_on
from govern.finance.invoices.rules import CREDIT_NOTE, Party, Sender, title_of
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.register import member_card

KINDS = {
    CREDIT_NOTE: _("Credit note"),
    "payment": _("Payment"),
    "discount": _("Discount for paying early"),
    "returned": _("Payment taken back"),
}
"""What a movement is called that is no invoice."""


@dataclass(frozen=True, slots=True)
class Movement:
    """One line: ``minor`` is what the member owes more (positive) or less; ``balance_minor`` what it owes after it.

    ``kind``: one of ``KINDS``, or that of the invoice.
    """

    on: date
    kind: str
    text: str
    minor: int
    balance_minor: int

    @property
    def name(self) -> str:
        """What it is called."""
        return KINDS.get(self.kind, _("Invoice"))


@dataclass(frozen=True, slots=True)
class Statement:
    """The account from ``first`` to ``last``; negative is credit. ``open_items``: what is open on ``last``."""

    member_id: int
    sender: Sender
    party: Party
    first: date
    last: date
    opening_minor: int
    movements: Sequence[Movement]
    closing_minor: int
    open_items: Sequence[Any]


def get_statement(member: Member, first: date, last: date) -> Statement:
    """The member's account. Three statements; who may see it is checked where it is asked for."""
    lines = [line for line in _lines(member.id) if line[0] <= last]
    opening = balance = sum(line[3] for line in lines if line[0] < first)
    movements = []
    for on, kind, text, minor in lines:
        if on >= first:
            balance += minor
            movements.append(Movement(on, kind, text, minor, balance))
    return Statement(
        member_id=member.id,
        sender=sender_on(last),
        party=Party(member.code, member.name, member.address, member.country),
        first=first,
        last=last,
        opening_minor=opening,
        movements=movements,
        closing_minor=balance,
        open_items=list_open_items(last, member.id),
    )


def _lines(member_id: int) -> list[tuple[date, str, str, int]]:
    """(day, kind, text, minor units) of everything that moved the account, invoices before payments of a day."""

    def lines(rank: int, table: Any, *columns: Any) -> Any:
        on, kind, number, text, minor = columns
        return select(
            literal(rank).label("rank"),
            table.id.label("id"),
            on.label("on"),
            cast(kind, String).label("kind"),
            cast(number, String).label("number"),
            cast(text, String).label("text"),
            minor.label("minor"),
        ).where(table.member_id == member_id)

    nothing, paid = literal(""), Payment.reference
    came_as = case((Payment.id.in_(select(EarlyDiscount.payment_id)), "discount"), else_="payment")
    every = union_all(
        lines(0, Invoice, Invoice.issued_on, Invoice.kind, Invoice.number, Invoice.text, Invoice.amount_minor),
        lines(1, Payment, Payment.received_on, came_as, nothing, paid, -Payment.amount_minor),
        lines(2, Payment, Payment.reversed_on, literal("returned"), nothing, paid, Payment.amount_minor).where(
            Payment.reversed_on.is_not(None)
        ),
    ).subquery()
    found = []
    for row in db.session.execute(select(every).order_by(every.c.on, every.c.rank, every.c.id)):
        reason = row.kind == CREDIT_NOTE  # its text says why, which is no name of anything
        text = row.number if reason else title_of(row.text)
        if row.number and not reason:
            text = _("%(number)s %(title)s", number=row.number, title=text)
        found.append((row.on, row.kind, text, row.minor))
    return found


def list_open_items(on: date, member_id: int | None = None) -> Sequence[Any]:
    """Open instalments on ``on`` by member and due day, of one member or of all (for who reads the ledger).

    Rows: member_code, member_name, number, text, kind, position, due_on, amount_minor, open_minor, currency.
    """
    part = open_on(on)
    statement = (
        select(
            member_card.c.code.label("member_code"),
            member_card.c.name.label("member_name"),
            Invoice.number,
            Invoice.text,
            Invoice.kind,
            part.c.position,
            part.c.due_on,
            part.c.amount_minor,
            part.c.open_minor,
            Invoice.currency,
        )
        .join(Invoice, Invoice.id == part.c.invoice_id)
        .join(member_card, member_card.c.id == part.c.member_id)
        .order_by(member_card.c.code, part.c.due_on, part.c.id)
    )
    return db.session.execute(statement if member_id is None else statement.where(part.c.member_id == member_id)).all()


def find_proof(entry_id: int) -> Row[str, int] | None:
    """("invoice" or "payment", its key) that an entry of the books was posted for, or None."""
    paid = or_(Payment.entry_id == entry_id, Payment.reversal_entry_id == entry_id)
    statement = union_all(
        select(literal("invoice"), Invoice.id).where(Invoice.entry_id == entry_id),
        select(literal("payment"), Payment.id).where(paid),
    )
    return db.session.execute(statement.limit(1)).first()
