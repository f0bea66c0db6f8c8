"""What this package adds to the application."""

from flask import Flask

from govern.audit.queries.facts import check_facts
from govern.audit.queries.invariants import CHECKS
from govern.audit.routes import bp
from govern.audit.signals import checks


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    checks.connect(app, *CHECKS, check_facts)
