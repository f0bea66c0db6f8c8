"""What this package adds to the application."""

from flask import Flask

from govern.people.witnesses.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
