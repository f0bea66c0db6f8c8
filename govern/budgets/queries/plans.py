"""To which year a motion belongs, and the lines of a year as they were adopted."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import Row, Select, func, or_, select

from govern.budgets.models import Budget
from govern.budgets.rules.spending import part_of
from govern.extensions import db
from govern.kernel.clock import local_day
from govern.reviews.queries import states_of
from govern.reviews.rules import TICK, Effect, EffectState, SubjectEffect
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.decisions import took_effect, untouched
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
class Line:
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
    agreed: "Line | None" = None

    @property
    def minor(self) -> int:
        return self.own_minor + sum(self.shares.values())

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


def list_lines(year: int, day: date) -> list[Line]:
    """The lines adopted for ``year`` by ``day``; of a line decided twice the later."""
    return read_years({year}, day)[year]


def list_planned(year: int, day: date) -> list[Line]:
    """The same lines whatever reviews say of them."""
    return read_years({year}, day, reviewed=False)[year]


def read_years(
    years: Collection[int], day: date, *, reviewed: bool = True, before: int | None = None
) -> dict[int, list[Line]]:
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
    lines: dict[int, dict[str, Line]] = {year: {} for year in years}
    for (year, one, decision_id, number), shares in found.items():
        line = Line(one.code, one.title, one.cost, one.own_minor, shares, number, effects[decision_id].of(one.code))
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
