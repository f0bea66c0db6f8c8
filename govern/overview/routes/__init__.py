"""URLs of the overview."""

from flask import Blueprint

bp = Blueprint("overview", __name__)

from govern.overview.routes import (  # noqa: E402 - they need bp
    attachments,
    calendar,
    certificates,
    dossiers,
    home,
    leaving,
    manual,
    register,
    search,
    setup,
    year,
)
