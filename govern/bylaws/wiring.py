"""What this package adds to the application."""

from flask import Flask

from govern.bodies.signals import body_added
from govern.bylaws.actions import adopt_ordinary
from govern.bylaws.routes import bp, paper_votes
from govern.papers.signals import holders


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.register_blueprint(paper_votes.bp)
    body_added.connect(app, adopt_ordinary)
    holders.fill(app, {"paper_vote": paper_votes.MINUTES})
