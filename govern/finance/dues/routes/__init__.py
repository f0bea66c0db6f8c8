"""URLs of dues: the ledger, a member's own page, invoices, payments, fiscal years, tariffs."""

from govern.finance.dues.routes import (
    declarations,
    drafts,
    earlier_billing,
    invoices,
    ledger,
    new_account,
    payments,
    recoveries,
    years,
)
