"""What this package adds to the application."""

from flask import Flask

from govern.people.bodies.signals import body_added
from govern.services.attachments.signals import holders
from govern.voting.bylaws.actions import adopt_ordinary
from govern.voting.bylaws.routes import bp, paper_votes


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.register_blueprint(paper_votes.bp)
    body_added.connect(app, adopt_ordinary)
    holders.fill(app, {"paper_vote": paper_votes.MINUTES})
