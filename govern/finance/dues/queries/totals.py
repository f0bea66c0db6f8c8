"""Dues added up: the figures above the ledger, and the sums for those who may not know who owes them."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Select, Subquery, and_, case, exists, func, literal, select

from govern.extensions import db
from govern.finance.dues.models import Assessment, OpenItem
from govern.finance.dues.queries.accounts import discounted_on, open_on, suspension_on
from govern.finance.dues.queries.invoices import credited_on, has_open, is_overdue, written_off_on
from govern.finance.dues.rules import FEWEST, Part, may_read_ledger, tellable
from govern.finance.dues.rules.standing import AGES, age_of
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries import live_on
from govern.finance.invoices.rules import OPENING
from govern.kernel.actor import Actor
from govern.people.members.models import Member
from govern.people.members.queries.membership import select_heirs

EARLIER_BOOKS = 0
"""Stands for the year of opening balances: they are owed, but were invoiced in no year of these books."""
_SUMS = ("invoiced", "written_off", "discounted", "open", "overdue")
_YEAR = case((Invoice.kind == OPENING, EARLIER_BOOKS), else_=Invoice.fiscal_year)


@dataclass(frozen=True, slots=True)
class YearFigures:
    """What was asked for a fiscal year and what became of it, in minor units; opening balances are in no sum.

    ``invoices`` to ``overdue`` count the rows of the ledger's lists; ``billed``: those that are no opening balances.
    ``invoiced_minor`` is after credit notes. ``lowered_minor``: what reliefs took off at the assessment;
    ``discounted_minor``: credited for paying early. ``written_off_minor`` is after recoveries, which count as paid.
    """

    invoices: int
    cancelled: int
    open: int
    overdue: int
    billed: int
    lowered_minor: int
    invoiced_minor: int
    paid_minor: int
    written_off_minor: int
    discounted_minor: int
    open_minor: int

    @property
    def paid(self) -> int:
        return self.invoices - self.open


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
        return sum(self.ages)


def _sum(condition: ColumnElement[bool], what: Any = 1) -> Any:
    return func.coalesce(func.sum(case((condition, what), else_=0)), 0)


def year_figures(year: int, on: date) -> YearFigures:
    """What was asked for ``year`` and how much of it came in by ``on``."""
    live = live_on(on)
    lowered = select(func.coalesce(func.sum(Assessment.relieved_minor), 0)).where(Assessment.year == year)
    counts = select(
        _sum(live).label("invoices"),
        _sum(~live).label("cancelled"),
        _sum(has_open(on)).label("open"),
        _sum(has_open(on, is_overdue(on))).label("overdue"),
        _sum(and_(live, Invoice.kind != OPENING)).label("billed"),
        lowered.scalar_subquery().label("lowered_minor"),
    )
    counted = db.session.execute(counts.select_from(Invoice).where(Invoice.fiscal_year == year)).one()
    rows = db.session.execute(_by_parts(on, year)).all()
    return YearFigures(
        **{name: int(value) for name, value in counted._mapping.items()},
        invoiced_minor=_total(rows, "invoiced"),
        paid_minor=_total(rows, "received"),
        written_off_minor=_total(rows, "written_off"),
        discounted_minor=_total(rows, "discounted"),
        open_minor=_total(rows, "open"),
    )


def open_figures(on: date) -> OpenFigures:
    """Return what is open on ``on``, whatever the year."""
    sums = (func.sum(column) for column in (OpenItem.open_minor, OpenItem.asked_minor, OpenItem.to_pay_minor))
    days: Sequence[Any] = db.session.execute(
        select(OpenItem.due_on, *sums).where(open_on(on)).group_by(OpenItem.due_on)
    ).all()
    ages, asked, to_pay, overdue = [0] * (len(AGES) + 1), 0, 0, 0
    for due_on, open_minor, asked_minor, to_pay_minor in days:
        ages[age_of(due_on, on)] += int(open_minor)
        asked += int(asked_minor)
        to_pay += int(to_pay_minor)
        overdue += int(to_pay_minor) if due_on < on else 0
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
        overdue_minor=overdue,
        suspend_after_days=limit,
    )


@dataclass(frozen=True, slots=True)
class YearTotals:
    """A fiscal year in minor units; None for a sum that too few members make up.

    ``year``: EARLIER_BOOKS for the opening balances. ``late_members``: how many owe something that is overdue.
    ``relieved_minor``: what reliefs took off, what was written off, and what is deferred now. ``invoiced_minor`` is
    after credit notes.
    """

    year: int
    members: int
    invoiced_minor: int
    received_minor: int | None
    open_minor: int | None
    overdue_minor: int | None
    late_members: int
    relieved_minor: int | None

    @property
    def is_opening(self) -> bool:
        return self.year == EARLIER_BOOKS


def list_year_totals(on: date, fewest: int = FEWEST) -> Sequence[YearTotals]:
    """Every fiscal year with at least ``fewest`` invoiced members as of ``on``, newest first; then opening balances."""
    found: dict[int, list[Any]] = defaultdict(list)
    for row in db.session.execute(_by_parts(on)):
        found[row.year].append(row)
    relieved = relieved_by_year(on)
    return [
        _totals_of(year, rows, relieved.get(year, {}), fewest)
        for year, rows in found.items()
        if sum(row.members for row in rows) >= fewest
    ]


def find_year_totals(actor: Actor, today: date) -> YearTotals | None:
    """The running year as ``actor`` may read it, without reliefs; None before enough members are invoiced. One
    statement."""
    on, fewest = as_read_by(actor, today)
    rows = db.session.execute(_by_parts(on, on.year)).all()
    return _totals_of(on.year, rows, {}, fewest) if sum(row.members for row in rows) >= fewest else None


def as_read_by(actor: Actor, today: date) -> tuple[date, int]:
    """(day, fewest members of a sum) of the totals that ``actor`` may read.

    The board reads them as of the last month: who looks every day would see who has paid since the day before.
    """
    return (today, 1) if may_read_ledger(actor) else (today.replace(day=1) - timedelta(days=1), FEWEST)


def _by_member(on: date, year: int | None) -> Subquery:
    """Select for each year, or one, what each member was invoiced and what became of it. All sums come from here.

    The invoices of a member that merged count as its successor's, as its debt does in the ledger.
    """
    heirs = select_heirs(on).subquery("heirs")
    discounts = discounted_on(on).subquery("discounts")
    items = select(func.coalesce(func.sum(OpenItem.open_minor), 0)).where(
        OpenItem.invoice_id == Invoice.id, open_on(on)
    )
    late = items.with_only_columns(func.coalesce(func.sum(OpenItem.to_pay_minor), 0)).where(is_overdue(on))
    statement = (
        select(
            _YEAR.label("year"),
            func.coalesce(heirs.c.heir_id, Invoice.member_id).label("member_id"),
            (Invoice.amount_minor - credited_on(on)).label("invoiced"),
            written_off_on(on).label("written_off"),
            func.coalesce(discounts.c.minor, 0).label("discounted"),
            items.scalar_subquery().label("open"),
            late.scalar_subquery().label("overdue"),
        )
        .outerjoin_from(Invoice, heirs, heirs.c.member_id == Invoice.member_id)
        .outerjoin(discounts, discounts.c.invoice_id == Invoice.id)
        .where(live_on(on))
    )
    if year is not None:
        statement = statement.where(Invoice.fiscal_year == year, Invoice.kind != OPENING)
    invoice = statement.subquery("invoice_dues")
    keys = (invoice.c.year, invoice.c.member_id)
    sums = [func.sum(invoice.c[name]).label(name) for name in _SUMS]
    return select(*keys, *sums).group_by(*keys).subquery("member_dues")


def _by_parts(on: date, year: int | None = None) -> Select[*tuple[Any, ...]]:
    """For each year, or one, the members with something in the same ``Part``s: how many they are, and their sums."""
    member = _by_member(on, year)
    forgone = member.c.written_off + member.c.discounted
    received = member.c.invoiced - forgone - member.c.open
    amounts = {
        Part.RECEIVED: received,
        Part.FORGONE: forgone,
        Part.COMING: member.c.open - member.c.overdue,
        Part.OVERDUE: member.c.overdue,
    }
    parts = sum((case((minor > 0, int(each)), else_=0) for each, minor in amounts.items()), start=literal(0))
    each = select(member, received.label("received"), parts.label("parts")).subquery()
    sums = [func.sum(each.c[name]).label(name) for name in (*_SUMS, "received")]
    return (
        select(each.c.year, each.c.parts, func.count().label("members"), *sums)
        .group_by(each.c.year, each.c.parts)
        .order_by(each.c.year.desc())
    )


def _total(rows: Sequence[Any], name: str) -> int:
    return sum(int(getattr(row, name)) for row in rows)


def relieved_by_year(on: date) -> dict[int, dict[int, int]]:
    """Return year -> member -> what reliefs took off its dues, what was written off, and what is deferred on ``on``."""
    deferred = OpenItem.open_minor - OpenItem.asked_minor
    statements = [
        select(Assessment.year, Assessment.member_id, Assessment.relieved_minor).where(Assessment.relieved_minor > 0),
        select(_YEAR, Invoice.member_id, written_off_on(on)).where(written_off_on(on) > 0),
        select(_YEAR, OpenItem.member_id, deferred).join_from(OpenItem, Invoice).where(open_on(on), deferred > 0),
    ]
    found: dict[int, dict[int, int]] = defaultdict(lambda: defaultdict(int))
    for statement in statements:
        for year, member_id, minor in db.session.execute(statement):
            found[year][member_id] += int(minor)
    return found


def _totals_of(year: int, rows: Sequence[Any], relieved: dict[int, int], fewest: int) -> YearTotals:
    may_tell = tellable({row.parts: row.members for row in rows}, fewest)
    return YearTotals(
        year=year,
        members=_total(rows, "members"),
        invoiced_minor=_total(rows, "invoiced"),
        received_minor=_total(rows, "received") if "received" in may_tell else None,
        open_minor=_total(rows, "open") if "open" in may_tell else None,
        overdue_minor=_total(rows, "overdue") if "overdue" in may_tell else None,
        late_members=sum(row.members for row in rows if row.parts & Part.OVERDUE),
        relieved_minor=sum(relieved.values()) if not relieved or len(relieved) >= fewest else None,
    )
