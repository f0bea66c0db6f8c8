"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import exists

from govern.services.cluster.models import Department
from govern.services.cluster.queries import has_public_pages, uses
from govern.services.cluster.routes.blueprint import bp
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_global(uses)
    app.add_template_global(has_public_pages)
    extra_data.fill(app, {Extra.MINISTRIES: exists().where(Department.reviews)})
