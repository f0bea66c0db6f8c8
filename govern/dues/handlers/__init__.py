"""What other parts set off in dues: documents for the pages and the worker, and tariffs that a motion adopted."""

from govern.dues.handlers.adoption import adopt_tariffs, withdraw_tariffs
from govern.dues.handlers.documents import (
    MAKERS,
    YEARS_BILLS,
    YEARS_MAIL,
    YEARS_RUN,
    receipt_document,
    receipt_print,
    statement_document,
    statement_print,
)

__all__ = [
    "MAKERS",
    "YEARS_BILLS",
    "YEARS_MAIL",
    "YEARS_RUN",
    "adopt_tariffs",
    "receipt_document",
    "receipt_print",
    "statement_document",
    "statement_print",
    "withdraw_tariffs",
]
