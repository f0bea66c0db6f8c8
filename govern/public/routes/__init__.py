"""URLs of the public face, and of the pages on which something is made public."""

from flask import Blueprint

bp = Blueprint("public", __name__)

from govern.public.routes import face, publishing  # noqa: E402 - they need bp
