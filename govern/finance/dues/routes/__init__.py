"""URLs of dues: the ledger, a member's own page, invoices, payments, fiscal years, tariffs."""

from govern.finance.dues.routes import (
    declarations,
    drafts,
    earlier_billing,
    invoices,
    joiners,
    ledger,
    new_account,
    payments,
    recoveries,
    replacements,
    sending,
    tariff_corrections,
    years,
)
