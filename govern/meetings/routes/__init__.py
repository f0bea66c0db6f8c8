"""URLs of meetings."""

from flask import Blueprint

bp = Blueprint("meetings", __name__, url_prefix="/meetings")

from govern.meetings.routes import (  # noqa: E402 - they hang their views on bp
    agenda,
    attendance,
    labels,
    meetings,
    minutes,
    papers,
    planning,
    signatures,
    voting,
    writing,
)
