"""URLs of meetings."""

from flask import Blueprint

bp = Blueprint("meetings", __name__, url_prefix="/meetings")

from govern.meetings.routes import agenda, attendance, meetings, minutes, planning, voting, words, writing  # noqa: E402 - they hang their views on bp
