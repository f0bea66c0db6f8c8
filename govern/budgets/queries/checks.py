"""What ``govern check`` verifies of orders, of what costs were for, and of statements."""

from collections.abc import Iterable

from sqlalchemy import select

from govern.budgets.models import Booking, Order, Statement, StatementBooking
from govern.extensions import db
from govern.finance.ledger.queries.balances import COSTS
from govern.kernel.canonical import digest
from govern.kernel.findings import Finding
from govern.services.audit.queries import compare_with_entries, read_afterwards

TOLD = ("year", "line", "order_id", "supplier", "invoice", "held")
ORDERED = ("year", "line", "what", "supplier", "minor")


def _values(row: object, names: Iterable[str]) -> dict[str, object]:
    return {name: getattr(row, name) for name in names}


def check_spending() -> Finding:
    """Orders, budget lines of costs and statements are as they were logged; a reversed cost left its line."""
    costs = {row.id: row for row in db.session.execute(select(COSTS))}
    bookings = {one.leg_id: one for one in db.session.scalars(select(Booking).order_by(Booking.leg_id))}
    assigned = {key: _values(one, TOLD) for key, one in bookings.items()}
    faults = compare_with_entries("The budget line of cost", assigned, "cost.assigned")
    faults += [f"Cost {key} has a budget line and is not in the books." for key in bookings if key not in costs]
    undone = {row.reverses_id for row in costs.values()}
    answered = {costs[key].reverses_id for key in bookings if key in costs}
    for key in bookings.keys() & costs.keys():
        if costs[key].entry_id in undone - answered:
            faults.append(f"Cost {key} was reversed and still counts on its budget line.")
    orders = {order.id: _values(order, ORDERED) for order in db.session.scalars(select(Order))}
    faults += compare_with_entries("Order", orders, "order.recorded")
    shares: dict[int, list[dict[str, int]]] = {}
    for one in db.session.scalars(select(StatementBooking).order_by(StatementBooking.leg_id)):
        shares.setdefault(one.statement_id, []).append({"leg_id": one.leg_id, "minor": one.minor})
    said = {int(key): after for key, after in read_afterwards(("statement.sent",))}
    for statement in db.session.scalars(select(Statement).order_by(Statement.id)):
        logged = said.get(statement.id, {"content": "", "shares": []})
        kept = sorted(logged["shares"], key=lambda share: int(share["leg_id"]))
        if (digest(statement.content), shares.get(statement.id, [])) != (logged["content"], kept):
            faults.append(f"Statement of use {statement.id} is not what was sent.")
    return Finding("budgets: orders, costs and statements as in the audit log", len(bookings) + len(orders), faults)
