"""URLs of dues: the ledger, a member's own page, invoices, payments, fiscal years, tariffs."""

from flask import Blueprint

bp = Blueprint("dues", __name__, url_prefix="/dues")

from govern.finance.dues.routes import (  # noqa: E402 - they hang on bp
    declarations,
    drafts,
    invoices,
    ledger,
    opening,
    payments,
    recoveries,
    years,
)
