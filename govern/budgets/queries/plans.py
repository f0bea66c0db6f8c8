"""The lines of a year as they were adopted, what agreements allow, and what of it a motion would break."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from fractions import Fraction
from typing import Any

from sqlalchemy import Row, Select, func, or_, select

from govern.budgets.models import Budget, Limit
from govern.budgets.rules.limits import AgreedLimit, Costed, Use, find_breaches, kind_of, measure, total
from govern.budgets.rules.spending import part_of
from govern.database import fetch
from govern.extensions import db
from govern.kernel.clock import local_day
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.overview.rules.costs import cost_key
from govern.reviews.queries import ReviewLine, states_of
from govern.reviews.rules import TICK, Effect, EffectState, SubjectEffect
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.decisions import took_effect, untouched
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import drafts_of, subjects_of
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.lifecycle import SubjectDraft

_OPENED = select(Vote.id).where(Vote.motion_id == Motion.id, Vote.opens_at.is_not(None)).exists()
_YEAR = re.compile(r"\b2\d{3}\b")


def list_years() -> Sequence[int]:
    """Every year with a budget or a draft of one, the latest first."""
    return db.session.scalars(select(Budget.year).distinct().order_by(Budget.year.desc())).all()


def find_draft(year: int) -> Motion | None:
    """The budget of a year that is being written: no vote on it has opened."""
    return db.session.scalars(_latest_motion(year).where(~_OPENED)).first()


def find_begun(year: int) -> Motion | None:
    """The same, or else the last one that was proposed for a year of which nothing is adopted."""
    adopted = select(Decision.id).join(Vote).join(Budget, Budget.motion_id == Vote.motion_id)
    adopted = adopted.where(Budget.year == year, took_effect())
    return db.session.scalars(_latest_motion(year).where(or_(~_OPENED, ~adopted.exists()))).first()


def list_undecided(year: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """The motions of a year's budget that are still to be decided: motion_id, vote_id if any, and whether it opened."""
    statement = (
        select(Motion.id.label("motion_id"), Vote.id.label("vote_id"), Vote.opens_at.is_not(None).label("opened"))
        .add_columns((~_OPENED.correlate(Motion)).label("editable"))
        .join_from(Motion, Budget, Budget.motion_id == Motion.id)
        .outerjoin(Vote, (Vote.motion_id == Motion.id) & Vote.withdrawn_at.is_(None))
        .where(Budget.year == year, Vote.declared_at.is_(None))
    )
    return [row for row in db.session.execute(statement.order_by(Motion.id)) if row.vote_id or row.editable]


def find_budget(vote_id: int) -> Budget | None:
    return db.session.scalar(select(Budget).join(Vote, Vote.motion_id == Budget.motion_id).where(Vote.id == vote_id))


def _latest_motion(year: int) -> Select[Motion]:
    statement = select(Motion).join(Budget, Budget.motion_id == Motion.id).where(Budget.year == year)
    return statement.order_by(_OPENED, Motion.id.desc()).limit(1)


def year_of(motion: Motion) -> int:
    """The year a motion's lines belong to: that of the budget it follows, the one its title names, or its own."""
    earlier: Motion | None = motion
    while earlier is not None:
        if kept := db.session.get(Budget, earlier.id):
            return kept.year
        earlier = db.session.get(Motion, earlier.follows_id) if earlier.follows_id else None
    named = _YEAR.search(motion.title)
    return int(named[0]) if named else local_day(motion.created_at, get_cluster().zone).year


@dataclass(frozen=True, slots=True)
class BudgetLine:
    """A line with its shares in minor units, by department; ``effect``: whether reviews leave it free to be used.

    ``number``: the decision that set it. ``agreed``: where it is held, the line that was free before it was changed.
    """

    code: str
    title: str
    cost: str
    own_minor: int
    shares: Mapping[int, int]
    number: str
    effect: SubjectEffect
    agreed: "BudgetLine | None" = None

    @property
    def minor(self) -> int:
        return total(self)

    @property
    def is_free(self) -> bool:
        return self.effect.state is EffectState.EFFECTIVE

    @property
    def planned(self) -> int:
        """What spending is measured by: until a change is agreed, the lower of the old and the new figure."""
        return min(self.minor, self.agreed.minor) if self.agreed else self.minor

    @property
    def usable(self) -> int:
        """What may be used today."""
        return self.planned if self.is_free or self.agreed else 0

    def part_of(self, spent: int, payer: int) -> int:
        """What a payer bears of ``spent``; until a change is agreed, no more than before it."""
        return min(part_of(spent, each.minor, each.shares.get(payer, 0)) for each in (self, self.agreed or self))

    def agreed_share(self, payer: int) -> int:
        """The most that a payer bears as things are agreed today."""
        return min(each.shares.get(payer, 0) for each in (self, self.agreed or self)) if self.usable else 0

    @property
    def held_until(self) -> datetime | None:
        """The last instant of the review that holds it, where one does and its end is known."""
        under_review = self.effect.state is EffectState.UNDER_REVIEW
        return self.effect.at - TICK if under_review and self.effect.at else None


def list_lines(year: int, day: date) -> list[BudgetLine]:
    """The lines adopted for ``year`` by ``day``; of a line decided twice the later."""
    return read_years({year}, day)[year]


