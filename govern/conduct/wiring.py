"""What this package adds to the application."""

from flask import Flask

from govern.conduct.handlers import follow_annulment, follow_cases, follow_decision, offer_appeal, tie_accused
from govern.conduct.queries import check_cases, has_cases, pending_items
from govern.conduct.routes import bp
from govern.conduct.routes.office import find_cases
from govern.overview.signals import pending, searches
from govern.people.members.signals import sanctioned
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs
from govern.voting.votes.signals import annulled, declared, tied


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_global(has_cases)  # Home leads a stand-in or a former member, who have no menu, to their cases
    daily_jobs.fill(app, {"conduct.follow_cases": follow_cases})
    pending.connect(app, pending_items)
    searches.fill(app, {"case": find_cases})
    checks.connect(app, check_cases)
    sanctioned.connect(app, offer_appeal)
    tied.connect(app, tie_accused)
    declared.connect(app, follow_decision)
    annulled.connect(app, follow_annulment)
