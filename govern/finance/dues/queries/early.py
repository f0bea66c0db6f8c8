"""Discounts for paying early: offered, earned, credited."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, func, select

from govern.extensions import db
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.dues.queries.declarations import waiting_plan
from govern.finance.dues.queries.standing import paid_by
from govern.finance.dues.rules.early import Claim, Offer, earned
from govern.finance.invoices.models import EarlyOffer, Invoice, InvoiceSending
from govern.finance.invoices.queries import list_offers


@dataclass(frozen=True, slots=True)
class Earned:
    """A discount that was earned on ``day`` and is not credited yet."""

    member_id: int
    offer: EarlyOffer
    number: str
    day: date


def terms_of(invoice: Invoice) -> tuple[list[tuple[date, int]], bool, InvoiceSending | None]:
    """The invoice's offers, whether other instalments wait for a second person, its last sending."""
    last = select(func.max(InvoiceSending.id)).where(InvoiceSending.invoice_id == invoice.id).scalar_subquery()
    rows = db.session.execute(
        select(EarlyOffer.until_on, EarlyOffer.minor, waiting_plan().exists().label("proposed"), InvoiceSending)
        .select_from(Invoice)
        .outerjoin(InvoiceSending, InvoiceSending.id == last)
        .outerjoin(EarlyOffer, EarlyOffer.invoice_id == Invoice.id)
        .where(Invoice.id == invoice.id)
        .order_by(EarlyOffer.until_on)
    ).all()
    return [(row.until_on, row.minor) for row in rows if row.minor], bool(rows[0].proposed), rows[0].InvoiceSending


def find_offer(invoice_id: int, on: date) -> tuple[date, int] | None:
    """(last day, minor units less) of the first offer of the invoice that can still be taken on ``on``, or None."""
    return next((offer for offer in list_offers([invoice_id])[invoice_id] if offer[0] >= on), None)


def discounts_to_change(member_id: int | None) -> tuple[list[Payment], list[Earned]]:
    """Credits that are not earned any more, and discounts to credit; of one member, or of all."""
    statement = select(EarlyOffer, Invoice.member_id, Invoice.number).join(Invoice, Invoice.id == EarlyOffer.invoice_id)
    offers = db.session.execute(statement.where(*_of(Invoice, member_id))).all()
    if not offers:
        return [], []
    wanted = _earned(member_id, [row.EarlyOffer for row in offers])
    credited = _credited(member_id)
    gone = [payment for payment, offer_id in credited if offer_id not in wanted]
    there = {offer_id for _payment, offer_id in credited}
    new = [
        Earned(row.member_id, row.EarlyOffer, row.number, wanted[row.EarlyOffer.id])
        for row in offers
        if row.EarlyOffer.id in wanted and row.EarlyOffer.id not in there
    ]
    return gone, sorted(new, key=lambda one: (one.day, one.offer.id))


def _of(table: type[Invoice] | type[Payment], member_id: int | None) -> list[ColumnElement[bool]]:
    return [] if member_id is None else [table.member_id == member_id]


def _credited(member_id: int | None) -> Sequence[Any]:
    """(payment, offer) of every credit that stands."""
    statement = select(Payment, EarlyDiscount.offer_id).join(EarlyDiscount, EarlyDiscount.payment_id == Payment.id)
    return db.session.execute(statement.where(Payment.reversed_on.is_(None), *_of(Payment, member_id))).all()


def _earned(member_id: int | None, offers: Sequence[EarlyOffer]) -> dict[int, date]:
    offered: dict[int, list[Offer]] = defaultdict(list)
    for one in offers:
        offered[one.invoice_id].append(Offer(one.id, one.until_on, one.minor))
    cancelled = select(Invoice.cancels_id).where(Invoice.cancels_id.is_not(None))
    live = (Invoice.cancels_id.is_(None), Invoice.id.not_in(cancelled), *_of(Invoice, member_id))
    claims: dict[int, list[Claim]] = defaultdict(list)
    for invoice in db.session.scalars(select(Invoice).where(*live).order_by(Invoice.issued_on, Invoice.id)):
        claims[invoice.member_id].append(Claim(invoice.issued_on, invoice.amount_minor, offered[invoice.id]))
    received: dict[int, list[tuple[date, int]]] = defaultdict(list)
    credits_only = select(EarlyDiscount.payment_id)
    came_in = (Payment.reversed_on.is_(None), Payment.id.not_in(credits_only), *_of(Payment, member_id))
    for payment in db.session.scalars(select(Payment).where(*came_in)):
        received[payment.member_id].append((payment.received_on, payment.amount_minor))
    return {key: day for member, found in claims.items() for key, day in earned(found, received[member]).items()}


def is_discount(payment_id: int) -> bool:
    """Whether the payment is the credit of a discount, which follows the others by itself."""
    return db.session.get(EarlyDiscount, payment_id) is not None


def discounted_on(on: date, *, by_member: bool = False) -> Select[*tuple[Any, ...]]:
    """What was credited for paying early by ``on``: fiscal_year of the invoice, minor; ``by_member``: member_id too."""
    keys = (Invoice.fiscal_year, Invoice.member_id) if by_member else (Invoice.fiscal_year,)
    return (
        select(*keys, func.sum(Payment.amount_minor).label("minor"))
        .join(EarlyOffer, EarlyOffer.invoice_id == Invoice.id)
        .join(EarlyDiscount, EarlyDiscount.offer_id == EarlyOffer.id)
        .join(Payment, Payment.id == EarlyDiscount.payment_id)
        .where(paid_by(on))
        .group_by(*keys)
    )
