"""What was ordered and spent of the lines of a year."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import chain
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, ScalarSelect, Select, and_, func, select

from govern.budgets.models import Booking, Budget, Order
from govern.budgets.queries.objections import reservations_on, stands_on
from govern.budgets.queries.plans import BudgetLine, list_lines, read_years
from govern.budgets.rules.spending import Bill, Usage
from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.models import Deposit, Leg
from govern.finance.ledger.queries.chart import list_accounts
from govern.finance.ledger.queries.costs import COSTS, select_legs_of
from govern.finance.ledger.rules.chart import OTHER_EXPENSES, PROJECTS, AccountKind
from govern.finance.ledger.rules.entries import Use
from govern.finance.ledger.signals import NamedUse
from govern.kernel.errors import InputError, NotFoundError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.overview.rules.costs import SpentOnLine
from govern.reviews.queries.wording import flag_reservation
from govern.services.attachments.queries import LARGEST_KEY
from govern.services.cluster.queries import today_here

LINE = "line"
ORDER = "order"


class Ordered(NamedTuple):
    """An order with what was billed of it."""

    order: Order
    billed: int

    @property
    def open_minor(self) -> int:
        """Return what is still promised. A bill above its order frees nothing of other orders."""
        if self.order.ended_on:
            return 0
        return max(0, self.order.minor - self.billed)


class Place(NamedTuple):
    """A line of the budget of a year."""

    year: int
    line: BudgetLine

    @property
    def id(self) -> str:
        return f"{self.year}-{self.line.code}"


def get_place(line_id: str) -> Place:
    """Return the line that an address names, such as ``2026-L2``, or raise NotFoundError."""
    year, _dash, code = line_id.partition("-")
    if year.isascii() and year.isdecimal() and len(year) == len("2026"):
        for line in list_lines(int(year), today_here()):
            if line.code == code:
                return Place(int(year), line)
    raise NotFoundError


def list_titles(years: Collection[int]) -> dict[str, str]:
    """Return the titles of the adopted lines of these years, by their addresses."""
    titles: dict[str, str] = {}
    for year, lines in read_years(years, today_here(), reviewed=False).items():
        titles |= {Place(year, line).id: line.title for line in lines}
    return titles


def billed_to_line() -> ScalarSelect[Any]:
    """Return a subquery of what was billed of an order."""
    billed = select(func.coalesce(func.sum(COSTS.c.minor), 0)).join(Booking, Booking.leg_id == COSTS.c.id)
    return billed.where(Booking.order_id == Order.id).scalar_subquery()


def list_orders(year: int, code: str = "") -> list[Ordered]:
    """Return the orders on the lines of a year, or on one of them, in the order in which they were recorded."""
    statement = select(Order, billed_to_line()).where(Order.year == year).order_by(Order.id)
    if code:
        statement = statement.where(Order.line == code)
    return [Ordered(order, int(minor)) for order, minor in db.session.execute(statement)]


def list_usage(year: int, lines: Sequence[BudgetLine]) -> Mapping[str, Usage]:
    """Return what is planned, ordered and spent of each line, by its code."""
    ordered: Counter[str] = Counter()
    for promised in list_orders(year):
        ordered[promised.order.line] += promised.open_minor
    paid = sum_spent([year])
    return {line.code: Usage(line.planned, ordered[line.code], paid.get((year, line.code), 0)) for line in lines}


def list_spent(years: Collection[int], day: date) -> list[SpentOnLine]:
    """Return the lines of these years on which anything was booked."""
    paid = sum_spent(years)
    if not paid:
        return []
    spent = []
    for year, lines in read_years(years, day, reviewed=False).items():
        for line in lines:
            if (year, line.code) in paid:
                spent.append(SpentOnLine(year, line.code, line.cost, paid[year, line.code]))
    return spent


def sum_spent(years: Collection[int]) -> dict[tuple[int, str], int]:
    """Return the minor units that were booked, by year and code of the line."""
    statement = (
        select(Booking.year, Booking.line, func.sum(COSTS.c.minor))
        .join(COSTS, COSTS.c.id == Booking.leg_id)
        .where(Booking.year.in_(years))
        .group_by(Booking.year, Booking.line)
    )
    return {(year, code): int(minor) for year, code, minor in db.session.execute(statement)}


def sum_costs_until(last: date) -> tuple[Counter[str], Counter[str]]:
    """Return, by line of the budget of a day's year, the costs booked in that year up to the day, and those before."""
    statement = (
        select(Booking.line, COSTS.c.booked_on, func.sum(COSTS.c.minor))
        .join(COSTS, COSTS.c.id == Booking.leg_id)
        .where(Booking.year == last.year, COSTS.c.booked_on <= last)
        .group_by(Booking.line, COSTS.c.booked_on)
    )
    within: Counter[str] = Counter()
    before: Counter[str] = Counter()
    for code, booked_on, minor in db.session.execute(statement):
        sums = within if booked_on.year == last.year else before
        sums[code] += int(minor)
    return within, before


