"""The discount for paying early that a whole credit note takes back."""

from sqlalchemy import or_, select

from govern.extensions import db
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.invoices.models import EarlyOffer, Invoice


def find_earned_offer(invoice: Invoice) -> EarlyOffer | None:
    """Return the offer whose discount is credited; of a cancelled invoice, the one that was until its credit note."""
    cancelled_by = select(Invoice.entry_id).where(Invoice.cancels_id == invoice.id).scalar_subquery()
    statement = (
        select(EarlyOffer)
        .join(EarlyDiscount, EarlyDiscount.offer_id == EarlyOffer.id)
        .join(Payment, Payment.id == EarlyDiscount.payment_id)
        .where(EarlyOffer.invoice_id == invoice.id)
        .where(or_(Payment.reversed_on.is_(None), Payment.reversal_entry_id > cancelled_by))
    )
    return db.session.scalars(statement).first()
