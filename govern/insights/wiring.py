"""What this package adds to the application."""

from flask import Flask
from flask_babel import gettext as _

from govern.insights.actions import plan_count, read_figures
from govern.insights.queries import pending_items
from govern.insights.routes import bp
from govern.insights.routes.elsewhere import PROOFS, warn_of_promotion
from govern.insights.rules import may_open
from govern.overview.signals import pending
from govern.services.attachments.signals import holders
from govern.services.jobs.signals import daily_jobs, slow_jobs
from govern.voting.votes.signals import subject_notes
from govern.web.shell import NavEntry
from govern.web.signals import nav_entries


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    entry = NavEntry(
        lambda: _("How we stand"), "chart-column", "insights.index", may_open, "home", count_key="insights"
    )
    nav_entries.fill(app, {"insights": entry})
    daily_jobs.fill(app, {"insights.count_figures": plan_count})
    slow_jobs.fill(app, {"insights.count": read_figures})
    subject_notes.connect(app, warn_of_promotion)
    holders.fill(app, {"indicator": PROOFS})
    pending.connect(app, pending_items)
