"""What this package adds to the application."""

from flask import Flask

from govern.accounts.signals import seat_term
from govern.bodies.actions import check_sitter
from govern.bodies.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    seat_term.fill(app, check_sitter)