def select_costs() -> Select[*tuple[Any, ...]]:
    """Select the costs that have a budget line, with what the books say of them, by day."""
    costs = select(Booking, *COSTS.c).join(COSTS, COSTS.c.id == Booking.leg_id)
    return costs.order_by(COSTS.c.booked_on, COSTS.c.id)


def _stands() -> ColumnElement[bool]:
    """Return the condition that a cost was not reversed, and is no reversal."""
    reversals = COSTS.alias("answers")
    reversed_entries = select(reversals.c.reverses_id).where(reversals.c.reverses_id.is_not(None))
    return and_(COSTS.c.reverses_id.is_(None), COSTS.c.entry_id.not_in(reversed_entries))


def list_costs_without_line(year: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the costs booked in a year that count for no line of any budget, the latest first."""
    statement = (
        select(*COSTS.c)
        .where(COSTS.c.booked_on.between(date(year, 1, 1), date(year, 12, 31)), _stands())
        .where(COSTS.c.id.not_in(select(Booking.leg_id)))
        .order_by(COSTS.c.booked_on.desc(), COSTS.c.id.desc())
    )
    return db.session.execute(statement).all()


def find_twice() -> set[int]:
    """Return the ids of the costs whose bill seems to be booked in another entry too."""
    # A deposit is a part of its bill's entry.
    bill_id = func.coalesce(Deposit.bill_id, COSTS.c.entry_id)
    # A refund is no bill. And reversing an entry and booking it again is how a mistake is corrected.
    statement = (
        select(COSTS.c.id, bill_id, Booking.supplier, Booking.invoice, COSTS.c.minor)
        .join_from(COSTS, Booking, Booking.leg_id == COSTS.c.id)
        .outerjoin(Deposit, Deposit.entry_id == COSTS.c.entry_id)
        .where(Booking.invoice != "", COSTS.c.minor > 0, _stands())
    )
    by_number: dict[str, list[tuple[int, int, Bill]]] = {}
    for cost_id, entry_id, supplier, number, minor in db.session.execute(statement):
        bill = Bill(supplier, number, minor)
        by_number.setdefault(bill.digits, []).append((cost_id, entry_id, bill))
    twice = set()
    for bills in by_number.values():
        for cost_id, entry_id, bill in bills:
            # One entry may divide a bill among several lines.
            if any(other_entry != entry_id and bill.is_like(other) for _id, other_entry, other in bills):
                twice.add(cost_id)
    return twice


def list_costs(place: Place) -> Sequence[Row[*tuple[Any, ...]]]:
    statement = select_costs().where(Booking.year == place.year, Booking.line == place.line.code)
    return db.session.execute(statement).all()


def list_costs_in(entry_id: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the costs of an entry that have a budget line."""
    return db.session.execute(select_costs().where(COSTS.c.entry_id == entry_id)).all()


def get_order(order_id: int) -> Order:
    return fetch(Order, order_id)


def offer_lines(only_years: Collection[int] | None = None) -> list[tuple[str, str]]:
    """Return (value, label) of the lines of these years, or else of three, each followed by its open orders."""
    today = today_here()
    is_open_order = (Order.year == Budget.year) & Order.ended_on.is_(None)
    budgets = db.session.execute(
        select(Budget.year, Order).outerjoin(Order, is_open_order).distinct().order_by(Order.id)
    )
    wanted = only_years or (today.year - 1, today.year, today.year + 1)
    years = set()
    orders: dict[tuple[int, str], list[Order]] = {}
    for year, order in budgets:
        # The bill for an open order may come years later.
        if year in wanted or order is not None:
            years.add(year)
        if order is not None:
            orders.setdefault((year, order.line), []).append(order)
    if not years:
        return []
    choices = []
    # The bank's list, which names its years, has no room for what departments have said.
    is_flagged = only_years is None
    # Two years often have the same lines, and whoever looks for one takes the first.
    in_order = sorted(years, key=lambda year: (year > today.year, -year))
    by_year = read_years(in_order, today, reviewed=is_flagged)
    reservations = reservations_on(chain.from_iterable(by_year.values())) if is_flagged else []
    for year, lines in by_year.items():
        for line in lines:
            name = f"{year} {line.code}"
            flags = {flag_reservation(each) for each in reservations if stands_on(each, line)}
            label = " · ".join([f"{name} {line.title}", *sorted(flags)])
            choices.append((f"{LINE}:{year}-{line.code}", label))
            for order in orders.get((year, line.code), ()):
                choices.append((f"{ORDER}:{order.id}", f"{name} - {order.supplier}: {order.what}"))
    return choices


def get_cost(leg_id: int) -> Row[*tuple[Any, ...]]:
    """Return a cost with its ``Booking``, which is None while it has no line. Raise NotFoundError for other legs."""
    statement = select(Booking, *COSTS.c).select_from(COSTS).outerjoin(Booking, Booking.leg_id == COSTS.c.id)
    found = db.session.execute(statement.where(COSTS.c.id == leg_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def list_links(entry_id: int) -> list[tuple[str, str]]:
    """Return (name of the line, path) for each cost of an entry. The name is "" for a cost without a line."""
    statement = (
        select(Booking, COSTS.c.id)
        .select_from(COSTS)
        .outerjoin(Booking, Booking.leg_id == COSTS.c.id)
        .where(COSTS.c.entry_id == entry_id)
        .order_by(COSTS.c.id)
    )
    links = []
    for booking, cost_id in db.session.execute(statement):
        name = f"{booking.year} {booking.line}" if booking else ""
        links.append((name, f"/budgets/costs/{cost_id}"))
    return links


def list_uses(entry_id: int) -> list[Use | None]:
    """Return what each leg of an entry is for, under the keys of ``offer_lines``."""
    legs = select_legs_of(entry_id).subquery()
    statement = select(legs.c.id, Booking).outerjoin(Booking, Booking.leg_id == legs.c.id).order_by(legs.c.id)
    return [use_of(booking) if booking else None for _leg_id, booking in db.session.execute(statement)]


def select_bills() -> Select[*tuple[Any, ...]]:
    """Select (entry_id, supplier, invoice) of the entries that have a cost with a line."""
    named = func.max(Booking.supplier).label("supplier"), func.max(Booking.invoice).label("invoice")
    return select(Leg.entry_id, *named).join_from(Booking, Leg, Leg.id == Booking.leg_id).group_by(Leg.entry_id)


def find_use(key: str) -> tuple[Place, Order | None]:
    """Return the line, and the order if any, that a choice such as "line:2027-L2" or "order:7" stands for."""
    kind, _colon, name = key.partition(":")
    order = None
    if kind == ORDER and name.isdecimal() and int(name) <= LARGEST_KEY:
        order = db.session.get(Order, int(name))
    line_id = f"{order.year}-{order.line}" if order else name
    try:
        return get_place(line_id), order
    except NotFoundError:
        raise InputError(_("This budget line no longer exists. Choose another one.")) from None


def find_usual_account(key: str) -> str:
    """Return the account of the last cost on a line, in any year that gives its code the same title.

    A line's first cost goes to the account of the same name, or else to projects if a department shares the line.
    """
    place, _order = find_use(key)
    line = place.line
    titles = list_titles([place.year - 1, place.year + 1])
    years = [year for year in (place.year - 1, place.year + 1) if titles.get(f"{year}-{line.code}") == line.title]
    accounts = [account for account in list_accounts(usable=True) if account.kind == AccountKind.EXPENSE]
    last_cost = (
        select(COSTS.c.account_code)
        .join(Booking, Booking.leg_id == COSTS.c.id)
        .where(Booking.line == line.code, Booking.year.in_([place.year, *years]), _stands())
        .where(COSTS.c.account_code.in_([account.code for account in accounts]))
        .order_by(COSTS.c.id.desc())
    )
    if code := db.session.scalar(last_cost.limit(1)):
        return str(code)
    for account in accounts:
        if fold(account.name) in {fold(line.title), fold(line.cost)}:
            return account.code
    return PROJECTS if line.payers else OTHER_EXPENSES


def use_of(booking: Booking) -> Use:
    key = f"{LINE}:{booking.year}-{booking.line}"
    if booking.order_id is not None:
        key = f"{ORDER}:{booking.order_id}"
    return Use(key, booking.supplier, booking.invoice)


def repeat_lines(costs: Mapping[int, tuple[int, int | None]]) -> dict[int, NamedUse | None]:
    """Return for each (earlier leg, year) the same line in the budget of that year, or None if it has none.

    Without a year, return the line or order of that leg itself.
    """
    earlier = select(Booking).where(Booking.leg_id.in_([leg_id for leg_id, _year in costs.values()]))
    bookings = {booking.leg_id: booking for booking in db.session.scalars(earlier)}
    if not bookings:
        return {}
    years = {year for _leg_id, year in costs.values() if year} | {booking.year for booking in bookings.values()}
    titles: dict[tuple[int, str], str] = {}
    for budget_year, lines in read_years(years, today_here(), reviewed=False).items():
        titles |= {(budget_year, line.code): line.title for line in lines}
    repeated: dict[int, NamedUse | None] = {}
    for key, (leg_id, year) in costs.items():
        booking = bookings.get(leg_id)
        if booking is None:
            continue
        repeated[key] = None
        if year is None:
            if title := titles.get((booking.year, booking.line)):
                use = replace(use_of(booking), invoice="")
                repeated[key] = NamedUse(use, f"{booking.year} {booking.line} {title}")
            continue
        # Another year may use the code for something else, and the next bill may be for another order.
        title = titles.get((year, booking.line))
        if title and title == titles.get((booking.year, booking.line)) and booking.order_id is None:
            use = Use(f"{LINE}:{year}-{booking.line}", booking.supplier)
            repeated[key] = NamedUse(use, f"{year} {booking.line} {title}")
    return repeated
