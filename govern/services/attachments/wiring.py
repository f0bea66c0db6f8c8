"""What this package adds to the application."""

from flask import Flask

from govern.services.attachments.queries import CHECKS
from govern.services.attachments.routes import bp
from govern.services.audit.signals import checks


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    checks.connect(app, *CHECKS)
