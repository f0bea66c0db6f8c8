"""What this package adds to the application."""

from typing import Any

from flask import Flask

from govern.people.accounts.signals import closed
from govern.people.providers import queries
from govern.people.providers.actions import forget_accounts
from govern.people.providers.routes import bp, may_connect_now


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    closed.connect(app, forget_accounts)
    asked: Any = app.jinja_env.globals["areas"]
    asked.providers, asked.connected_providers = queries.list_providers, queries.list_connected
    asked.providers_work, asked.may_connect_now = queries.is_installed, may_connect_now
