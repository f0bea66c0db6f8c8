"""URLs of standards."""

from flask import Blueprint

bp = Blueprint("standards", __name__, url_prefix="/standards")

from govern.standards.routes import commitments, drafts, evidence, register  # noqa: E402 - they need bp
