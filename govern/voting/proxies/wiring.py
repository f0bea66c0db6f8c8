"""What this package adds to the application."""

from flask import Flask

from govern.holdings import member_holdings
from govern.pending import pending_items
from govern.voting.proxies.actions.granting import grant_for_meeting
from govern.voting.proxies.actions.listed import enter_proxy, withdraw_proxy
from govern.voting.proxies.holdings import list_holdings
from govern.voting.proxies.pending import list_pending_items
from govern.voting.proxies.queries.ballots import list_carriers
from govern.voting.proxies.queries.exports import export_proxies
from govern.voting.proxies.queries.proxies import list_for_meeting, list_possible_holders
from govern.voting.proxies.routes.ballots import CARRIED
from govern.voting.proxies.routes.blueprint import bp
from govern.voting.proxies.rules import may_list_proxies
from govern.voting.votes.signals import MeetingProxies, carriers, exporting, meeting_proxies, voting_for_others


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_global(may_list_proxies)  # for the link on Help
    voting_for_others.fill(app, CARRIED)
    for_meetings = MeetingProxies(
        given=list_for_meeting,
        holders=list_possible_holders,
        grant=grant_for_meeting,
        enter=enter_proxy,
        withdraw=withdraw_proxy,
    )
    meeting_proxies.fill(app, for_meetings)
    carriers.connect(app, list_carriers)
    exporting.connect(app, export_proxies)
    pending_items.connect(app, list_pending_items)
    member_holdings.connect(app, list_holdings)
