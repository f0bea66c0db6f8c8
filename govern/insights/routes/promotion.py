"""The warning that voters get on a budget which is mostly promotion."""

from collections.abc import Sequence
from fractions import Fraction

from govern.insights.queries.money import chosen_actions
from govern.insights.rules.balance import action_of, find_promotion_excess
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import percent
from govern.voting.votes.queries.subjects import SubjectLine
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.figures import BUDGET_LINE


def warn_of_promotion(_vote: VoteDetail, subjects: Sequence[SubjectLine]) -> str:
    """Return a sentence for voters where a budget spends more on being known than on everything else, or ""."""
    lines = [line for line in subjects if line.kind == BUDGET_LINE]
    if len(lines) < 2:  # noqa: PLR2004 - one line has nothing to be compared with
        return ""
    chosen = chosen_actions()
    found = find_promotion_excess((action_of(line.code, line.cost, chosen), line.total_minor) for line in lines)
    if found is None:
        return ""
    share = percent(Fraction(*found))
    return _("Promotion accounts for %(share)s of this money, more than everything else combined.", share=share)
