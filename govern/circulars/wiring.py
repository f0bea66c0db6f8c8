"""What this package adds to the application."""

from flask import Flask

from govern.circulars.routes import bp, find_circulars
from govern.overview.signals import searches


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    searches.fill(app, {"message": find_circulars})
