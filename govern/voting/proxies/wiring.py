"""What this package adds to the application."""

from flask import Flask

from govern.meetings.signals import Proxies, proxies
from govern.overview.signals import exporting, member_leaving, pending
from govern.voting.proxies import queries
from govern.voting.proxies.actions import grant_for_meeting
from govern.voting.proxies.routes import CARRIED, bp
from govern.voting.proxies.rules import may_list_proxies
from govern.voting.votes.signals import carriers, voting_for_others


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_global(may_list_proxies)  # for the link on Help
    voting_for_others.fill(app, CARRIED)
    proxies.fill(app, Proxies(queries.list_for_meeting, queries.list_possible_holders, grant_for_meeting))
    carriers.connect(app, queries.carried_in)
    member_leaving.connect(app, queries.held_by)
    pending.connect(app, queries.pending_items)
    exporting.connect(app, queries.export_proxies)
