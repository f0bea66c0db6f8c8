"""Discounts for paying early: offered, earned, credited."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Select, func, or_, select

from govern.extensions import db
from govern.finance.dues.models import EarlyDiscount, InvoicePlan, Payment, Relief
from govern.finance.dues.queries.accounts import load_facts
from govern.finance.dues.rules.account import NEVER, claims_on
from govern.finance.dues.rules.early import Claim, Offer, earned
from govern.finance.invoices.models import EarlyOffer, Invoice
from govern.finance.invoices.queries import list_offers


@dataclass(frozen=True, slots=True)
class Earned:
    """A discount that was earned on ``day`` and is not credited yet."""

    member_id: int
    offer: EarlyOffer
    number: str
    day: date


def has_waiting_plan(invoice: Invoice) -> bool:
    """Whether other instalments of the invoice wait for a second person."""
    waits = (Relief.approved_at.is_(None), Relief.refused_at.is_(None), InvoicePlan.invoice_id == invoice.id)
    return db.session.scalar(select(Relief.id).join(InvoicePlan).where(*waits).limit(1)) is not None


def find_offer(invoice_id: int, on: date) -> tuple[date, int] | None:
    """(last day, minor units less) of the first offer of the invoice that can still be taken on ``on``, or None."""
    return next((offer for offer in list_offers([invoice_id])[invoice_id] if offer[0] >= on), None)


def discounts_to_change(member_id: int | None) -> tuple[list[Payment], list[Earned]]:
    """Credits that are not earned any more, and discounts to credit; of one member, or of all."""
    statement = select(EarlyOffer, Invoice.member_id, Invoice.number).join(Invoice, Invoice.id == EarlyOffer.invoice_id)
    offers = db.session.execute(statement.where(*_of(Invoice, member_id))).all()
    if not offers:
        return [], []
    credited = _credited(member_id)
    wanted = _earned({row.member_id for row in offers}, [row.EarlyOffer for row in offers], credited)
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


def _earned(members: set[int], offers: Sequence[EarlyOffer], credited: Sequence[Any]) -> dict[int, date]:
    offered: dict[int, list[Offer]] = defaultdict(list)
    for one in offers:
        offered[one.invoice_id].append(Offer(one.id, one.until_on, one.minor))
    found: dict[int, date] = {}
    for member_id, facts in load_facts(members).items():
        asked = Counter[tuple[date, int]]()
        for part, minor in claims_on(facts, NEVER - timedelta(days=1)).items():
            asked[part.issued_on, part.invoice_id] += minor
        claims = [Claim(day, minor, offered[key]) for (day, key), minor in sorted(asked.items())]
        money = Counter((span.first, span.minor) for span in facts.money if span.until == NEVER)
        money -= Counter((one.received_on, one.amount_minor) for one, _offer in credited if one.member_id == member_id)
        found |= earned(claims, list(money.elements()))
    return found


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
        .where(Payment.received_on <= on, or_(Payment.reversed_on.is_(None), Payment.reversed_on > on))
        .group_by(*keys)
    )
