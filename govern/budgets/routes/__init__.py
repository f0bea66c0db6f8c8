"""URLs of budgets."""

from flask import Blueprint

bp = Blueprint("budgets", __name__, url_prefix="/budgets")
YEAR = "<int(min=2000, max=2999):year>"
"""In addresses."""

from govern.budgets.routes import drafts, plans, spending  # noqa: E402 - they need bp
