"""The limits that hold in a year, and which of them a motion would break."""

from collections.abc import Sequence
from dataclasses import replace
from fractions import Fraction

from sqlalchemy import select

from govern.budgets.models import Budget, Limit
from govern.budgets.queries.motions import list_open, year_of
from govern.budgets.queries.plans import list_planned, overlaid
from govern.budgets.rules.limits import AgreedLimit, Costed, Use, find_breaches, kind_of, measure
from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.overview.rules.costs import cost_key
from govern.reviews.queries.reviews import Correspondence
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.subjects import SubjectDraft

PUBLIC = _("Public money")


def get_limit(limit_id: int) -> Limit:
    return fetch(Limit, limit_id)


def list_limits(year: int, payers: Sequence[Department] | None = None) -> list[AgreedLimit]:
    """Return the limits that hold in a year, those on single lines first.

    ``payers`` are all that there ever were, for a caller that has read them already.
    """
    rows = db.session.scalars(select(Limit).where(Limit.from_year <= year).order_by(Limit.from_year, Limit.id)).all()
    if not rows:
        return []
    if payers is None:
        payers = list_payers(ended=True)
    names = {payer.id: payer.name for payer in payers}
    private = {payer.id for payer in payers if not payer.public}
    latest = {}
    for row in rows:
        name = names[row.department_id] if row.department_id else PUBLIC
        share = Fraction(row.share) if row.share else None
        # A later limit replaces the earlier one of the same payer, kind of cost and scope.
        latest[row.department_id, cost_key(kind_of(row.cost)), row.on_total] = AgreedLimit(
            id=row.id,
            payer=row.department_id,
            name=name,
            cost=row.cost,
            on_total=row.on_total,
            share=share,
            ceiling_minor=row.ceiling_minor,
            document=row.document,
            private=private,
        )
    return sorted(
        latest.values(), key=lambda limit: (limit.on_total, limit.payer is None, fold(limit.name), limit.cost)
    )


def measure_reviewed(review: Correspondence, year: int, decided: Sequence[SubjectDraft]) -> list[Use]:
    """Return the limits that a department is shown: those on totals, and the broken ones on its lines.

    For a single line that breaks none, it is one that the line keeps.
    """
    lines = overlaid(list_planned(year, today_here()), decided)
    # A department sees its own agreement and the limits on all public money, but no other department's.
    visible = [use for use in measure(lines, list_limits(year)) if use.limit.payer in {None, review.department_id}]
    codes = {line.review.subject_code for line in review.lines}
    on_lines = [use for use in visible if use.code in codes]
    uses = [use for use in on_lines if use.is_broken]
    if len(codes) == 1 and not uses:
        uses = on_lines[:1]
    if len(lines) > 1:
        uses += [use for use in visible if not use.code]
    return uses


def breaches_of(motion: Motion, subjects: Sequence[SubjectDraft]) -> list[Use]:
    """Return the limits that a motion breaks with these subjects: on its own lines, and on all lines of its year."""
    lines = [subject for subject in subjects if subject.kind == BUDGET_LINE]
    if not lines:
        return []
    year = year_of(motion)
    limits = list_limits(year)
    if not limits:
        return []
    plan = list_planned(year, today_here())
    breaches = breaches_with(year, plan, lines, limits, motion)
    if len(lines) == 1 and not plan and db.session.get(Budget, motion.id) is None:
        # A single line in a year without a budget is not that year's total.
        return [use for use in breaches if use.code]
    return breaches


def breaches_with(
    year: int,
    plan: Sequence[Costed],
    lines: Sequence[SubjectDraft],
    limits: Sequence[AgreedLimit],
    motion: Motion | None,
) -> list[Use]:
    """Return the limits that ``lines`` of a motion would break in the ``plan`` of a year."""
    if not limits:
        return []
    # Votes that are open at the same time may break a limit together that none breaks alone. So the lines are
    # measured alone, with each of those votes passing, and with all of them passing.
    open_votes = {other: theirs for other, theirs in list_open(year).items() if other is not motion}
    scenarios: list[list[Motion]] = [[]]
    scenarios += [[other] for other in open_votes]
    scenarios.append(list(open_votes))
    codes = {line.code for line in lines}
    breaches: dict[tuple[int, str], Use] = {}
    for passing in scenarios:
        without = overlaid(plan, *(open_votes[other] for other in passing))
        excess_before = {use.limit.id: use.excess for use in find_breaches(without, limits) if not use.code}
        for use in find_breaches(overlaid(without, lines), limits):
            # A total that is too high already must not stop a motion that leaves it or lowers it.
            worsens_total = not use.code and use.excess > excess_before.get(use.limit.id, 0)
            if use.code in codes or worsens_total:
                titles = [other.title for other in passing]
                breaches.setdefault((use.limit.id, use.code), replace(use, beside=titles))
    return list(breaches.values())


def check_subjects(motion: Motion, subjects: Sequence[SubjectDraft], before: Sequence[SubjectDraft]) -> None:
    """Refuse subjects that break a limit which the motion did not break ``before``, and give the figures."""
    breaches = breaches_of(motion, subjects)
    if not breaches:
        return
    broken_before = {(use.limit.id, use.code) for use in breaches_of(motion, before)}
    new = [use for use in breaches if (use.limit.id, use.code) not in broken_before]
    if new:
        currency = get_cluster().currency
        raise RuleBrokenError(*(use.say(currency) for use in new))


def check_opening(_vote: Vote, planned: Opening) -> None:
    """Refuse to open a vote on lines that break a limit: two amendments may do what neither does alone."""
    check_subjects(planned.motion, planned.subjects, ())
