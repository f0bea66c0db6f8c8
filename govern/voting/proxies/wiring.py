"""What this package adds to the application."""

from flask import Flask

from govern.meetings.signals import carried_votes
from govern.overview.signals import exporting, member_leaving, pending
from govern.voting.proxies import queries
from govern.voting.proxies.routes import CARRIED, bp
from govern.voting.votes.signals import carriers, voting_for_others


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    voting_for_others.fill(app, CARRIED)
    carried_votes.connect(app, queries.carried_into)
    carriers.connect(app, queries.carried_in)
    member_leaving.connect(app, queries.held_by)
    pending.connect(app, queries.pending_items)
    exporting.connect(app, queries.export_proxies)
