"""The lines of a year as they were adopted, and whether reviews leave them free to be used."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, and_, func, or_, select, tuple_

from govern.budgets.models import Budget
from govern.budgets.rules.limits import Costed, total
from govern.budgets.rules.spending import part_of
from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel.clock import local_day
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.reviews.queries.effects import states_of
from govern.reviews.rules.clock import TICK
from govern.reviews.rules.effects import Effect, EffectState, SubjectEffect
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.models import Decision, Subject, SubjectShare, Vote
from govern.voting.votes.queries.register import has_ended_within, is_suspended_within, took_effect
from govern.voting.votes.rules.figures import BUDGET_LINE

LAST_DECLARED_FIRST = (Decision.declared_at.desc(), Decision.id.desc())
"""Of two decisions on a line, the first in this order counts. Ids alone would not do: a recorded decision may be in the
register before its budget is."""


def holds_for_its_year(day: date) -> ColumnElement[bool]:
    """Return the condition on Decision, Vote and Budget that the decision sets that year's budget on ``day``.

    A past year stays what it was, so an entry in the register counts only if it begins before the year is over.
    """
    return and_(_stands(day), ~is_suspended_within(Budget.year, day))


def _stands(day: date) -> ColumnElement[bool]:
    return and_(took_effect(), ~has_ended_within(Budget.year, day))


def list_years() -> Sequence[int]:
    """Return every year with a budget or a draft of one, the latest first."""
    return db.session.scalars(select(Budget.year).distinct().order_by(Budget.year.desc())).all()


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
    agreed: BudgetLine | None = None
    recorded: bool = False
    """Whether that decision was taken outside Govern."""
    earlier_numbers: tuple[str, ...] = ()
    """The decisions that set it before."""
    applied: BudgetLine | None = None
    """Until it has taken effect: the last version that did, even if that one has been suspended since."""
    blocked: BudgetLine | None = None
    """Until it has taken effect: the last earlier version that an objection holds."""
    is_stayed: bool = False
    """Whether the register suspends that decision."""

    @property
    def minor(self) -> int:
        return total(self)

    @property
    def is_free(self) -> bool:
        return self.effect.state is EffectState.EFFECTIVE and not self.is_stayed

    @property
    def has_taken_effect(self) -> bool:
        return self.effect.state is EffectState.EFFECTIVE or self.effect.is_suspended

    @property
    def is_disputed(self) -> bool:
        """Return whether an objection holds its costs: to the version that applies or, if none does, to any."""
        return (self.applied or self.blocked or self).effect.state is EffectState.OBJECTED

    @property
    def planned(self) -> int:
        """Return what spending is measured by: until a change is agreed, the lower of the old and the new amount."""
        if self.agreed:
            return min(self.minor, self.agreed.minor)
        return self.minor

    @property
    def usable(self) -> int:
        """Return what may be used today: nothing of a new line that is on hold."""
        return self.planned if self.is_free or self.agreed else 0

    @property
    def binding(self) -> tuple[BudgetLine, ...]:
        """Return the versions that limit what payers have agreed to today."""
        return self._list_limiting(self.agreed)

    @property
    def charging(self) -> tuple[BudgetLine, ...]:
        """Return the versions that limit what payers bear of its costs. A suspension takes nothing back from those."""
        return self._list_limiting(self.applied)

    def _list_limiting(self, earlier: BudgetLine | None) -> tuple[BudgetLine, ...]:
        """A cut counts at once, any other change once it is agreed."""
        if earlier is None:
            return (self,)
        if self.minor < earlier.minor:
            return (self, earlier)
        return (earlier,)

    @property
    def payers(self) -> set[int]:
        """Return the ids of those who share it, or still do until its change is agreed."""
        return {*self.shares, *self.binding[0].shares, *self.charging[0].shares}

    def part_of(self, spent: int, payer: int) -> int:
        """Return what a payer bears of ``spent``; until a change is agreed, no more than before it."""
        return min(part_of(spent, version.minor, version.shares.get(payer, 0)) for version in self.charging)

    def agreed_share(self, payer: int) -> int:
        """Return the most that a payer bears as things are agreed today."""
        if not self.usable:
            return 0
        return min(version.shares.get(payer, 0) for version in self.binding)

    @property
    def held_until(self) -> datetime | None:
        """Return the last instant of the review that holds the line, or None if there is none or its end is unknown."""
        if self.effect.state is EffectState.UNDER_REVIEW and self.effect.at:
            return self.effect.at - TICK
        return None


def list_lines(year: int, day: date) -> list[BudgetLine]:
    """Return the lines adopted for ``year`` by ``day``, each with the state of its review."""
    return read_years({year}, day)[year]


def list_planned(year: int, day: date) -> list[BudgetLine]:
    """Return the lines adopted for ``year`` by ``day``, without asking what reviews say of them."""
    return read_years({year}, day, reviewed=False)[year]


def read_years(
    years: Collection[int], day: date, *, reviewed: bool = True, before: int | None = None
) -> dict[int, list[BudgetLine]]:
    """Return for each year the lines that are adopted by ``day``; of a line that was decided twice, the later.

    Without ``reviewed``, reviews are not asked and every line is taken as free. ``before`` is the id of a motion:
    the lines are then as they were before it was decided.
    """
    lines = {}
    for year, versions in read_versions(years, day, reviewed=reviewed, before=before).items():
        by_code = {version.line.code: version.line for version in versions}
        lines[year] = list(by_code.values())
    return lines


def read_shared_lines(years: Collection[int], day: date) -> dict[tuple[int, str], BudgetLine]:
    """Return by year and code the lines by which payers share the costs in the books."""
    lines = {}
    for year, versions in read_versions(years, day, with_stayed=True).items():
        for version in versions:
            lines[year, version.line.code] = version.line
    return lines


class Version(NamedTuple):
    """A line as one decision set it."""

    decision: Decision
    line: BudgetLine


def read_versions(
    years: Collection[int], day: date, *, reviewed: bool = True, before: int | None = None, with_stayed: bool = False
) -> dict[int, list[Version]]:
    """Return for each year every line of the decisions in force, in the order in which they were decided.

    ``with_stayed``: also of those that the register suspends, which still say who bears the costs booked before.
    """
    statement = _select_versions(tuple(sorted(years)), day, before)
    decided: dict[tuple[int, Subject, Decision], dict[int, int]] = {}
    stayed = set()
    for year, subject, department, minor, decision, is_stayed in db.session.execute(statement):
        if is_stayed and not with_stayed:
            continue
        if is_stayed:
            stayed.add(decision)
        shares = decided.setdefault((year, subject, decision), {})
        # A share of 0 only asks for a review.
        if minor:
            shares[department] = minor
    decisions = {decision.id for _year, _subject, decision in decided}
    if reviewed:
        effects = states_of(decisions)
    else:
        effects = dict.fromkeys(decisions, Effect())
    lines: dict[int, dict[str, BudgetLine]] = {year: {} for year in years}
    versions: dict[int, list[Version]] = {year: [] for year in years}
    for (year, subject, decision), shares in decided.items():
        line = BudgetLine(
            code=subject.code,
            title=subject.title,
            cost=subject.cost,
            own_minor=subject.own_minor,
            shares=shares,
            number=decision.number,
            recorded=decision.recorded,
            effect=effects[decision.id].of(subject.code),
            is_stayed=decision in stayed,
        )
        earlier = lines[year].get(subject.code)
        if earlier is not None:
            line = replace(line, earlier_numbers=(*earlier.earlier_numbers, earlier.number))
        if earlier is not None and not line.is_free:
            # While a change is under review or objected to, the last version that was free can still be used.
            last_free = earlier if earlier.is_free else earlier.agreed
            line = replace(line, agreed=last_free)
        if earlier is not None and not line.has_taken_effect:
            last_applied = earlier if earlier.has_taken_effect else earlier.applied
            last_blocked = earlier if earlier.effect.state is EffectState.OBJECTED else earlier.blocked
            line = replace(line, applied=last_applied, blocked=last_blocked)
        lines[year][subject.code] = line
        versions[year].append(Version(decision, line))
    return versions


@build_once
def _select_versions(years: Sequence[int], day: date, before: int | None) -> Select[*tuple[Any, ...]]:
    is_stayed = is_suspended_within(Budget.year, day).label("is_stayed")
    statement = (
        select(Budget.year, Subject, SubjectShare.department_id, SubjectShare.minor, Decision, is_stayed)
        .join(Budget, Budget.motion_id == Subject.motion_id)
        .join(Vote, Vote.motion_id == Subject.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Budget.year.in_(years), Subject.kind == BUDGET_LINE, _stands(day))
        .order_by(Decision.declared_at, Decision.id, Subject.id, SubjectShare.department_id)
    )
    if before is not None:
        own = select(Decision.id).join(Vote).where(Vote.motion_id == before).order_by(*LAST_DECLARED_FIRST).limit(1)
        its_id = own.correlate(None).scalar_subquery()
        its_time = own.with_only_columns(Decision.declared_at).correlate(None).scalar_subquery()
        # While the motion is undecided, every decision comes before it.
        is_earlier = or_(its_id.is_(None), tuple_(Decision.declared_at, Decision.id) < tuple_(its_time, its_id))
        statement = statement.where(Subject.motion_id != before, is_earlier)
    return statement


def list_suspended_numbers(year: int, day: date) -> Sequence[str]:
    """Return the numbers of the decisions on the budget of a year that the register suspends on ``day``."""
    return db.session.scalars(_select_suspended(day).where(Budget.year == year)).all()


def list_suspended_shares(department_id: int, day: date) -> Sequence[str]:
    """Return the numbers of the decisions with a share of this payer that the register suspends on ``day``."""
    return db.session.scalars(_select_suspended_shares(department_id, day)).all()


@build_once
def _select_suspended_shares(department_id: int, day: date) -> Select[str]:
    shared = select(Subject.motion_id).join(SubjectShare).where(SubjectShare.department_id == department_id)
    return _select_suspended(day).where(Vote.motion_id.in_(shared.where(SubjectShare.minor > 0)))


def _select_suspended(day: date) -> Select[str]:
    return (
        select(Decision.number)
        .join(Vote, Decision.vote_id == Vote.id)
        .join(Budget, Budget.motion_id == Vote.motion_id)
        .where(_stands(day), is_suspended_within(Budget.year, day))
        .order_by(Decision.id)
    )


def list_later_numbers(motion_id: int, day: date) -> list[str]:
    """Return the numbers of the decisions in force that follow that of a motion in the budget of its year."""
    year = select(Budget.year).where(Budget.motion_id == motion_id).correlate(None).scalar_subquery()
    statement = (
        select(Vote.motion_id, Decision.number)
        .join_from(Decision, Vote, Decision.vote_id == Vote.id)
        .join(Budget, Budget.motion_id == Vote.motion_id)
        .where(Budget.year == year, holds_for_its_year(day))
        .order_by(*LAST_DECLARED_FIRST)
    )
    later: list[str] = []
    for decided_id, number in db.session.execute(statement).all():
        if decided_id == motion_id:
            return later[::-1]
        later.append(number)
    return []


def select_adopted(day: date) -> Select[*tuple[Any, ...]]:
    """Select year, code and minor of the lines that ``list_planned`` gives, for the year of ``day`` and later ones."""
    shares = select(func.coalesce(func.sum(SubjectShare.minor), 0)).where(SubjectShare.subject_id == Subject.id)
    age = func.row_number().over(partition_by=(Budget.year, Subject.code), order_by=LAST_DECLARED_FIRST)
    lines = (
        select(
            Budget.year, Subject.code, (Subject.own_minor + shares.scalar_subquery()).label("minor"), age.label("age")
        )
        .join_from(Subject, Budget, Budget.motion_id == Subject.motion_id)
        .join(Vote, Vote.motion_id == Subject.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .where(Budget.year >= day.year, Subject.kind == BUDGET_LINE, holds_for_its_year(day))
        .subquery()
    )
    return select(lines.c.year, lines.c.code, lines.c.minor).where(lines.c.age == 1)


def overlaid(*layers: Iterable[Costed]) -> list[Costed]:
    """Return the lines of several versions of a budget, where a later line replaces the earlier one with its code."""
    by_code = {}
    for layer in layers:
        for line in layer:
            by_code[line.code] = line
    return list(by_code.values())


class Hold(NamedTuple):
    """Why a line may not be used in full now, and what can be done about it."""

    reason: str
    way_out: str


def explain_hold(line: BudgetLine) -> Hold:
    """Return why a review or an objection holds a line; both texts are empty where it is free."""
    if line.is_free:
        return Hold("", "")
    if line.agreed:
        usable = Money(line.usable, get_cluster().currency)
        return Hold(
            _("The change to %(code)s has not been agreed yet.", code=line.code),
            _("Until the change is agreed, up to %(amount)s can be spent.", amount=usable),
        )
    if line.effect.state is EffectState.OBJECTED:
        return Hold(
            _("A department has objected to %(code)s.", code=line.code),
            _(
                "You can place an order once the department lifts its objection, or a new decision has been made "
                "and reviewed."
            ),
        )
    if line.held_until:
        day = local_day(line.held_until, get_cluster().zone)
        return Hold(
            _("%(code)s is under review.", code=line.code),
            _("The review ends on %(day)s. Place the order after that date.", day=day),
        )
    # Its end is not known: the department has not been told, has asked a question, or has to answer.
    return Hold(_("%(code)s is under review.", code=line.code), _("Place the order once the review has ended."))


def paid_of(lines: Sequence[Costed], payers: Sequence[Department]) -> list[tuple[Department, int]]:
    """Return the payers that share any of the lines, each with what it pays of all of them."""
    paid = []
    for payer in payers:
        shares = [line.shares[payer.id] for line in lines if line.shares.get(payer.id)]
        if shares:
            paid.append((payer, sum(shares)))
    return paid
