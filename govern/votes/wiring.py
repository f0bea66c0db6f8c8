"""What this package adds to the application."""

from flask import Flask

from govern.accounts.signals import readable_votes
from govern.audit.signals import checks
from govern.bylaws.signals import drafter
from govern.jobs.signals import daily_jobs, jobs
from govern.votes.actions.casting import CAST_FOR
from govern.votes.actions.mails import tell_delegate
from govern.votes.actions.proposing import draft_with_motion
from govern.votes.actions.recounts import compare_counts
from govern.votes.queries import invariants, text_checks
from govern.votes.queries.lists import closed_votes
from govern.votes.routes import bp


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    jobs.fill(app, {CAST_FOR: tell_delegate})
    daily_jobs.fill(app, {"votes.compare_counts": compare_counts})
    readable_votes.fill(app, closed_votes)
    drafter.fill(app, draft_with_motion)
    checks.connect(app, *invariants.CHECKS, *text_checks.CHECKS)
