"""What this package adds to the application."""

from flask import Flask

from govern.reviews.actions import CERTIFICATE_JOB, fix_certificate, start_reviews, withdraw_reviews
from govern.reviews.queries import check_ends, check_record
from govern.reviews.routes import bp
from govern.reviews.routes.certificates import KIND
from govern.reviews.rules import CERTIFICATE_DOCUMENT
from govern.services.audit.signals import checks
from govern.services.documents.signals import kinds
from govern.services.jobs.signals import jobs
from govern.voting.votes.signals import annulled, declared


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    declared.connect(app, start_reviews)
    annulled.connect(app, withdraw_reviews)
    jobs.fill(app, {CERTIFICATE_JOB: fix_certificate})
    kinds.fill(app, {CERTIFICATE_DOCUMENT: KIND})
    checks.connect(app, check_ends, check_record)
