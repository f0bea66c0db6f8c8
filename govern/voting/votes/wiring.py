"""What this package adds to the application."""

from flask import Flask

from govern.people.accounts.signals import readable_votes, waiting_ballots
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs, jobs
from govern.voting.bylaws.signals import drafter
from govern.voting.votes.actions.casting import CAST_FOR
from govern.voting.votes.actions.declaring import compare_counts
from govern.voting.votes.actions.lifecycle import draft_with_motion
from govern.voting.votes.actions.mails import tell_delegate
from govern.voting.votes.actions.reminders import ballots_waiting
from govern.voting.votes.queries import checks as checks_queries
from govern.voting.votes.queries.checks import check_present
from govern.voting.votes.queries.lists import closed_votes
from govern.voting.votes.routes import bp
from govern.voting.votes.routes.wording import add_filters


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    add_filters(app)
    jobs.fill(app, {CAST_FOR: tell_delegate})
    daily_jobs.fill(app, {"votes.compare_counts": compare_counts})
    readable_votes.fill(app, closed_votes)
    drafter.fill(app, draft_with_motion)
    checks.connect(app, *checks_queries.CHECKS, *checks_queries.TEXT_CHECKS, check_present)
    waiting_ballots.fill(app, ballots_waiting)
