"""What this package adds to the application."""

from flask import Flask

from govern.people.installation.queries import list_signs
from govern.people.installation.routes import bp
from govern.services.cluster.signals import server_signs


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    server_signs.fill(app, list_signs)
