"""What this package adds to the application."""

from flask import Flask

from govern.services.cluster.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
