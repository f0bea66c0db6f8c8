"""What this package adds to the application."""

from flask import Flask
from flask_babel import gettext as _

from govern.insights.actions import plan_count, read_figures
from govern.insights.pending import list_pending_items
from govern.insights.queries.checks import check_engagement
from govern.insights.queries.money import sum_promotion
from govern.insights.routes.blueprint import bp
from govern.insights.routes.promotion import warn_of_promotion
from govern.insights.routes.proofs import PROOFS
from govern.insights.rules.access import may_open_insights, may_read_figures
from govern.overview.signals import promotion_spending
from govern.pending import pending_items
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs, slow_jobs
from govern.voting.votes.signals import subject_notes
from govern.web.navigation import NavEntry
from govern.web.signals import nav_entries


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    entry = NavEntry(
        lambda: _("Self-assessment"),
        "chart-column",
        "insights.index",
        may_open_insights,
        "home",
        is_listed=may_read_figures,
    )
    nav_entries.fill(app, {"insights": entry})
    daily_jobs.fill(app, {"insights.count_figures": plan_count})
    slow_jobs.fill(app, {"insights.count": read_figures})
    checks.connect(app, check_engagement)
    promotion_spending.fill(app, sum_promotion)
    subject_notes.connect(app, warn_of_promotion)
    holders.fill(app, {"indicator": PROOFS})
    pending_items.connect(app, list_pending_items)
