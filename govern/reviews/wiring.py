"""What this package adds to the application."""

from flask import Flask

from govern.reviews.actions import start_reviews, withdraw_reviews
from govern.reviews.queries import check_ends, check_record
from govern.reviews.routes import bp
from govern.services.audit.signals import checks
from govern.voting.votes.signals import annulled, declared


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    declared.connect(app, start_reviews)
    annulled.connect(app, withdraw_reviews)
    checks.connect(app, check_ends, check_record)
