"""What this package adds to the application."""

from flask import Flask

from govern.people.accounts.signals import seat_term
from govern.people.bodies.actions import check_sitter
from govern.people.bodies.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    seat_term.fill(app, check_sitter)
