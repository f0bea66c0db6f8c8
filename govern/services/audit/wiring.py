"""What this package adds to the application."""

from flask import Flask

from govern.services.audit.queries.facts import check_facts
from govern.services.audit.queries.verification import CHECKS
from govern.services.audit.routes import bp
from govern.services.audit.signals import checks


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    checks.connect(app, *CHECKS, check_facts)
