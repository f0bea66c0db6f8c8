"""URLs of dues: the ledger, a member's own page, invoices, payments, fiscal years, tariffs."""

from govern.finance.dues.routes import (
    declarations,
    drafts,
    earlier_billing,
    figures,
    invoices,
    ledger,
    marking,
    new_account,
    note_reversal,
    payments,
    receipts,
    recoveries,
    reductions,
    replacements,
    sending,
    small_amount,
    tariff_corrections,
    years,
)
