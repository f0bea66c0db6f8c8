"""What this package adds to the application."""

from flask import Flask

from govern.people.accounts.signals import closed
from govern.people.providers import queries
from govern.people.providers.actions import forget_accounts
from govern.people.providers.routes import bp, may_connect_now


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    closed.connect(app, forget_accounts)
    for asked in (queries.list_providers, queries.list_connected, may_connect_now):
        app.add_template_global(asked)
    app.add_template_global(queries.is_installed, "providers_work")
