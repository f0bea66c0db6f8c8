"""What was ordered and spent of the lines of a year, and who is told of payments on lines that were held."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from sqlalchemy import Row, ScalarSelect, Select, func, select, union_all

from govern.budgets.models import Booking, Notice, Order
from govern.budgets.queries.plans import BudgetLine, list_lines, read_years, select_adopted
from govern.budgets.rules.spending import Bill, Usage
from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.queries.balances import COSTS
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import NotFoundError
from govern.pending import select_item
from govern.services.cluster.queries import today_here

LINE, ORDER = "line", "order"


class Ordered(NamedTuple):
    """An order with what was billed of it; ``open_minor``: what is still promised."""

    order: Order
    billed: int

    @property
    def open_minor(self) -> int:
        """Nothing once it is ended; a bill uses up its own order and no more."""
        return 0 if self.order.ended_on else max(0, self.order.minor - self.billed)


class Place(NamedTuple):
    """A line of the budget of a year."""

    year: int
    line: BudgetLine

    @property
    def id(self) -> str:
        return f"{self.year}-{self.line.code}"


def get_place(line_id: str) -> Place:
    """The line that an address names, such as ``2026-L2``, or NotFoundError."""
    year, _dash, code = line_id.partition("-")
    if year.isascii() and year.isdecimal() and len(year) == len("2026"):
        for line in list_lines(int(year), today_here()):
            if line.code == code:
                return Place(int(year), line)
    raise NotFoundError


def _billed() -> ScalarSelect[Any]:
    billed = select(func.coalesce(func.sum(COSTS.c.minor), 0)).join(Booking, Booking.leg_id == COSTS.c.id)
    return billed.where(Booking.order_id == Order.id).scalar_subquery()


def list_orders(year: int, code: str = "") -> list[Ordered]:
    """The orders on the lines of a year, or on one of them, in the order in which they were recorded."""
    statement = select(Order, _billed()).where(Order.year == year).order_by(Order.id)
    if code:
        statement = statement.where(Order.line == code)
    return [Ordered(order, int(minor)) for order, minor in db.session.execute(statement)]


def list_usage(year: int, lines: Sequence[BudgetLine]) -> Mapping[str, Usage]:
    """Planned, ordered and spent of each line by its code."""
    ordered: Counter[str] = Counter()
    for one in list_orders(year):
        ordered[one.order.line] += one.open_minor
    spent = (
        select(Booking.line, func.sum(COSTS.c.minor))
        .join(COSTS, COSTS.c.id == Booking.leg_id)
        .where(Booking.year == year)
        .group_by(Booking.line)
    )
    paid = {code: int(minor) for code, minor in db.session.execute(spent)}
    return {line.code: Usage(line.planned, ordered[line.code], paid.get(line.code, 0)) for line in lines}


def select_costs() -> Select[*tuple[Any, ...]]:
    """Costs on budget lines with what the books say of them, by day."""
    costs = select(Booking, *COSTS.c).join(COSTS, COSTS.c.id == Booking.leg_id)
    return costs.order_by(COSTS.c.booked_on, COSTS.c.id)


def find_twice() -> set[int]:
    """Keys of the costs whose bill stands in another entry too. A refund is no bill, nor is what was reversed."""
    answers = COSTS.alias("answers")
    undone = select(answers.c.reverses_id).where(answers.c.reverses_id.is_not(None))
    statement = (
        select(COSTS.c.id, COSTS.c.entry_id, Booking.supplier, Booking.invoice, COSTS.c.minor)
        .join(Booking, Booking.leg_id == COSTS.c.id)
        .where(Booking.invoice != "", COSTS.c.minor > 0, COSTS.c.reverses_id.is_(None), COSTS.c.entry_id.not_in(undone))
    )
    alike: dict[str, list[tuple[int, int, Bill]]] = {}
    for key, entry, supplier, number, minor in db.session.execute(statement):
        bill = Bill(supplier, number, minor)
        alike.setdefault(bill.digits, []).append((key, entry, bill))
    return {
        key
        for bills in alike.values()
        for key, entry, bill in bills
        if any(entry != another and bill.is_like(other) for _key, another, other in bills)
    }


def list_costs(place: Place) -> Sequence[Row[*tuple[Any, ...]]]:
    statement = select_costs().where(Booking.year == place.year, Booking.line == place.line.code)
    return db.session.execute(statement).all()


def list_costs_in(entry_id: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """The costs of an entry that have a line."""
    return db.session.execute(select_costs().where(COSTS.c.entry_id == entry_id)).all()


def get_order(order_id: int) -> Order:
    """The order, or NotFoundError."""
    return fetch(Order, order_id)


def offer_lines() -> list[tuple[str, str]]:
    """What a cost can be for: lines of three years and of open orders, each with its own."""
    today = today_here()
    years = set(range(today.year - 1, today.year + 2))
    orders: dict[tuple[int, str], list[Order]] = {}
    for order in db.session.scalars(select(Order).where(Order.ended_on.is_(None)).order_by(Order.id)):
        years.add(order.year)
        orders.setdefault((order.year, order.line), []).append(order)
    found = []
    for year, lines in read_years(sorted(years, reverse=True), today).items():
        for line in lines:
            name = f"{year} {line.code}"
            found.append((f"{LINE}:{year}-{line.code}", f"{name} {line.title}"))
            behind = orders.get((year, line.code), ())
            found += [(f"{ORDER}:{one.id}", f"{name} - {one.supplier}: {one.what}") for one in behind]
    return found


def get_cost(leg_id: int) -> Row[*tuple[Any, ...]]:
    """A cost with its Booking, which may be None; or NotFoundError."""
    statement = select(Booking, *COSTS.c).select_from(COSTS).outerjoin(Booking, Booking.leg_id == COSTS.c.id)
    found = db.session.execute(statement.where(COSTS.c.id == leg_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def list_links(entry_id: int) -> list[tuple[str, str]]:
    """(line, path) of what an entry's costs were for, for the page of the entry; "" for those without a line."""
    statement = select(Booking, COSTS.c.id).select_from(COSTS).outerjoin(Booking, Booking.leg_id == COSTS.c.id)
    found = db.session.execute(statement.where(COSTS.c.entry_id == entry_id).order_by(COSTS.c.id)).all()
    return [(f"{one.year} {one.line}" if one else "", f"/budgets/costs/{key}") for one, key in found]


