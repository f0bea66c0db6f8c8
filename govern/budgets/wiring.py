"""What this package adds to the application."""

from flask import Flask
from flask_babel import gettext as _

from govern.budgets import queries
from govern.budgets.actions import enter_lines, follow_entry
from govern.budgets.queries import check_opening, check_spending, check_subjects, list_planned
from govern.budgets.routes import bp
from govern.budgets.routes.shares import tell_kept, tell_public
from govern.budgets.routes.spending import PROOF_HOLDER
from govern.budgets.rules import may_read
from govern.finance.ledger.queries.balances import Uses
from govern.finance.ledger.signals import cost_uses
from govern.overview.signals import budget_lines, pending
from govern.reviews.signals import share_limits
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.voting.votes.signals import before_opening, before_settling, declared, subject_notes
from govern.web.shell import NavEntry
from govern.web.signals import nav_entries


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    entry = NavEntry(
        label=lambda: _("Budget"), icon="coins", endpoint="budgets.index", rule=may_read, count_key="budgets"
    )
    nav_entries.fill(app, {"budgets": entry})
    before_settling.connect(app, check_subjects)
    before_opening.connect(app, check_opening)
    declared.connect(app, enter_lines)
    subject_notes.connect(app, tell_public)
    share_limits.connect(app, tell_kept)
    budget_lines.fill(app, list_planned)
    holders.fill(app, {"proof": PROOF_HOLDER})
    cost_uses.fill(app, Uses(queries.offer_lines, follow_entry, queries.list_links))
    pending.connect(app, queries.pending_items)
    checks.connect(app, check_spending)
