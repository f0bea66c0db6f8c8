"""What this package adds to the application."""

from flask import Flask
from flask_babel import gettext as _
from sqlalchemy import exists

from govern.budgets.actions import enter_lines, follow_entry
from govern.budgets.models import Budget, Limit
from govern.budgets.queries import spending
from govern.budgets.queries.plans import check_opening, check_subjects, list_planned
from govern.budgets.queries.statements import check_spending
from govern.budgets.routes import bp
from govern.budgets.routes.spending import PROOF_HOLDER, list_warnings
from govern.budgets.routes.wording import NOTATION, tell_kept
from govern.budgets.rules import may_read
from govern.finance.ledger.queries.balances import Uses
from govern.finance.ledger.signals import cost_uses
from govern.kernel.actor import Capacity
from govern.overview.signals import budget_lines, pending
from govern.reviews.signals import share_limits
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.services.cluster.rules import Extra
from govern.services.cluster.signals import extra_data
from govern.voting.votes.signals import before_opening, before_settling, declared, notations
from govern.web.shell import NavEntry
from govern.web.signals import nav_entries


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    entry = NavEntry(
        lambda: _("Budget"),
        "coins",
        "budgets.index",
        may_read,
        "money",
        count_key="budgets",
        extra=Extra.BUDGETS,
        apart_for=frozenset(Capacity) - {Capacity.MEMBER},
    )
    nav_entries.fill(app, {"budgets": entry})
    before_settling.connect(app, check_subjects)
    before_opening.connect(app, check_opening)
    declared.connect(app, enter_lines)
    notations.fill(app, {"budgets": NOTATION})
    share_limits.connect(app, tell_kept)
    budget_lines.fill(app, list_planned)
    holders.fill(app, {"proof": PROOF_HOLDER})
    cost_uses.fill(app, Uses(spending.offer_lines, follow_entry, spending.list_links, list_warnings))
    pending.connect(app, spending.pending_items, spending.pending_overspent)
    checks.connect(app, check_spending)
    extra_data.fill(app, {Extra.BUDGETS: exists(Budget.year) | exists(Limit.id)})
