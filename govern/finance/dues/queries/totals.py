"""Dues added up: the figures above the ledger, and the sums for those who may not know who owes them."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Select, Subquery, and_, case, exists, func, literal, select

from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.dues.models import Assessment, OpenItem
from govern.finance.dues.queries.accounts import get_policy, list_suspended, open_on
from govern.finance.dues.queries.discounts import discounted_on
from govern.finance.dues.queries.invoices import credited_on, has_open, is_overdue, written_off_on
from govern.finance.dues.rules.access import may_read_ledger
from govern.finance.dues.rules.disclosure import FEWEST, Part, sums_to_disclose
from govern.finance.dues.rules.standing import AGES, age_of
from govern.finance.invoices.models import Instalment, Invoice, Replacement
from govern.finance.invoices.queries.invoices import live_on
from govern.finance.invoices.rules.claims import OPENING
from govern.finance.invoices.rules.tax import tax_on
from govern.kernel.actor import Actor
from govern.people.members.models import Member
from govern.people.members.queries.mergers import select_heirs
from govern.people.members.queries.register import on_the_roll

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

    @property
    def open_minor(self) -> int:
        return sum(self.ages)


def _sum(condition: ColumnElement[bool], what: Any = 1) -> Any:
    return func.coalesce(func.sum(case((condition, what), else_=0)), 0)


def year_figures(year: int, on: date) -> YearFigures:
    """Return what was invoiced for ``year``, and how much of it had come in by ``on``."""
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
    # Amounts come from the same statement as all other totals, in rows for groups of members that are added up here.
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
    """Return what is open on ``on``, whatever the year, and how many members are late, suspended or on a plan."""
    by_due_day = (
        select(OpenItem.due_on)
        .add_columns(func.sum(OpenItem.open_minor), func.sum(OpenItem.asked_minor), func.sum(OpenItem.to_pay_minor))
        .where(open_on(on))
        .group_by(OpenItem.due_on)
    )
    rows: Sequence[Any] = db.session.execute(by_due_day).all()
    ages = [0] * (len(AGES) + 1)
    asked = 0
    to_pay = 0
    overdue = 0
    for due_on, open_minor, asked_minor, to_pay_minor in rows:
        # PostgreSQL returns sums as decimals.
        ages[age_of(due_on, on)] += int(open_minor)
        asked += int(asked_minor)
        to_pay += int(to_pay_minor)
        if due_on < on:
            overdue += int(to_pay_minor)

    late = select(Member.id, on_the_roll(on)).where(
        exists().where(OpenItem.member_id == Member.id, open_on(on), is_overdue(on))
    )
    is_on_roll = dict(db.session.execute(late).all())
    suspended = list_suspended(on, get_policy(on)) if is_on_roll else {}

    # Plan 1 holds the instalments with which an invoice was issued; any later one was agreed.
    in_agreed_plan = OpenItem.instalment_id.in_(select(Instalment.id).where(Instalment.plan > 1))
    planned = select(func.count(OpenItem.member_id.distinct()), func.coalesce(func.sum(OpenItem.open_minor), 0))
    planned_members, planned_minor = db.session.execute(planned.where(open_on(on), in_agreed_plan)).one()
    return OpenFigures(
        ages=tuple(ages),
        late_members=len(is_on_roll),
        suspended_members=sum(is_on_roll[member_id] for member_id in suspended if member_id in is_on_roll),
        planned_members=planned_members,
        planned_minor=int(planned_minor),
        deferred_minor=sum(ages) - asked,
        under_way_minor=asked - to_pay,
        overdue_minor=overdue,
    )


@dataclass(frozen=True, slots=True)
class YearTotals:
    """A fiscal year in minor units; None for a sum that too few members make up.

    ``year``: EARLIER_BOOKS for the opening balances. ``late_members``: how many owe something that is overdue.
    ``relieved_minor``: what reliefs and reductions took off, and what is deferred now. ``invoiced_minor`` is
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
    """Return the totals of each year with at least ``fewest`` invoiced members, newest first; opening balances last."""
    found: dict[int, list[Any]] = defaultdict(list)
    for row in db.session.execute(_by_parts(on)):
        found[row.year].append(row)
    relieved = relieved_by_year(on)
    return [
        _totals_of(year, rows, relieved.get(year, {}), fewest)
        for year, rows in found.items()
        if sum(row.members for row in rows) >= fewest
    ]


def list_running_totals(actor: Actor, today: date) -> list[YearTotals]:
    """Return this year, the next, and any other of which something is open, as ``actor`` may read them.

    The oldest comes first. They are without reliefs, and each is there once enough members are invoiced.
    """
    # Whoever may not read the ledger gets last month's figures, and only sums over several members.
    on, fewest = as_read_by(actor, today)
    rows_by_year: dict[int, list[Any]] = defaultdict(list)
    for row in db.session.execute(_by_parts(on, running=True)):
        rows_by_year[row.year].append(row)
    running = []
    for year, rows in sorted(rows_by_year.items()):
        if _total(rows, "members") < fewest:
            continue
        totals = _totals_of(year, rows, relieved={}, fewest=fewest)
        # Where the open sum is withheld, showing an earlier year at all would tell that somebody has not paid.
        if year >= on.year or totals.open_minor:
            running.append(totals)
    return running


