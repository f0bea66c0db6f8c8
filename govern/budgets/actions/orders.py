"""Orders: money of a line that is promised to a supplier."""

from sqlalchemy import select

from govern.budgets.models import Budget, Order
from govern.budgets.queries.plans import BudgetLine, explain_hold
from govern.budgets.queries.spending import Place, get_place, list_usage
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here


def place_order(actor: Actor, place: Place, *, what: str, supplier: str, minor: int) -> Order:
    """Promise money of a line. Refuse in a year that is over, on a line on hold, and for more than is left."""
    if not what.strip() or not supplier.strip() or minor <= 0:
        raise InputError(_("Enter a description, a supplier and an amount for the order."))
    if place.year < today_here().year:
        raise RuleBrokenError(
            _(
                "You cannot place an order for %(year)s because that year has ended. "
                "Choose a line in this year's budget.",
                year=str(place.year),
            )
        )
    # The lock lets one order in at a time, so that two cannot both take the last money of a line.
    db.session.scalars(select(Budget).where(Budget.year == place.year).with_for_update()).all()
    line = get_place(place.id).line
    if not line.is_free and not line.agreed:
        raise RuleBrokenError(*explain_hold(line))
    _check_left(place.year, line, minor)
    values = {"year": place.year, "line": line.code, "what": what.strip(), "supplier": supplier.strip(), "minor": minor}
    order = Order(**values, ordered_on=today_here(), ordered_by=actor.signature)
    db.session.add(order)
    db.session.flush()
    record(actor, "order.recorded", "budget_order", order.id, after=values)
    return order


def _check_left(year: int, line: BudgetLine, minor: int) -> None:
    """Refuse an order for more than is left of its line."""
    usage = list_usage(year, [line])[line.code]
    if minor <= usage.left:
        return
    currency = get_cluster().currency
    raise RuleBrokenError(
        _(
            "This order exceeds the %(left)s left on budget line %(code)s by %(over)s (%(planned)s planned, "
            "%(ordered)s committed, %(spent)s spent).",
            code=line.code,
            over=Money(minor - usage.left, currency),
            left=Money(usage.left, currency),
            planned=Money(usage.planned, currency),
            ordered=Money(usage.ordered, currency),
            spent=Money(usage.spent, currency),
        )
    )


def end_order(actor: Actor, order: Order) -> Order:
    """Close an order that is billed in full or no longer needed. What was not billed is free again."""
    if order.ended_on is not None:
        raise RuleBrokenError(_("This order is already closed."))
    order.ended_on = today_here()
    db.session.flush()
    record(actor, "order.ended", "budget_order", order.id, after={"on": order.ended_on})
    return order
