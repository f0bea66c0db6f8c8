"""What this package adds to the application."""

from flask import Flask

from govern.people.accounts.signals import duties
from govern.services.audit.signals import checks
from govern.voting.secret_ballots.actions import hand_on_key
from govern.voting.secret_ballots.handlers import BALLOTS, check_secret, lock_box
from govern.voting.secret_ballots.queries import CHECKS, list_keys
from govern.voting.secret_ballots.routes import PAGES, bp
from govern.voting.votes.signals import before_opening, followed, opened, secret_pages, secret_tally


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    secret_tally.fill(app, BALLOTS)
    secret_pages.fill(app, PAGES)
    before_opening.connect(app, check_secret)
    followed.connect(app, hand_on_key)
    opened.connect(app, lock_box)
    duties.connect(app, list_keys)
    checks.connect(app, *CHECKS)
