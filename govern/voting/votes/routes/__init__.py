"""URLs of votes."""

from flask import Blueprint

bp = Blueprint("votes", __name__, url_prefix="/votes")

from govern.voting.votes.routes import (  # noqa: E402 - they hang their views on bp
    ballots,
    certificates,
    invited,
    lifecycle,
    results,
    votes,
)
