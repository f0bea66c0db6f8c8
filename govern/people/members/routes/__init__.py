"""URLs of members: the register, a member's page and what is kept on it, categories and colleges, imports."""

from flask import Blueprint

bp = Blueprint("members", __name__, url_prefix="/members")

from govern.people.members.routes import applications, importing, membership, people, register, settings  # noqa: E402 - they need bp
