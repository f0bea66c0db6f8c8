"""Public money, as voters and departments see it beside the lines."""

from collections import Counter
from collections.abc import Sequence
from fractions import Fraction

from govern.budgets.queries import BUDGET_LINE, find_public_limit, measure_reviewed
from govern.budgets.rules import percent
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.reviews.queries import ReviewLine
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.queries.votes import SubjectLine, VoteDetail
from govern.voting.votes.rules.lifecycle import VoteState


def tell_public(vote: VoteDetail, subjects: Sequence[SubjectLine]) -> str:
    """The sum of these lines, who pays which part of it, and what is allowed."""
    lines = [line for line in subjects if line.kind == BUDGET_LINE]
    whole, paid = sum(line.total_minor for line in lines), Counter[str]()
    for line in lines:
        paid.update(dict(line.shares))
    sum_said = str(_("All lines: %(sum)s.", sum=Money(whole, get_cluster().currency))) if len(lines) > 1 else ""
    if not sum(paid.values()):
        return sum_said
    parts = ", ".join(f"{name} {percent(Fraction(minor, whole))}" for name, minor in paid.most_common() if minor)
    said = f"{sum_said} " if sum_said else ""
    share = percent(Fraction(sum(paid.values()), whole))
    said += str(_("%(share)s public money: %(parts)s", share=share, parts=parts))
    # Lines that are voted again are a part of their budget: what holds for all lines together says nothing of them.
    # One line says nothing of all together, and once people have voted the limit was kept: nothing opens without.
    asked = len(lines) > 1 and vote.state in {VoteState.PREPARED, VoteState.OPEN}
    limit = find_public_limit(vote.motion) if asked else None
    if limit is None:
        return f"{said}."
    allowed = _("at most %(share)s is allowed (%(document)s)", share=percent(limit[0]), document=limit[1])
    return f"{said}; {allowed}."


def tell_kept(line: ReviewLine) -> list[tuple[str, str]]:
    """For the department that reviews a line: what is paid of it and of all lines, beside what is allowed."""
    currency = get_cluster().currency
    return [("bad" if use.is_broken else "ok", use.say(currency)) for use in measure_reviewed(line)]
