"""What this package adds to the application."""

from flask import Flask

from govern.services.audit.signals import checks
from govern.services.documents.queries import check_fixed


def register(app: Flask) -> None:
    checks.connect(app, check_fixed)
