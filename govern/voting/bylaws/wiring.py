"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import exists

from govern.people.bodies.signals import body_added
from govern.services.attachments.signals import holders
from govern.services.cluster.rules import Extra
from govern.services.cluster.signals import extra_data
from govern.voting.bylaws.actions import adopt_ordinary
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.routes import bp, paper_votes


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.register_blueprint(paper_votes.bp)
    body_added.connect(app, adopt_ordinary)
    holders.fill(app, {"paper_vote": paper_votes.MINUTES})
    extra_data.fill(app, {Extra.WEIGHTS: exists().where(RuleProfile.counting == "weight")})