# --- Payments on lines that were not free, and who is told of them.

TREASURER = 0
"""In the place of a department."""


class Held(NamedTuple):
    """A payment on a held line; ``told``: the departments that are told of it."""

    cost: Row[*tuple[Any, ...]]
    told: Collection[int]


def get_held(leg_id: int) -> Held:
    """The payment, or NotFoundError."""
    told = db.session.scalars(select(Notice.department_id).where(Notice.leg_id == leg_id)).all()
    if not told:
        raise NotFoundError
    return Held(get_cost(leg_id), told)


def _reads_as(actor: Actor) -> Any:
    """Whose notices wait for this role: a department's, the treasurer's, nobody's."""
    if actor.has(Role.LIAISON):
        return actor.department_id
    return TREASURER if actor.has(Role.TREASURER) else None


def find_notice(actor: Actor, leg_id: int) -> Notice | None:
    """What this role is asked to note, or None where nothing waits for it."""
    receiver = _reads_as(actor)
    notice = db.session.get(Notice, (leg_id, receiver)) if receiver is not None else None
    return notice if notice and not notice.noted_by else None


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Payments on held lines ("held_cost") that the treasurer or the department has not noted yet."""
    receiver = _reads_as(actor)
    if receiver is None:
        return None
    return (
        select_item("held_cost", Notice.leg_id, Booking.line, COSTS.c.text)
        .join(Booking, Booking.leg_id == Notice.leg_id)
        .join(COSTS, COSTS.c.id == Notice.leg_id)
        .where(Notice.department_id == receiver, Notice.noted_by == "")
    )


def pending_overspent(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """For the treasurer: the lines of a year ("overspent") that are used beyond what was last adopted for them."""
    if not actor.has(Role.TREASURER):
        return None
    adopted = select_adopted(today_here()).subquery()
    spent = select(Booking.year, Booking.line, COSTS.c.minor).join(COSTS, COSTS.c.id == Booking.leg_id)
    ordered = select(Order.year, Order.line, Order.minor - _billed()).where(
        Order.ended_on.is_(None), Order.minor > _billed()
    )
    used = union_all(spent, ordered).subquery()
    over = (
        select(adopted.c.year, adopted.c.code)
        .join(used, (used.c.year == adopted.c.year) & (used.c.line == adopted.c.code))
        .group_by(adopted.c.year, adopted.c.code, adopted.c.minor)
        .having(func.sum(used.c.minor) > adopted.c.minor)
        .subquery()
    )
    return select_item("overspent", over.c.year, func.aggregate_strings(over.c.code, ", "), over.c.year).group_by(
        over.c.year
    )
