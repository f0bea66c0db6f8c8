"""What this package adds to the application."""

from flask import Flask

from govern.holdings import member_holdings
from govern.pending import pending_items
from govern.people.accounts.signals import any_elected, declinable_seats, duties, election_declined
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs
from govern.voting.elections.actions.declining import decline_refused_seat
from govern.voting.elections.actions.opening import freeze_contest
from govern.voting.elections.actions.preparing import forget_addresses
from govern.voting.elections.handlers import (
    COUNTED_ELECTION,
    Options,
    check_further,
    check_key_holders,
    check_room,
    check_seats,
    drop_further,
    follow_up,
)
from govern.voting.elections.holdings import list_holdings
from govern.voting.elections.pending import list_pending_items
from govern.voting.elections.queries.candidates import list_candidacies
from govern.voting.elections.queries.checks import CHECKS
from govern.voting.elections.queries.seats import list_declining_pages
from govern.voting.elections.queries.slates import is_any_of_slate
from govern.voting.elections.queries.tenures import is_any_elected
from govern.voting.elections.routes import marking
from govern.voting.elections.routes.blueprint import bp
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.signals import annulled, before_opening, declared, kind_pages, matter_kinds, opened, vote_kinds


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    vote_kinds.fill(app, {VoteKind.OPTIONS: Options()})
    kind_pages.fill(app, {VoteKind.OPTIONS: marking.PAGES})
    before_opening.connect(app, check_further, check_room, check_key_holders, check_seats)
    opened.connect(app, freeze_contest)
    matter_kinds.fill(app, {"counted_election": COUNTED_ELECTION})
    declared.connect(app, follow_up)
    annulled.connect(app, drop_further)
    daily_jobs.fill(app, {"elections.forget_addresses": forget_addresses})
    duties.connect(app, list_candidacies)
    checks.connect(app, *CHECKS)
    any_elected.connect(app, is_any_elected, is_any_of_slate)
    election_declined.connect(app, decline_refused_seat)
    declinable_seats.fill(app, list_declining_pages)
    pending_items.connect(app, list_pending_items)
    member_holdings.connect(app, list_holdings)
