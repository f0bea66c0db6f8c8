"""What this package adds to the application."""

from flask import Flask, url_for
from flask_babel import gettext as _
from sqlalchemy import exists

from govern.budgets.actions.adoption import BUDGET
from govern.budgets.actions.costs import assign_cost, follow_entry, hand_over_proofs
from govern.budgets.actions.drafts import keep_year
from govern.budgets.models import Budget, Limit
from govern.budgets.pending import INCOME_TO_CHECK, list_pending_items
from govern.budgets.queries import spending
from govern.budgets.queries.departments import list_budget_years, list_decided_years
from govern.budgets.queries.grants import list_grant_figures, list_shared_grants, summarise_grant
from govern.budgets.queries.income import find_income_faults
from govern.budgets.queries.invariants import check_spending
from govern.budgets.queries.limits import check_opening, check_subjects
from govern.budgets.queries.objections import list_replacements
from govern.budgets.queries.plans import list_planned
from govern.budgets.queries.reviewers import say_unreviewed_grants
from govern.budgets.routes.blueprint import bp
from govern.budgets.routes.spending import PROOF_HOLDER, list_warnings
from govern.budgets.routes.wording import NOTATION, describe_limits, find_objection_editor
from govern.budgets.rules.access import may_manage_budgets, may_read_budgets
from govern.finance.ledger.signals import Uses, cost_uses, entry_replaced, shared_grants
from govern.overview.signals import budget_costs, budget_lines, budget_spending, grant_figures, grant_summary
from govern.pending import pending_items, rare_items
from govern.reviews.signals import budget_years, replacements, share_limits, years_with_shares
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.services.cluster.queries import has_data
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data
from govern.tasks.signals import line_titles
from govern.voting.votes.routes.page_parts import DraftLink
from govern.voting.votes.signals import (
    advised,
    before_notice,
    before_opening,
    before_settling,
    draft_links,
    matter_kinds,
    notations,
    objection_editor,
    unreviewed_grants,
)
from govern.web.navigation import NavEntry
from govern.web.signals import nav_entries


def _link_to_draft() -> DraftLink:
    # That page offers the years that can be drafted, and shows any draft or vote that exists already.
    return DraftLink(_("Vote on a budget"), url_for("budgets.index"), "coins", Extra.BUDGETS)


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    entry = NavEntry(
        lambda: _("Budget"),
        "coins",
        "budgets.index",
        may_read_budgets,
        "finance",
        count_key="budgets",
        extra=Extra.BUDGETS,
        is_listed=lambda actor: may_manage_budgets(actor) or has_data(Extra.BUDGETS),
    )
    nav_entries.fill(app, {"budgets": entry})
    before_settling.connect(app, check_subjects)
    before_notice.connect(app, find_income_faults)
    before_opening.connect(app, check_opening)
    unreviewed_grants.connect(app, say_unreviewed_grants)
    advised.connect(app, keep_year)
    matter_kinds.fill(app, {"budget": BUDGET})
    draft_links.connect(app, _link_to_draft)
    notations.fill(app, {"budgets": NOTATION})
    objection_editor.fill(app, find_objection_editor)
    share_limits.connect(app, describe_limits)
    replacements.connect(app, list_replacements)
    budget_years.fill(app, list_budget_years)
    years_with_shares.fill(app, list_decided_years)
    budget_costs.fill(app, spending.sum_costs_until)
    budget_lines.fill(app, list_planned)
    budget_spending.fill(app, spending.list_spent)
    grant_figures.fill(app, list_grant_figures)
    grant_summary.fill(app, summarise_grant)
    shared_grants.fill(app, list_shared_grants)
    entry_replaced.connect(app, hand_over_proofs)
    line_titles.fill(app, spending.list_titles)
    holders.fill(app, {"proof": PROOF_HOLDER})
    cost_uses.fill(
        app,
        Uses(
            spending.offer_lines,
            follow_entry,
            spending.list_links,
            list_warnings,
            spending.list_uses,
            spending.repeat_lines,
            spending.select_bills,
            spending.find_usual_account,
            assign_cost,
        ),
    )
    checks.connect(app, check_spending)
    extra_data.fill(app, {Extra.BUDGETS: exists(Budget.year) | exists(Limit.id)})
    rare_items.fill(app, {"income": INCOME_TO_CHECK})
    pending_items.connect(app, list_pending_items)
