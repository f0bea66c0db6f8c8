"""Which year the income of dues belongs to."""

from typing import Any

from sqlalchemy import CompoundSelect, select, union_all

from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.invoices.models import EarlyOffer, Invoice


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
