"""What this package adds to the application."""

from flask import Flask

from govern.cluster.signals import server_signs
from govern.installation.queries import list_signs
from govern.installation.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    server_signs.fill(app, list_signs)
