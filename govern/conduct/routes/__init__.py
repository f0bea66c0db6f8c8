"""URLs of complaints and cases."""

from flask import Blueprint

bp = Blueprint("conduct", __name__)

from govern.conduct.routes import cases, complaining, office  # noqa: E402 - they need bp
