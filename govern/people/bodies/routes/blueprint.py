"""The blueprint that the views of bodies and seats share."""

from flask import Blueprint

bp = Blueprint("bodies", __name__, url_prefix="/bodies")
