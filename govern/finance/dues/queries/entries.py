"""What the books ask about the entries that dues posted: what each is for, and whose year's income it is."""

from typing import Any

from sqlalchemy import CompoundSelect, Row, literal, or_, select, union_all

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, EarlyDiscount, Payment
from govern.finance.invoices.models import EarlyOffer, Invoice


def find_proof(entry_id: int) -> Row[str, int] | None:
    """Return ("invoice", "payment" or "member", its key) that an entry of the books was posted for."""
    paid = or_(Payment.entry_id == entry_id, Payment.reversal_entry_id == entry_id)
    statement = union_all(
        select(literal("invoice"), Invoice.id).where(Invoice.entry_id == entry_id),
        select(literal("payment"), Payment.id).where(paid),
        select(literal("member"), AccountMovement.member_id).where(AccountMovement.entry_id == entry_id),
    )
    return db.session.execute(statement.limit(1)).first()


def years_of_entries() -> CompoundSelect[*tuple[Any, ...]]:
    """Select (entry_id, year) of every entry that bills dues, writes them off or credits a discount, or undoes that."""
    billed = select(Invoice.entry_id.label("entry_id"), Invoice.fiscal_year.label("year"))
    # Only a write-off and its recovery name an invoice.
    written_off = select(AccountMovement.entry_id, Invoice.fiscal_year).join(
        Invoice, Invoice.id == AccountMovement.invoice_id
    )
    credited, taken_back = (
        select(entry_id, Invoice.fiscal_year)
        .join(EarlyDiscount, EarlyDiscount.payment_id == Payment.id)
        .join(EarlyOffer, EarlyOffer.id == EarlyDiscount.offer_id)
        .join(Invoice, Invoice.id == EarlyOffer.invoice_id)
        .where(entry_id.is_not(None))
        for entry_id in (Payment.entry_id, Payment.reversal_entry_id)
    )
    return union_all(billed, written_off, credited, taken_back)
