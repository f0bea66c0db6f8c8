"""The pages of the bank."""

from flask import Blueprint

bp = Blueprint("banking", __name__, url_prefix="/bank")

from govern.finance.banking.routes import imports, past, queue  # noqa: E402 - the views register on bp
