"""What this package adds to the application."""

from flask import Flask

from govern.pending import pending_items
from govern.reviews.actions.annulments import withdraw_reviews
from govern.reviews.actions.answers import CERTIFICATE_JOB, fix_certificate
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.pending import list_pending_items
from govern.reviews.queries.checks import check_ends, check_record
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.certificates import KIND
from govern.reviews.rules.clock import CERTIFICATE_DOCUMENT
from govern.services.audit.signals import checks
from govern.services.documents.signals import kinds
from govern.services.jobs.signals import jobs
from govern.voting.votes.signals import annulled, settled


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    settled.connect(app, start_reviews)
    annulled.connect(app, withdraw_reviews)
    jobs.fill(app, {CERTIFICATE_JOB: fix_certificate})
    kinds.fill(app, {CERTIFICATE_DOCUMENT: KIND})
    checks.connect(app, check_ends, check_record)
    pending_items.connect(app, list_pending_items)
