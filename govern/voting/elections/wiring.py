"""What this package adds to the application."""

from flask import Flask

from govern.people.accounts.signals import duties
from govern.services.audit.signals import checks
from govern.voting.elections.actions import freeze_contest
from govern.voting.elections.handlers import (
    Options,
    check_key_holders,
    check_room,
    drop_further,
    empty_seats,
    follow_up,
)
from govern.voting.elections.queries import CHECKS, list_candidacies
from govern.voting.elections.routes import bp, marking
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.signals import annulled, before_opening, declared, kind_pages, opened, vote_kinds


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    vote_kinds.fill(app, {VoteKind.OPTIONS: Options()})
    kind_pages.fill(app, {VoteKind.OPTIONS: marking.PAGES})
    before_opening.connect(app, check_room, check_key_holders)
    opened.connect(app, freeze_contest)
    declared.connect(app, follow_up)
    annulled.connect(app, empty_seats, drop_further)
    duties.connect(app, list_candidacies)
    checks.connect(app, *CHECKS)
