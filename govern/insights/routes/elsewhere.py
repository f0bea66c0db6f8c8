"""What figures add to pages of others: a word to voters on a budget, and the files that prove an indicator."""

from collections.abc import Sequence
from fractions import Fraction

from flask import url_for

from govern.insights import rules
from govern.insights.queries import chosen_actions
from govern.insights.rules import INDICATORS, Indicator, action_of, outgrows
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import percent
from govern.services.attachments.rules import Holder
from govern.voting.votes.queries.votes import SubjectLine, VoteDetail
from govern.voting.votes.rules.figures import BUDGET_LINE


def warn_of_promotion(_vote: VoteDetail, subjects: Sequence[SubjectLine]) -> str:
    """Said to voters where a budget spends more on being known than on everything else."""
    lines = [line for line in subjects if line.kind == BUDGET_LINE]
    if len(lines) < 2:  # noqa: PLR2004 - one line has nothing to be compared with
        return ""
    chosen = chosen_actions()
    found = outgrows((action_of(line.code, line.cost, chosen), line.total_minor) for line in lines)
    if found is None:
        return ""
    share = percent(Fraction(*found))
    return _("Promotion gets %(share)s of this money, more than everything else together.", share=share)


def _find(key: int) -> Indicator:
    found = INDICATORS.get(key)
    if found is None or found.source:
        raise NotFoundError
    return found


PROOFS = Holder(
    find=_find,
    lock=_find,
    reads=rules.reads_all,
    adds=rules.may_manage,
    fixed=lambda _one: "",
    name=lambda one: f"{one.number} {one.name}",
    href=lambda _one: url_for("insights.index"),
)
