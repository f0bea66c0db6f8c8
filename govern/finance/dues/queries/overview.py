"""The figures above the ledger."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, and_, case, exists, func, select

from govern.extensions import db
from govern.finance.dues.models import Assessment, OpenItem
from govern.finance.dues.queries.accounts import open_on, suspension_on
from govern.finance.dues.queries.early import discounted_on
from govern.finance.dues.queries.invoices import credited_on, has_open, is_overdue, written_off_on
from govern.finance.dues.rules.standing import AGES, age_of
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries import live_on
from govern.people.members.models import Member


@dataclass(frozen=True, slots=True)
class YearFigures:
    """What was asked for a fiscal year and what became of it; counts are of invoices, sums in minor units.

    ``invoiced_minor`` is after credit notes. ``lowered_minor``: what reliefs took off at the assessment;
    ``discounted_minor``: credited for paying early.
    """

    invoices: int
    cancelled: int
    open: int
    overdue: int
    invoiced_minor: int
    written_off_minor: int
    open_minor: int
    lowered_minor: int
    discounted_minor: int

    @property
    def paid(self) -> int:
        """Invoices of which nothing is open."""
        return self.invoices - self.open

    @property
    def paid_minor(self) -> int:
        """What came in."""
        return self.invoiced_minor - self.open_minor - self.discounted_minor - self.written_off_minor


@dataclass(frozen=True, slots=True)
class OpenFigures:
    """What is open now, of all years, in minor units; ``ages``: not due, then by days late.

    ``overdue_minor``: what of it is to pay and late. ``planned_minor``: what falls due in agreed monthly parts.
    """

    ages: tuple[int, ...]
    late_members: int
    suspended_members: int
    planned_members: int
    planned_minor: int
    deferred_minor: int
    under_way_minor: int
    overdue_minor: int
    suspend_after_days: int

    @property
    def open_minor(self) -> int:
        """What is still to come in."""
        return sum(self.ages)


def _sum(condition: ColumnElement[bool], what: Any = 1) -> Any:
    return func.coalesce(func.sum(case((condition, what), else_=0)), 0)


def year_figures(year: int, on: date) -> YearFigures:
    """What was asked for ``year`` and how much of it came in by ``on``."""
    live = live_on(on)
    unpaid = select(func.coalesce(func.sum(OpenItem.open_minor), 0)).join(OpenItem.invoice).correlate(None)
    lowered = select(func.coalesce(func.sum(Assessment.relieved_minor), 0)).where(Assessment.year == year)
    credited = discounted_on(on).subquery("credited")
    discounted = select(func.coalesce(func.sum(credited.c.minor), 0)).where(credited.c.fiscal_year == year)
    statement = (
        select(
            _sum(live),
            _sum(~live),
            _sum(has_open(on)),
            _sum(has_open(on, is_overdue(on))),
            _sum(live, Invoice.amount_minor - credited_on(on)),
            _sum(live, written_off_on(on)),
            unpaid.where(open_on(on), Invoice.fiscal_year == year).scalar_subquery(),
            lowered.scalar_subquery(),
            discounted.scalar_subquery(),
        )
        .select_from(Invoice)
        .where(Invoice.fiscal_year == year)
    )
    return YearFigures(*(int(value) for value in tuple(db.session.execute(statement).one())))


def open_figures(on: date) -> OpenFigures:
    """Return what is open on ``on``, whatever the year."""
    sums = (func.sum(column) for column in (OpenItem.open_minor, OpenItem.asked_minor, OpenItem.to_pay_minor))
    days: Sequence[Any] = db.session.execute(
        select(OpenItem.due_on, *sums).where(open_on(on)).group_by(OpenItem.due_on)
    ).all()
    ages = [0] * (len(AGES) + 1)
    for due_on, minor, _asked, _to_pay in days:
        ages[age_of(due_on, on)] += int(minor)
    asked, to_pay = (sum(int(row[at]) for row in days) for at in (2, 3))
    limit = db.session.scalars(select(suspension_on(on))).one()
    late = select(Member.id).where(exists().where(OpenItem.member_id == Member.id, open_on(on), is_overdue(on)))
    suspends = and_(is_overdue(on - timedelta(days=limit)), ~OpenItem.held)
    suspended = select(Member.id).where(exists().where(OpenItem.member_id == Member.id, open_on(on), suspends))
    planned = select(func.count(OpenItem.member_id.distinct()), func.coalesce(func.sum(OpenItem.open_minor), 0))
    replanned = OpenItem.instalment_id.in_(select(Instalment.id).where(Instalment.plan > 1))
    planned_members, planned_minor = db.session.execute(planned.where(open_on(on), replanned)).one()
    return OpenFigures(
        ages=tuple(ages),
        late_members=len(db.session.scalars(late).all()),
        suspended_members=len(db.session.scalars(suspended).all()),
        planned_members=planned_members,
        planned_minor=int(planned_minor),
        deferred_minor=sum(ages) - asked,
        under_way_minor=asked - to_pay,
        overdue_minor=sum(int(row[3]) for row in days if row.due_on < on),
        suspend_after_days=limit,
    )
