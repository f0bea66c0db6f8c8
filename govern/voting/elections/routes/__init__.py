"""URLs of votes between options."""

from flask import Blueprint

bp = Blueprint("elections", __name__, url_prefix="/votes")

from govern.voting.elections.routes import contests, marking  # noqa: E402 - they hang their views on bp