def as_read_by(actor: Actor, today: date) -> tuple[date, int]:
    """Return as of which day ``actor`` may read the totals, and how many members a sum must at least stem from."""
    if may_read_ledger(actor):
        return today, 1
    # Whoever could compare the totals from day to day would see who has paid in between.
    end_of_last_month = today.replace(day=1) - timedelta(days=1)
    return end_of_last_month, FEWEST


def _by_member(on: date, year: int | None, *, running: bool) -> Subquery:
    """Select for each year, or one, what each member was invoiced and what became of it. All sums come from here.

    The invoices of a member that merged count as its successor's, as its debt does in the ledger.
    ``running``: only the year of ``on``, the next one, and those of which something is open.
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
    if running:
        open_years = select(_YEAR).join_from(OpenItem, Invoice).where(open_on(on)).correlate(None)
        statement = statement.where(_YEAR.in_([on.year, on.year + 1]) | _YEAR.in_(open_years))
    invoice = statement.subquery("invoice_dues")
    keys = (invoice.c.year, invoice.c.member_id)
    sums = [func.sum(invoice.c[name]).label(name) for name in _SUMS]
    return select(*keys, *sums).group_by(*keys).subquery("member_dues")


@build_once
def _by_parts(on: date, year: int | None = None, *, running: bool = False) -> Select[*tuple[Any, ...]]:
    """Select, by year and by combination of ``Part`` flags, how many members have it and their sums.

    The flags say which parts of its dues a member has: some paid, some overdue, and so on. ``sums_to_disclose`` needs
    the number of members of each combination to tell which sum would give one of them away.
    """
    member = _by_member(on, year, running=running)
    forgone = member.c.written_off + member.c.discounted
    received = member.c.invoiced - forgone - member.c.open
    amounts = {
        Part.RECEIVED: received,
        Part.FORGONE: forgone,
        Part.COMING: member.c.open - member.c.overdue,
        Part.OVERDUE: member.c.overdue,
    }
    flags: ColumnElement[int] = literal(0)
    for part, minor in amounts.items():
        flags = flags + case((minor > 0, int(part)), else_=0)
    flagged = select(member, received.label("received"), flags.label("parts")).subquery()
    sums = [func.sum(flagged.c[name]).label(name) for name in (*_SUMS, "received")]
    return (
        select(flagged.c.year, flagged.c.parts, func.count().label("members"), *sums)
        .group_by(flagged.c.year, flagged.c.parts)
        .order_by(flagged.c.year.desc())
    )


def _total(rows: Sequence[Any], name: str) -> int:
    return sum(int(getattr(row, name)) for row in rows)


def relieved_by_year(on: date) -> dict[int, dict[int, int]]:
    """Return year -> member -> what reliefs, credit notes for a part and write-offs took off, and what is deferred."""
    deferred = OpenItem.open_minor - OpenItem.asked_minor
    statements = [
        select(Assessment.year, Assessment.member_id, Assessment.relieved_minor).where(Assessment.relieved_minor > 0),
        select(_YEAR, Invoice.member_id, credited_on(on)).where(live_on(on), credited_on(on) > 0),
        select(_YEAR, Invoice.member_id, written_off_on(on)).where(written_off_on(on) > 0),
        select(_YEAR, OpenItem.member_id, deferred).join_from(OpenItem, Invoice).where(open_on(on), deferred > 0),
    ]
    found: dict[int, dict[int, int]] = defaultdict(lambda: defaultdict(int))
    for statement in statements:
        for year, member_id, minor in db.session.execute(statement):
            found[year][member_id] += int(minor)
    # A replacement stores without tax the credit notes that it has carried over.
    carried = select(_YEAR, Invoice.member_id, Invoice.tax_rate, Replacement.credited_minor)
    carried = carried.join_from(Invoice, Replacement, Replacement.invoice_id == Invoice.id)
    for year, member_id, rate, minor in db.session.execute(carried.where(live_on(on), Replacement.credited_minor > 0)):
        found[year][member_id] += minor + tax_on(minor, rate)
    return found


def _totals_of(year: int, rows: Sequence[Any], relieved: dict[int, int], fewest: int) -> YearTotals:
    """Add up the rows of ``_by_parts``, leaving out each sum that would reveal what a single member owes."""
    disclosable = sums_to_disclose({row.parts: row.members for row in rows}, fewest)
    sums = {name: _total(rows, name) for name in disclosable}
    relieved_minor = None
    if not relieved or len(relieved) >= fewest:
        relieved_minor = sum(relieved.values())
    return YearTotals(
        year=year,
        members=_total(rows, "members"),
        invoiced_minor=_total(rows, "invoiced"),
        received_minor=sums.get("received"),
        open_minor=sums.get("open"),
        overdue_minor=sums.get("overdue"),
        late_members=sum(row.members for row in rows if row.parts & Part.OVERDUE),
        relieved_minor=relieved_minor,
    )
