"""URLs of how the cluster stands."""

from flask import Blueprint

bp = Blueprint("insights", __name__, url_prefix="/how-we-stand")

from govern.insights.routes import standing  # noqa: E402 - hangs its views on bp
