"""What a department pays of each year's budget, decision by decision."""

from dataclasses import replace
from datetime import date

from sqlalchemy import select

from govern.budgets.models import Budget
from govern.budgets.queries.grants import get_grant
from govern.budgets.queries.plans import Version, holds_for_its_year, list_years, read_versions
from govern.budgets.rules.access import may_read_account
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.reviews.signals import BudgetYear, DecidedShare
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision, Subject, SubjectShare, Vote
from govern.voting.votes.rules.figures import BUDGET_LINE


def list_decided_years(day: date) -> list[tuple[int, int]]:
    """Return (year, id of the payer) for the years so far in which a share was decided, or for which one was."""
    statement = (
        select(Decision.year, Budget.year, SubjectShare.department_id)
        .join_from(SubjectShare, Subject)
        .join(Budget, Budget.motion_id == Subject.motion_id)
        .join(Vote, Vote.motion_id == Subject.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .where(Subject.kind == BUDGET_LINE, SubjectShare.minor > 0, holds_for_its_year(day))
    )
    found = set()
    for decided_in, budget_year, payer_id in db.session.execute(statement.distinct()):
        found |= {(year, payer_id) for year in (decided_in, budget_year) if year <= day.year}
    return sorted(found)


def list_budget_years(actor: Actor, department_id: int, year: int) -> list[BudgetYear]:
    """Return a department's part in the budget for ``year``, and in each budget that was decided on in that year."""
    years = list_years()
    borne = get_grant(department_id).share_by_line(today_here())
    budgets = []
    for budget_year, versions in sorted(read_versions(years, today_here()).items()):
        latest = {version.line.code: version.line for version in versions}
        earlier: dict[str, Version] = {}
        shares = []
        for version in versions:
            code = version.line.code
            share = _describe(version, earlier.get(code), department_id)
            line = latest[code]
            stands = line.agreed_share(department_id)
            if version.line is min(line.binding, key=lambda binding: binding.shares.get(department_id, 0)):
                share = replace(share, stands=stands, spent=borne.get((budget_year, code), 0))
            if version.line is line and not line.is_free:
                share = replace(share, is_held=True, held=max(0, share.minor - stands))
            if share.minor or share.replaced:
                shares.append(share)
            earlier[code] = version
        if any(year in {budget_year, share.decision.year} for share in shares):
            budget = BudgetYear(budget_year, department_id, shares)
            budgets.append(replace(budget, shows_spending=may_read_account(actor, budget)))
    return budgets


def _describe(version: Version, earlier: Version | None, department_id: int) -> DecidedShare:
    line = version.line
    replaced = earlier.line.shares.get(department_id, 0) if earlier else 0
    return DecidedShare(version.decision, line.code, line.title, line.shares.get(department_id, 0), replaced)
