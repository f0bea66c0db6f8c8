"""What this package adds to the application."""

from typing import Any

from flask import Flask
from sqlalchemy import exists

from govern.services.cluster.models import Department
from govern.services.cluster.queries import uses
from govern.services.cluster.routes import bp
from govern.services.cluster.rules import Extra
from govern.services.cluster.signals import extra_data


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    macros_ask: Any = app.jinja_env.globals["areas"]
    app.jinja_env.globals["uses"] = macros_ask.uses = uses
    extra_data.fill(app, {Extra.MINISTRIES: exists().where(Department.reviews)})
