"""URLs of reviews: the register and one review, a department's year, and its deputies."""

from flask import Blueprint

bp = Blueprint("reviews", __name__, url_prefix="/reviews")

from govern.reviews.routes import certificates, deputies, reviews, years  # noqa: E402 - they hang on bp
