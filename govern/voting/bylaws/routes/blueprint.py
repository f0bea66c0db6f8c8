"""The blueprint that the pages of by-laws share."""

from flask import Blueprint

bp = Blueprint("bylaws", __name__, url_prefix="/votes/rules")
