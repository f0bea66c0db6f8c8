"""The pages of the books: reports, entries by hand, chart and funds, periods and promises."""

from govern.finance.ledger.routes import (
    accounts,
    costs,
    department_promises,
    entries,
    exports,
    funds_of_cluster,
    periods,
    reports,
)
