"""The figures above the ledger."""

from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, case, func, select

from govern.extensions import db
from govern.finance.dues.models import Assessment
from govern.finance.dues.queries.early import discounted_on
from govern.finance.dues.queries.invoices import open_on, suspension_on, totals_on
from govern.finance.dues.queries.standing import granted_on
from govern.finance.dues.queries.waivers import FIRST_PLAN, count_late, list_waived
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries import live_on

AGES = ((0, 30), (30, 60), (60, 90))
"""Days late of the buckets between "not due" and "over 90": more than the first, at most the second."""


@dataclass(frozen=True, slots=True)
class YearFigures:
    """What was asked for a fiscal year and what became of it; counts are of invoices, sums in minor units.

    ``lowered_minor``: what reliefs took off at the assessment; ``discounted_minor``: credited for paying early.
    """

    invoices: int
    cancelled: int
    open: int
    overdue: int
    invoiced_minor: int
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
        return self.invoiced_minor - self.open_minor - self.discounted_minor


@dataclass(frozen=True, slots=True)
class OpenFigures:
    """What is open now, of all years, in minor units; ``ages``: not due, then by days late.

    ``waived_minor``: what of it is not asked for now; ``planned_minor``: what falls due in agreed monthly parts.
    """

    ages: tuple[int, ...]
    late_members: int
    suspended_members: int
    planned_members: int
    planned_minor: int
    waived_minor: int
    suspend_after_days: int

    @property
    def open_minor(self) -> int:
        """What is still to come in."""
        return sum(self.ages)

    @property
    def overdue_minor(self) -> int:
        """What of it is late."""
        return sum(self.ages[1:])


def _sum(condition: ColumnElement[bool], what: Any = 1) -> Any:
    return func.coalesce(func.sum(case((condition, what), else_=0)), 0)


def year_figures(year: int, on: date) -> YearFigures:
    """What was asked for ``year`` and how much of it came in by ``on``."""
    live, sums = live_on(on), totals_on(on)
    lowered = select(func.coalesce(func.sum(Assessment.relieved_minor), 0)).where(Assessment.year == year)
    credited = discounted_on(on).subquery("credited")
    discounted = select(func.coalesce(func.sum(credited.c.minor), 0)).where(credited.c.fiscal_year == year)
    statement = (
        select(
            _sum(live),
            _sum(~live),
            func.count(sums.c.invoice_id),
            _sum(sums.c.overdue_minor > 0),
            _sum(live, Invoice.amount_minor),
            func.coalesce(func.sum(sums.c.open_minor), 0),
            lowered.scalar_subquery(),
            discounted.scalar_subquery(),
        )
        .select_from(Invoice)
        .outerjoin(sums, sums.c.invoice_id == Invoice.id)
        .where(Invoice.fiscal_year == year)
    )
    return YearFigures(*(int(value) for value in tuple(db.session.execute(statement).one())))


def open_figures(on: date) -> OpenFigures:
    """What is open on ``on``, whatever the year. One statement, two where claims are waived."""
    rows = db.session.execute(_by_member(on)).all()
    limit = int(rows[0].limit) if rows else 0
    late = [row for row in rows if row.late_since is not None and not row.waived]
    suspended = [row for row in late if not row.hold and (on - row.late_since).days > limit]
    # Members with a waiver are counted by themselves: what remains to be asked depends on all they owe.
    spared = list_waived(on) if any(row.waived for row in rows) else []
    more = count_late(spared, on, limit)
    return OpenFigures(
        ages=tuple(sum(int(row[at]) for row in rows) for at in range(len(AGES) + 2)),
        late_members=len(late) + more.late,
        suspended_members=len(suspended) + more.suspended,
        planned_members=sum(1 for row in rows if row.planned),
        planned_minor=sum(int(row.planned) for row in rows),
        waived_minor=sum(one.waived_minor for one in spared),
        suspend_after_days=limit,
    )


def _by_member(on: date) -> Select[*tuple[Any, ...]]:
    """For each member that owes: open amounts by age, since when it is late, what was granted to it."""
    part, granted = open_on(on), granted_on(on)
    due, minor = part.c.due_on, part.c.open_minor

    def since(days: int) -> date:
        return on - timedelta(days=days)

    waived = func.coalesce(func.max(granted.c.waived_percent), 0) + func.coalesce(func.max(granted.c.waived_minor), 0)
    return (
        select(
            _sum(due >= on, minor),
            *(
                _sum(and_(due < on - timedelta(days=low), due >= on - timedelta(days=high)), minor)
                for low, high in AGES
            ),
            _sum(due < on - timedelta(days=AGES[-1][1]), minor),
            func.min(case((due < on, due))).label("late_since"),
            func.coalesce(func.max(granted.c.hold), 0).label("hold"),
            waived.label("waived"),
            _sum(Instalment.plan > FIRST_PLAN, minor).label("planned"),
            suspension_on(on).label("limit"),
        )
        .join_from(part, Instalment, Instalment.id == part.c.id)
        .outerjoin(granted, granted.c.member_id == part.c.member_id)
        .group_by(part.c.member_id)
    )
