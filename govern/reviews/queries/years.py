"""All that one department was asked about the decisions of a year, and what it answered."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.texts import fold
from govern.reviews.models import Letter, Review
from govern.reviews.queries.letters import day_of, find_answer, list_letters, order_of
from govern.reviews.queries.register import ReviewFilter, reviews_statement
from govern.reviews.queries.reviews import ReviewLine
from govern.reviews.rules.clock import ReviewState
from govern.reviews.signals import BudgetYear, DecidedShare, budget_years, years_with_shares
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_departments, today_here
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import barred_by_role, barred_in_all
from govern.voting.votes.queries.register import RegisterStatus, statuses_of


@dataclass(frozen=True, slots=True)
class YearRow:
    """A review with its days in the cluster's zone, and with what has become of its decision since.

    ``last_day``: None while the days do not run. ``ended_on``: of the answer, the last day of silence, or the
    annulment; None while it runs.
    """

    line: ReviewLine
    state: ReviewState
    decided_on: date
    informed_on: date | None
    last_day: date | None
    ended_on: date | None
    status: RegisterStatus
    annulled_on: date | None
    letters: Sequence[Letter]
    """All those of its correspondence."""


@dataclass(frozen=True, slots=True)
class DepartmentYear:
    """``complete``: no review is left out because the reader may not read its matter.

    ``hidden``: the votes on such matters. Their shares show only while they stand, as on the page of the budget.
    """

    department: Department
    year: int
    rows: Sequence[YearRow]
    complete: bool
    budgets: Sequence[BudgetYear]
    hidden: Collection[int]

    def find_share(self, review: Review) -> tuple[BudgetYear, DecidedShare] | None:
        """Return the share that was reviewed with its budget, or None where it is in no budget today."""
        for budget in self.budgets:
            for share in budget.shares:
                if (share.decision.id, share.code) == (review.decision_id, review.subject_code):
                    return budget, share
        return None


class ListedYear(NamedTuple):
    year: int
    department_id: int
    name: str
    reviews: int


def list_years(actor: Actor) -> list[ListedYear]:
    """Return the years in which a department had shares of a budget, or reviews that the actor may read."""
    keys = (Decision.year, Review.department_id, Department.name)
    statement = reviews_statement(actor)
    statement = statement.with_only_columns(*keys, func.count(Decision.id.distinct()).label("reviews")).group_by(*keys)
    years = {(row.year, row.department_id): ListedYear(*row) for row in db.session.execute(statement.order_by(None))}
    if list_with_shares := years_with_shares.find():
        names = {department.id: department.name for department in list_departments(ended=True)}
        for year, payer_id in list_with_shares(today_here()):
            if payer_id in names:
                years.setdefault((year, payer_id), ListedYear(year, payer_id, names[payer_id], 0))
    return sorted(years.values(), key=lambda listed: (-listed.year, fold(listed.name)))


def get_year(actor: Actor, department: Department, year: int) -> DepartmentYear:
    """Return the reviews of the decisions of ``year`` in their order, each with its letters."""
    barred = barred_in_all(barred_by_role(actor))
    statement = reviews_statement(actor, ReviewFilter(department_id=department.id, year=year), barred)
    statement = statement.add_columns(Decision.decided_at).order_by(None).order_by(Decision.sequence, Review.id)
    found = db.session.execute(statement.execution_options(populate_existing=True)).all()
    statuses = statuses_of({row.Review.decision_id for row in found}, today_here())
    annulled = select(Vote.id, Vote.annulled_at).where(Vote.annulled_at.is_not(None))
    annulled_at = dict(db.session.execute(annulled).all())
    decision_ids = {row.Review.id: row.Review.decision_id for row in found}
    letters: dict[int, list[Letter]] = {decision_id: [] for decision_id in decision_ids.values()}
    for letter in sorted(list_letters(*decision_ids), key=order_of):
        letters[decision_ids[letter.review_id]].append(letter)
    rows = []
    for *columns, decided_at in found:
        line = ReviewLine(*columns)
        key = line.review.decision_id
        rows.append(_row(line, decided_at, statuses[key], annulled_at.get(line.vote_id), letters[key]))
    every = select(func.count()).join_from(Review, Decision, Decision.id == Review.decision_id)
    total = db.session.scalar(every.where(Review.department_id == department.id, Decision.year == year))
    budgets = []
    if list_budgets := budget_years.find():
        for budget in list_budgets(actor, department.id, year):
            shares = [
                share
                for share in budget.shares
                if share.stands or share.is_held or not barred.hides(share.decision.vote_id)
            ]
            budgets.append(replace(budget, shares=shares))
    return DepartmentYear(department, year, rows, complete=total == len(rows), budgets=budgets, hidden=barred.votes)


def _row(
    line: ReviewLine,
    decided_at: datetime,
    status: RegisterStatus,
    annulled_at: datetime | None,
    letters: Sequence[Letter],
) -> YearRow:
    """Return a review as a row of the year, with its instants turned into days in the cluster's time zone."""
    zone = get_cluster().zone
    state = line.state
    notified_at = line.review.notified_at
    ended_on = None
    if answer := find_answer(letters, line.id):
        ended_on = day_of(answer)
    elif line.review.withdrawn_at:
        ended_on = clock.local_day(line.review.withdrawn_at, zone)
    elif state is ReviewState.DEEMED:
        ended_on = line.last_day
    return YearRow(
        line=line,
        state=state,
        decided_on=clock.local_day(decided_at, zone),
        informed_on=clock.local_day(notified_at, zone) if notified_at else None,
        last_day=line.last_day,
        letters=letters,
        ended_on=ended_on,
        status=status,
        annulled_on=clock.local_day(annulled_at, zone) if annulled_at else None,
    )
