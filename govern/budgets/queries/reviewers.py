"""Grants in a budget's income: why their department reviews it, or what to do where it would not."""

from collections.abc import Sequence

from govern.budgets.queries.income import find_adopted_income
from govern.budgets.queries.motions import year_of
from govern.budgets.queries.plans import list_planned, overlaid
from govern.budgets.rules.income import Income, split_income
from govern.budgets.rules.reviewers import list_general_funders, list_rows_of_unknown_ministries, list_without_share
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, list_payers, today_here
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.subjects import SubjectDraft


def _find_income(motion: Motion) -> Income | None:
    return split_income(motion.text, get_cluster().currency).income or find_adopted_income(year_of(motion))


def say_general_grant(motion_id: int, department_id: int) -> list[str]:
    """Tell a department that reviews lines without a share of them which rows of income are the reason."""
    income = _find_income(get_motion(motion_id))
    if income is None:
        return []
    code = get_department_by_id(department_id).code
    return [
        _(
            "The department reviews these lines because its grant is in the income “%(row)s”: %(amount)s.",
            row=source.name or _("Expected income"),
            amount=Money(source.minor, get_cluster().currency),
        )
        for source in income.sources
        if code in source.payers
    ]


def say_unknown_ministries(income: Income | None, payers: Sequence[Department]) -> list[str]:
    return [
        _(
            "“%(row)s” seems to come from a government department. To have it review the budget, add it under "
            "Settings > Government liaisons, then save the draft again.",
            row=name,
        )
        for name in list_rows_of_unknown_ministries(income, payers)
    ]


def say_unreviewed_grants(motion: Motion, subjects: Sequence[SubjectDraft]) -> list[str]:
    """Say what to do about each such grant: one that an amendment named, or whose department was added later."""
    lines = [subject for subject in subjects if subject.kind == BUDGET_LINE]
    income = _find_income_with_grants(motion) if lines else None
    if income is None:
        return []
    payers = list_payers(ended=True)
    return say_unknown_ministries(income, payers) + _say_unasked(motion, lines, income, payers)


def check_grants_reviewed(motion: Motion, lines: Sequence[SubjectDraft]) -> None:
    """Refuse to record the adoption of a budget that a department which may pay for it would not review."""
    income = _find_income_with_grants(motion)
    if income is not None and (sentences := _say_unasked(motion, lines, income, list_payers(ended=True))):
        raise RuleBrokenError(*sentences)


def _find_income_with_grants(motion: Motion) -> Income | None:
    income = split_income(motion.text, get_cluster().currency).income or find_adopted_income(year_of(motion))
    return income if income is not None and income.may_hold_grants else None


def _say_unasked(
    motion: Motion, lines: Sequence[SubjectDraft], income: Income, payers: Sequence[Department]
) -> list[str]:
    year_lines = overlaid(list_planned(year_of(motion), today_here()), lines)
    granting = list_general_funders(income, payers, year_lines)
    unasked = []
    for payer in list_without_share(payers, year_lines):
        may_pay = payer in granting or (income.unclaimed and income.leaves_open(payer.code))
        if may_pay and not any(payer.id in line.shares for line in lines):
            unasked.append(payer.name)
    if not unasked:
        return []
    return [
        _(
            "The income may include a grant from %(names)s. Edit the draft, check which row includes it, and save.",
            names=unasked,
        )
    ]
