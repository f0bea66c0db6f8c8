"""What this package adds to the application."""

from flask import Flask

from govern.finance.banking.actions.booking import JOB, book_in_worker
from govern.finance.banking.queries.closing import closing_points
from govern.finance.banking.queries.invariants import CHECKS
from govern.finance.banking.routes import bp
from govern.finance.ledger.signals import before_closing
from govern.services.audit.signals import checks
from govern.services.jobs.signals import jobs


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    jobs.fill(app, {JOB: book_in_worker})
    before_closing.connect(app, closing_points)
    checks.connect(app, *CHECKS)