def list_planned(year: int, day: date) -> list[BudgetLine]:
    """The same lines whatever reviews say of them."""
    return read_years({year}, day, reviewed=False)[year]


def read_years(
    years: Collection[int], day: date, *, reviewed: bool = True, before: int | None = None
) -> dict[int, list[BudgetLine]]:
    """The lines of each of these years, see list_lines. ``reviewed``: ask reviews too, or else take all as free.

    ``before``: as they were before the motion with this key was decided.
    """
    statement = (
        select(Budget.year, Subject, SubjectShare.department_id, SubjectShare.minor, Decision.id, Decision.number)
        .join(Budget, Budget.motion_id == Subject.motion_id)
        .join(Vote, Vote.motion_id == Subject.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Budget.year.in_(years), Subject.kind == BUDGET_LINE, untouched(day))
        .order_by(Decision.id, Subject.id, SubjectShare.department_id)
    )
    if before is not None:
        own = select(func.max(Decision.id)).join(Vote).where(Vote.motion_id == before).correlate(None).scalar_subquery()
        statement = statement.where(Subject.motion_id != before, or_(own.is_(None), Decision.id < own))
    found: dict[tuple[int, Subject, int, str], dict[int, int]] = {}
    for year, subject, department, minor, decision_id, number in db.session.execute(statement):
        shares = found.setdefault((year, subject, decision_id, number), {})
        if department is not None:
            shares[department] = minor
    decisions = {decision_id for _year, _subject, decision_id, _number in found}
    effects = states_of(decisions) if reviewed else dict.fromkeys(decisions, Effect())
    lines: dict[int, dict[str, BudgetLine]] = {year: {} for year in years}
    for (year, one, decision_id, number), shares in found.items():
        line = BudgetLine(
            one.code, one.title, one.cost, one.own_minor, shares, number, effects[decision_id].of(one.code)
        )
        if (old := lines[year].get(one.code)) and not line.is_free:
            line = replace(line, agreed=old if old.is_free else old.agreed)
        lines[year][one.code] = line
    return {year: list(each.values()) for year, each in lines.items()}


def select_adopted(day: date) -> Select[*tuple[Any, ...]]:
    """Select year, code and minor of the lines that ``list_planned`` gives, for the year of ``day`` and later ones."""
    shares = select(func.coalesce(func.sum(SubjectShare.minor), 0)).where(SubjectShare.subject_id == Subject.id)
    age = func.row_number().over(partition_by=(Budget.year, Subject.code), order_by=Decision.id.desc())
    lines = (
        select(
            Budget.year, Subject.code, (Subject.own_minor + shares.scalar_subquery()).label("minor"), age.label("age")
        )
        .join_from(Subject, Budget, Budget.motion_id == Subject.motion_id)
        .join(Vote, Vote.motion_id == Subject.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .where(Budget.year >= day.year, Subject.kind == BUDGET_LINE, untouched(day))
        .subquery()
    )
    return select(lines.c.year, lines.c.code, lines.c.minor).where(lines.c.age == 1)


def lines_of(motion_id: int) -> list[SubjectDraft]:
    return [each for each in subjects_of(motion_id) if each.kind == BUDGET_LINE]


def list_open(year: int) -> dict[Motion, list[SubjectDraft]]:
    """The motions on lines of this year whose vote has opened and is not declared, with those lines."""
    statement = (
        select(Motion, Budget.year, Subject, SubjectShare.department_id, SubjectShare.minor)
        .join(Subject, Subject.motion_id == Motion.id)
        .join(Vote, Vote.motion_id == Motion.id)
        .outerjoin(Budget, Budget.motion_id == Motion.id)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Subject.kind == BUDGET_LINE, Vote.opens_at.is_not(None))
        .where(Vote.withdrawn_at.is_(None), Vote.declared_at.is_(None))
        .order_by(Vote.id, Subject.id)
    )
    rows: dict[tuple[Motion, int | None], list[tuple[Subject, int | None, int | None]]] = {}
    for motion, kept, subject, department, minor in db.session.execute(statement):
        rows.setdefault((motion, kept), []).append((subject, department, minor))
    return {motion: drafts_of(some) for (motion, kept), some in rows.items() if (kept or year_of(motion)) == year}


def find_standing(motion_id: int) -> tuple[int, bool]:
    """The year of a motion's lines, and whether it is still to be decided."""
    decided = select(Decision.id).join(Vote).where(Vote.motion_id == motion_id).exists()
    statement = select(Motion, Budget.year, decided).outerjoin(Budget, Budget.motion_id == Motion.id)
    motion, year, is_decided = db.session.execute(statement.where(Motion.id == motion_id)).one()
    return year or year_of(motion), not is_decided


def list_codes() -> Sequence[str]:
    return db.session.scalars(select(Subject.code).where(Subject.kind == BUDGET_LINE).distinct()).all()


def find_editable(motion_id: int) -> Motion | None:
    """The motion, where it sets budget lines and no vote on it has opened."""
    sets = select(Subject.id).where(Subject.motion_id == Motion.id, Subject.kind == BUDGET_LINE).exists()
    return db.session.scalars(select(Motion).where(Motion.id == motion_id, sets, ~_OPENED)).first()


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
    return sorted(found.values(), key=lambda each: (each.on_total, each.payer is None, fold(each.name), each.cost))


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
