"""What agreements allow in a year, and what of it a motion would break."""

from collections.abc import Iterable, Sequence
from fractions import Fraction

from sqlalchemy import select

from govern.budgets.models import Budget
from govern.budgets.models import Limit as Stored
from govern.budgets.queries.lines import BUDGET_LINE, Line, list_planned
from govern.budgets.queries.years import year_of
from govern.budgets.rules import Costed, Limit, Use, find_breaches, measure
from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.reviews.queries import ReviewLine
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.votes.models import Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.records import drafts_of, subjects_of
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.rules.course import SubjectDraft

PUBLIC = _("Public money")


def get_limit(limit_id: int) -> Stored:
    """The limit, or NotFoundError."""
    return fetch(Stored, limit_id)


def list_limits(year: int) -> list[Limit]:
    """What holds in ``year``, that of single lines first."""
    statement = select(Stored, Department.name).outerjoin(Department, Department.id == Stored.department_id)
    rows = db.session.execute(statement.where(Stored.from_year <= year).order_by(Stored.from_year, Stored.id))
    return _latest((row, name) for row, name in rows)


def _latest(rows: Iterable[tuple[Stored, str | None]]) -> list[Limit]:
    """Of several limits for the same the last one."""
    found = {}
    for row, name in rows:
        share = Fraction(row.share) if row.share else None
        held = Limit(
            row.id, row.department_id, name or PUBLIC, row.cost, row.on_total, share, row.ceiling_minor, row.document
        )
        found[row.department_id, row.cost.casefold(), row.on_total] = held
    return sorted(found.values(), key=lambda each: (each.on_total, each.payer is None, each.name, each.cost))


def find_public_limit(motion: Motion) -> tuple[Fraction, str] | None:
    """The share of all lines together that departments may pay in the motion's year, and the document."""
    statement = select(Stored.share, Stored.document).where(
        Stored.department_id.is_(None),
        Stored.on_total,
        Stored.cost == "",
        Stored.from_year <= year_of(motion),
    )
    found = db.session.execute(statement.order_by(Stored.from_year.desc(), Stored.id.desc()).limit(1)).one_or_none()
    return (Fraction(found.share), found.document) if found and found.share else None


def measure_reviewed(line: ReviewLine) -> list[Use]:
    """The closest limit of the line under review, and those of all lines where several were decided."""
    motion = select(Vote.motion_id).where(Vote.id == line.vote_id).scalar_subquery()
    year = select(Budget.year).where(Budget.motion_id == motion).scalar_subquery()
    statement = (
        select(Subject, SubjectShare.department_id, SubjectShare.minor, Stored, Department.name)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .join(Stored, Stored.from_year <= year)
        .outerjoin(Department, Department.id == Stored.department_id)
        .where(Subject.motion_id == motion, Subject.kind == BUDGET_LINE)
        .order_by(Subject.id, SubjectShare.department_id, Stored.from_year, Stored.id)
    )
    rows = db.session.execute(statement).all()  # each share stands beside each limit
    lines = drafts_of(dict.fromkeys(row[:3] for row in rows))
    uses = measure(lines, _latest(dict.fromkeys(row[3:] for row in rows)))
    own = [use for use in uses if use.limit.payer in {None, line.review.department_id}]
    on_line = sorted((use for use in own if use.code == line.review.subject_code), key=lambda use: not use.is_broken)
    return on_line[:1] + [use for use in own if not use.code and len(lines) > 1]


def breaches_of(motion: Motion, subjects: Sequence[SubjectDraft]) -> list[Use]:
    """The limits that the motion breaks with these subjects: on its own lines, and on all lines of its year."""
    found = breaches_in(year_of(motion), subjects)
    return [use for use in found if use.code or not _is_alone(motion, subjects)]


def _is_alone(motion: Motion, subjects: Sequence[SubjectDraft]) -> bool:
    """Whether the motion moves one line of a year without a budget: that line is no total."""
    lines = [each for each in subjects if each.kind == BUDGET_LINE]
    return (
        len(lines) == 1
        and db.session.get(Budget, motion.id) is None
        and not list_planned(year_of(motion), today_here())
    )


def breaches_in(year: int, subjects: Sequence[SubjectDraft]) -> list[Use]:
    """The same for the budget of a year."""
    if not any(each.kind == BUDGET_LINE and each.shares for each in subjects):
        return []
    return breaches_with(list_planned(year, today_here()), subjects, list_limits(year))


def breaches_with(plan: Sequence[Line], subjects: Sequence[SubjectDraft], limits: Sequence[Limit]) -> list[Use]:
    """What breaks ``limits`` once the lines of ``subjects`` take their place in the ``plan`` of a year."""
    touched: dict[str, Costed] = {each.code: each for each in subjects if each.kind == BUDGET_LINE}
    lines = {line.code: line for line in plan} | touched
    return [each for each in find_breaches(list(lines.values()), limits) if not each.code or each.code in touched]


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
