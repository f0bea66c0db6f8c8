"""All that one department was asked about the decisions of a year, and what it answered."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from sqlalchemy import Row, func, select
from sqlalchemy.orm import selectinload

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.reviews.models import Review
from govern.reviews.queries.register import ReviewFilter, reviews_statement
from govern.reviews.queries.reviews import ReviewLine
from govern.reviews.rules.clock import ReviewState
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.register import RegisterStatus, statuses_of


@dataclass(frozen=True, slots=True)
class YearRow:
    """A review with its days in the cluster's zone, and with what has become of its decision since.

    ``last_day``: None while a question holds the clock. ``ended_on``: of the answer, the last day of silence, or the
    annulment; None while it runs.
    """

    line: ReviewLine
    state: ReviewState
    decided_on: date
    informed_on: date
    last_day: date | None
    ended_on: date | None
    status: RegisterStatus
    annulled_on: date | None


@dataclass(frozen=True, slots=True)
class DepartmentYear:
    """``complete``: no review is left out because the reader may not read its matter."""

    department: Department
    year: int
    rows: Sequence[YearRow]
    complete: bool


def list_years(actor: Actor) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return year, department_id, name and number of reviews that the actor may read."""
    keys = (Decision.year, Review.department_id, Department.name)
    statement = reviews_statement(actor)
    statement = statement.with_only_columns(*keys, func.count().label("reviews")).group_by(*keys)
    order = (Decision.year.desc(), Folded(Department.name))
    return db.session.execute(statement.order_by(None).order_by(*order)).all()


def get_year(actor: Actor, department: Department, year: int) -> DepartmentYear:
    """Return the reviews of the decisions of ``year`` in their order, each with its questions and late reactions."""
    statement = reviews_statement(actor, ReviewFilter(department_id=department.id, year=year))
    statement = statement.add_columns(Decision.decided_at).order_by(None).order_by(Decision.sequence, Review.id)
    statement = statement.options(selectinload(Review.pauses), selectinload(Review.late))
    found = db.session.execute(statement.execution_options(populate_existing=True)).all()
    statuses = statuses_of({row.Review.decision_id for row in found}, today_here())
    annulled = select(Vote.id, Vote.annulled_at).where(Vote.annulled_at.is_not(None))
    annulled_at = dict(db.session.execute(annulled).all())
    rows = []
    for *columns, decided_at in found:
        line = ReviewLine(*columns)
        rows.append(_row(line, decided_at, statuses[line.review.decision_id], annulled_at.get(line.vote_id)))
    every = select(func.count()).join_from(Review, Decision, Decision.id == Review.decision_id)
    total = db.session.scalar(every.where(Review.department_id == department.id, Decision.year == year))
    return DepartmentYear(department, year, rows, complete=total == len(rows))


def _row(line: ReviewLine, decided_at: datetime, status: RegisterStatus, annulled_at: datetime | None) -> YearRow:
    """Return a review as a row of the year, with its instants turned into days in the cluster's time zone."""
    zone = get_cluster().zone
    state = line.state
    last_day = clock.local_day(line.last_moment, zone)
    ended_on = None
    if ended_at := line.review.answered_at or line.review.withdrawn_at:
        ended_on = clock.local_day(ended_at, zone)
    elif state is ReviewState.DEEMED:
        ended_on = last_day
    return YearRow(
        line=line,
        state=state,
        decided_on=clock.local_day(decided_at, zone),
        informed_on=clock.local_day(line.review.notified_at, zone),
        last_day=None if line.paused else last_day,
        ended_on=ended_on,
        status=status,
        annulled_on=clock.local_day(annulled_at, zone) if annulled_at else None,
    )
