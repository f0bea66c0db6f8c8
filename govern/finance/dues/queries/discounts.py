"""Which discounts for paying early are credited, and which have to be credited or taken back."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Select, func, or_, select

from govern.extensions import db
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.dues.queries.accounts import load_facts
from govern.finance.dues.rules.account import NEVER, claims_on
from govern.finance.dues.rules.discounts import Claim, Offer, find_earned_discounts
from govern.finance.invoices.models import EarlyOffer, Invoice


def find_earned_offer(invoice: Invoice) -> EarlyOffer | None:
    """Return the offer of a discount for paying early that was earned on this invoice, or None.

    Cancelling an invoice takes its discount back. One whose reversal was booked after the credit note still counts.
    """
    cancelled_by = select(Invoice.entry_id).where(Invoice.cancels_id == invoice.id).scalar_subquery()
    statement = (
        select(EarlyOffer)
        .join(EarlyDiscount, EarlyDiscount.offer_id == EarlyOffer.id)
        .join(Payment, Payment.id == EarlyDiscount.payment_id)
        .where(EarlyOffer.invoice_id == invoice.id)
        .where(or_(Payment.reversed_on.is_(None), Payment.reversal_entry_id > cancelled_by))
    )
    return db.session.scalars(statement).first()


@dataclass(frozen=True, slots=True)
class EarnedDiscount:
    """A discount that was earned on ``day`` and is not credited yet."""

    member_id: int
    offer: EarlyOffer
    number: str
    day: date


def discounts_to_change(member_id: int | None) -> tuple[list[Payment], list[EarnedDiscount]]:
    """Return the credited discounts that are not earned any more, and the earned ones that are not credited yet.

    ``member_id`` is None for all members.
    """
    statement = select(EarlyOffer, Invoice.member_id, Invoice.number).join(Invoice, Invoice.id == EarlyOffer.invoice_id)
    if member_id is not None:
        statement = statement.where(Invoice.member_id == member_id)
    rows = db.session.execute(statement).all()
    if not rows:
        return [], []
    credited = _list_credited(member_id)
    earned_on = _find_earned({row.member_id for row in rows}, [row.EarlyOffer for row in rows], credited)

    lost = [payment for payment, offer_id in credited if offer_id not in earned_on]
    credited_offers = {offer_id for _payment, offer_id in credited}
    to_credit = []
    for offer, payer_id, number in rows:
        if offer.id in earned_on and offer.id not in credited_offers:
            to_credit.append(EarnedDiscount(member_id=payer_id, offer=offer, number=number, day=earned_on[offer.id]))
    return lost, sorted(to_credit, key=lambda discount: (discount.day, discount.offer.id))


def _list_credited(member_id: int | None) -> Sequence[Any]:
    """Return (payment, key of the offer) of every discount that is credited and was not taken back."""
    statement = (
        select(Payment, EarlyDiscount.offer_id)
        .join(EarlyDiscount, EarlyDiscount.payment_id == Payment.id)
        .where(Payment.reversed_on.is_(None))
    )
    if member_id is not None:
        statement = statement.where(Payment.member_id == member_id)
    return db.session.execute(statement).all()


def _find_earned(members: set[int], offers: Sequence[EarlyOffer], credited: Sequence[Any]) -> dict[int, date]:
    """Return by key of the offer the day on which its discount was earned, judged by all that is known today.

    ``credited`` are (payment, offer's key) of the discounts that are booked already.
    """
    offers_by_invoice: dict[int, list[Offer]] = defaultdict(list)
    for offer in offers:
        offers_by_invoice[offer.invoice_id].append(Offer(offer.id, offer.until_on, offer.minor))
    end_of_time = NEVER - timedelta(days=1)
    earned_on: dict[int, date] = {}
    for member_id, facts in load_facts(members).items():
        by_invoice = Counter[tuple[date, int]]()
        for part, minor in claims_on(facts, end_of_time).items():
            by_invoice[part.issued_on, part.invoice_id] += minor
        claims = []
        for (issued_on, invoice_id), minor in sorted(by_invoice.items()):
            claims.append(Claim(issued_on, minor, offers_by_invoice[invoice_id]))

        # Only money that was never taken back counts.
        money = Counter((span.first, span.minor) for span in facts.money if span.until == NEVER)
        # A credited discount is stored as a payment, but must not help to earn itself.
        discounts = [payment for payment, _offer_id in credited if payment.member_id == member_id]
        money -= Counter((payment.received_on, payment.amount_minor) for payment in discounts)
        earned_on |= find_earned_discounts(claims, list(money.elements()))
    return earned_on


def is_discount(payment_id: int) -> bool:
    """Return whether the payment is no money, but the credit of a discount for paying early."""
    return db.session.get(EarlyDiscount, payment_id) is not None


def discounted_on(on: date) -> Select[*tuple[Any, ...]]:
    """Select (invoice_id, minor) of the discounts for paying early that are credited on a day."""
    return (
        select(EarlyOffer.invoice_id, func.sum(Payment.amount_minor).label("minor"))
        .join(EarlyDiscount, EarlyDiscount.offer_id == EarlyOffer.id)
        .join(Payment, Payment.id == EarlyDiscount.payment_id)
        .where(Payment.received_on <= on, or_(Payment.reversed_on.is_(None), Payment.reversed_on > on))
        .group_by(EarlyOffer.invoice_id)
    )
