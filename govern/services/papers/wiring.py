"""What this package adds to the application."""

from flask import Flask

from govern.services.audit.signals import checks
from govern.services.papers.queries import CHECKS
from govern.services.papers.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    checks.connect(app, *CHECKS)
