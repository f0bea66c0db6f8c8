"""The blueprints that the pages of decisions on paper share."""

from flask import Blueprint

bp = Blueprint("paper_votes", __name__, url_prefix="/votes/on-paper")
meetings_bp = Blueprint("meeting_decisions", __name__, url_prefix="/meetings")
