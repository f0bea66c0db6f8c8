"""What this package adds to the application."""

from flask import Flask

from govern.services.attachments.handlers import plan_unread, read_words
from govern.services.attachments.queries import check_papers, papers_on
from govern.services.attachments.routes import bp
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs, slow_jobs


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_global(papers_on)
    checks.connect(app, check_papers)
    daily_jobs.fill(app, {"papers.plan_unread": plan_unread})
    slow_jobs.fill(app, {"papers.read_words": read_words})
