"""What this package adds to the application."""

from flask import Flask

from govern.pending import rare_items
from govern.people.accounts.signals import duties
from govern.services.audit.signals import checks
from govern.voting.secret_ballots.actions.keys import hand_on_key
from govern.voting.secret_ballots.handlers import BALLOTS, check_secret, lock_box
from govern.voting.secret_ballots.pending import KEY_DUTIES
from govern.voting.secret_ballots.queries.boxes import list_key_duties
from govern.voting.secret_ballots.queries.checks import CHECKS
from govern.voting.secret_ballots.routes.ballots import PAGES
from govern.voting.secret_ballots.routes.blueprint import bp
from govern.voting.votes.signals import before_opening, followed, opened, secret_pages, secret_tally


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    secret_tally.fill(app, BALLOTS)
    secret_pages.fill(app, PAGES)
    before_opening.connect(app, check_secret)
    followed.connect(app, hand_on_key)
    opened.connect(app, lock_box)
    duties.connect(app, list_key_duties)
    checks.connect(app, *CHECKS)
    rare_items.fill(app, {"key_duties": KEY_DUTIES})
