"""What this package adds to the application."""

from flask import Flask

from govern.audit.signals import checks
from govern.papers.queries import CHECKS
from govern.papers.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    checks.connect(app, *CHECKS)
