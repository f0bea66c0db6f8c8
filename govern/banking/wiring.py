"""What this package adds to the application."""

from flask import Flask

from govern.audit.signals import checks
from govern.banking.actions.booking import JOB, book_in_worker
from govern.banking.queries.closing import closing_points
from govern.banking.queries.invariants import CHECKS
from govern.banking.routes import bp
from govern.jobs.signals import jobs
from govern.ledger.signals import before_closing


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    jobs.fill(app, {JOB: book_in_worker})
    before_closing.connect(app, closing_points)
    checks.connect(app, *CHECKS)
