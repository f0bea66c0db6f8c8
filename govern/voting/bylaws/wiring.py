"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import exists

from govern.pending import rare_items
from govern.people.bodies.signals import body_added
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data
from govern.voting.bylaws.actions.versions import adopt_ordinary
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.pending import RULES_TO_CHECK
from govern.voting.bylaws.routes.blueprint import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    body_added.connect(app, adopt_ordinary)
    rare_items.fill(app, {"rules": RULES_TO_CHECK})
    extra_data.fill(app, {Extra.WEIGHTS: exists().where(RuleProfile.counting == "weight")})
