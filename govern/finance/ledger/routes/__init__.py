"""URLs of the books: reports, entries by hand, chart and funds, periods."""

from flask import Blueprint

bp = Blueprint("ledger", __name__, url_prefix="/ledger")

from govern.finance.ledger.routes import chart, closings, entries, promises, reports  # noqa: E402 - they hang on bp
