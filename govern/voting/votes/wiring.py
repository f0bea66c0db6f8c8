"""What this package adds to the application."""

from flask import Flask

from govern.people.accounts.signals import readable_votes
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs, jobs
from govern.voting.bylaws.signals import drafter
from govern.voting.votes.actions.casting import CAST_FOR
from govern.voting.votes.actions.mails import tell_delegate
from govern.voting.votes.actions.proposing import draft_with_motion
from govern.voting.votes.actions.recounts import compare_counts
from govern.voting.votes.queries import invariants, text_checks
from govern.voting.votes.queries.lists import closed_votes
from govern.voting.votes.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    jobs.fill(app, {CAST_FOR: tell_delegate})
    daily_jobs.fill(app, {"votes.compare_counts": compare_counts})
    readable_votes.fill(app, closed_votes)
    drafter.fill(app, draft_with_motion)
    checks.connect(app, *invariants.CHECKS, *text_checks.CHECKS)
