"""URLs of discussions, below those of votes."""

from flask import Blueprint

bp = Blueprint("discussion", __name__, url_prefix="/votes")

from govern.voting.discussion.routes import amendments, comments  # noqa: E402 - they hang their views on bp
