"""URLs of members: the register, a member's page and what is kept on it, categories and colleges, imports."""

from flask import Blueprint

bp = Blueprint("members", __name__, url_prefix="/members")

from govern.people.members.routes import (  # noqa: E402 - they hang on bp
    applications,
    apply,
    composition,
    deputies,
    details,
    exports,
    importing,
    invitations,
    membership,
    people,
    public,
    register,
    settings,
    status,
)
