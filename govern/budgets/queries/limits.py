"""What agreements allow in a year, and what of it a motion would break."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from fractions import Fraction

from sqlalchemy import select

from govern.budgets.models import Budget, Limit
from govern.budgets.queries.plans import list_open, list_planned, year_of
from govern.budgets.rules.limits import AgreedLimit, Costed, Use, find_breaches, kind_of, measure
from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import cost_key
from govern.reviews.queries import ReviewLine
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import subjects_of
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.lifecycle import SubjectDraft

PUBLIC = _("Public money")


def get_limit(limit_id: int) -> Limit:
    """The limit, or NotFoundError."""
    return fetch(Limit, limit_id)


def list_limits(year: int, payers: Sequence[Department] | None = None) -> list[AgreedLimit]:
    """What holds in ``year``, that of single lines first; of several limits for the same the last one.

    ``payers``: all there ever were, where the caller has read them.
    """
    rows = db.session.scalars(select(Limit).where(Limit.from_year <= year).order_by(Limit.from_year, Limit.id)).all()
    if payers is None:
        payers = list_payers(ended=True) if rows else ()
    names, private = {each.id: each.name for each in payers}, {each.id for each in payers if not each.public}
    found = {}
    for row in rows:
        name = names[row.department_id] if row.department_id else PUBLIC
        share = Fraction(row.share) if row.share else None
        found[row.department_id, cost_key(kind_of(row.cost)), row.on_total] = AgreedLimit(
            row.id, row.department_id, name, row.cost, row.on_total, share, row.ceiling_minor, row.document, private
        )
    return sorted(found.values(), key=lambda each: (each.on_total, each.payer is None, each.name, each.cost))


def overlaid(*layers: Iterable[Costed]) -> list[Costed]:
    """The lines of a budget once each later one has taken the place of the earlier one with its code."""
    return list({line.code: line for layer in layers for line in layer}.values())


def measure_reviewed(line: ReviewLine, year: int, decided: Sequence[SubjectDraft]) -> list[Use]:
    """The closest limit of the line under review, and those of the year's whole budget where it has several lines."""
    lines = overlaid(list_planned(year, today_here()), decided)
    own = [use for use in measure(lines, list_limits(year)) if use.limit.payer in {None, line.review.department_id}]
    on_line = sorted((use for use in own if use.code == line.review.subject_code), key=lambda use: not use.is_broken)
    return on_line[:1] + [use for use in own if not use.code and len(lines) > 1]


def breaches_of(motion: Motion, subjects: Sequence[SubjectDraft]) -> list[Use]:
    """The limits that the motion breaks with these subjects: on its own lines, and on all lines of its year."""
    lines = [each for each in subjects if each.kind == BUDGET_LINE]
    if not lines or not (limits := list_limits(year := year_of(motion))):
        return []
    plan = list_planned(year, today_here())
    is_alone = len(lines) == 1 and not plan and db.session.get(Budget, motion.id) is None  # one line is no total
    return [use for use in breaches_with(year, plan, lines, limits, motion) if use.code or not is_alone]


def breaches_with(
    year: int,
    plan: Sequence[Costed],
    lines: Sequence[SubjectDraft],
    limits: Sequence[AgreedLimit],
    motion: Motion | None,
) -> list[Use]:
    """What ``lines`` break in the ``plan`` of a year: alone, with each open vote of other motions, and with them all.

    A total that is too high without them counts only where they make it worse.
    """
    others = [each for each in list_open(year).items() if each[0] is not motion] if limits else []
    codes, found = {line.code for line in lines}, dict[tuple[int, str], Use]()
    for passing in ([], *([each] for each in others), others):
        without = overlaid(plan, *(theirs for _other, theirs in passing))
        before = {use.limit.id: use.excess for use in find_breaches(without, limits) if not use.code}
        for use in find_breaches(overlaid(without, lines), limits):
            if use.code in codes or (not use.code and use.excess > before.get(use.limit.id, 0)):
                titles = [other.title for other, _theirs in passing]
                found.setdefault((use.limit.id, use.code), replace(use, beside=titles))
    return list(found.values())


def check_subjects(motion: Motion, subjects: Sequence[SubjectDraft], before: Sequence[SubjectDraft]) -> None:
    """RuleBrokenError with the figures of every limit that is broken, and was not broken ``before``."""
    if found := breaches_of(motion, subjects):
        known = {(each.limit.id, each.code) for each in breaches_of(motion, before)}
        said = [each.say(get_cluster().currency) for each in found if (each.limit.id, each.code) not in known]
        if said:
            raise RuleBrokenError(*said)


def check_opening(_vote: Vote, planned: Opening) -> None:
    """No vote opens on lines that break a limit: two amendments may do together what neither does alone."""
    check_subjects(planned.motion, subjects_of(planned.motion.id), ())
