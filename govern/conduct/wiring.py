"""What this package adds to the application."""

from flask import Flask

from govern.conduct.handlers import (
    EXCLUSION,
    follow_address,
    follow_cases,
    follow_interest,
    follow_member,
    follow_merger,
    follow_person,
    is_exclusion,
    offer_appeal,
    tie_accused,
)
from govern.conduct.holdings import list_holdings
from govern.conduct.pending import UNANSWERABLE_REQUESTS, WAITING_CASES
from govern.conduct.queries.cases import has_cases
from govern.conduct.queries.editions import is_cited
from govern.conduct.queries.verification import check_cases
from govern.conduct.routes.blueprint import bp
from govern.conduct.routes.search import find_cases
from govern.overview.signals import confidential_holdings, searches
from govern.pending import rare_items
from govern.people.accounts.signals import address_corrected, roles_changed
from govern.people.interests.signals import interest_declared
from govern.people.members.signals import merger_changed, sanctioned, standing_changed
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs
from govern.standards.signals import edition_cited
from govern.voting.votes.signals import fixes_words, matter_kinds, undeclared_ties


def register(app: Flask) -> None:
    """Add the pages of complaints to the application, and connect their daily job and reactions to other packages."""
    app.register_blueprint(bp)
    app.add_template_global(has_cases)  # Home leads a stand-in or a former member, who have no menu, to their cases
    daily_jobs.fill(app, {"conduct.follow_cases": follow_cases})
    searches.fill(app, {"case": find_cases})
    checks.connect(app, check_cases)
    sanctioned.connect(app, offer_appeal)
    merger_changed.connect(app, follow_merger)
    standing_changed.connect(app, follow_member)
    roles_changed.connect(app, follow_person)
    address_corrected.connect(app, follow_address)
    interest_declared.connect(app, follow_interest)
    confidential_holdings.connect(app, list_holdings)
    undeclared_ties.connect(app, tie_accused)
    edition_cited.connect(app, is_cited)
    matter_kinds.fill(app, {"exclusion": EXCLUSION})
    fixes_words.connect(app, is_exclusion)
    rare_items.fill(app, {"case": WAITING_CASES, "case_request": UNANSWERABLE_REQUESTS})
