"""To-do items about budgets: a payment from a line on hold, lines over budget, and a grant that may count twice."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, and_, bindparam, func, select, union_all

from govern.budgets.models import Booking, Notice, Order
from govern.budgets.queries.income import list_doubted_payers, list_unchecked_years, select_unchecked_years
from govern.budgets.queries.notices import notice_reader_of
from govern.budgets.queries.plans import select_adopted
from govern.budgets.queries.spending import billed_to_line
from govern.budgets.rules.access import may_manage_budgets
from govern.database.statements import build_once, fetch_rows
from govern.finance.ledger.queries.costs import COSTS
from govern.finance.ledger.rules.booking_texts import read_text
from govern.kernel.actor import Actor, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems

PAID_WHILE_ON_HOLD = PendingKind(
    name="held_cost",
    menu_entry="budgets",
    icon="triangle-alert",
    action=_("See the payment"),
    headline_for_many=lambda num: ngettext(
        "%(num)s payment was made from a budget line on hold",
        "%(num)s payments were made from budget lines on hold",
        num,
    ),
)
OVER_BUDGET = PendingKind(name="overspent", menu_entry="budgets", icon="triangle-alert", action=_("See the budget"))
GRANT_TWICE = PendingKind(name="grant_twice", menu_entry="budgets", icon="triangle-alert", action=_("See the budget"))


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    yield from _payments_on_hold(actor)
    if actor.has(Role.TREASURER):
        yield from _years_over_budget(today)


def _payments_on_hold(actor: Actor) -> Iterator[PendingItem]:
    """List the payments from a line on hold, until the treasurer or the department has noted them."""
    reader = notice_reader_of(actor)
    if reader is None:
        return
    for notice in fetch_rows(_select_unread_notices(), reader=reader):
        yield PendingItem(
            PAID_WHILE_ON_HOLD,
            headline=_("Payment made while a budget line was on hold: %(title)s", title=notice.line),
            link=link_to("budgets.held", cost_id=notice.leg_id),
            detail=read_text(notice.text, notice.text_wording),
        )


@build_once
def _select_unread_notices() -> Select[*tuple[Any, ...]]:
    return (
        select(Notice.leg_id, Booking.line, COSTS.c.text, COSTS.c.text_wording)
        .join_from(Notice, Booking, Booking.leg_id == Notice.leg_id)
        .join(COSTS, COSTS.c.id == Notice.leg_id)
        .where(Notice.department_id == bindparam("reader"), Notice.noted_by == "")
        .order_by(Notice.leg_id)
    )


def _years_over_budget(today: date) -> Iterator[PendingItem]:
    codes_by_year: dict[int, list[str]] = defaultdict(list)
    for line in fetch_rows(_select_lines_over_budget(today)):
        codes_by_year[line.year].append(line.code)
    for year, codes in codes_by_year.items():
        yield PendingItem(
            OVER_BUDGET,
            headline=_("Over budget: %(title)s", title=", ".join(codes)),
            link=link_to("budgets.show", year=year),
            detail=str(year),
        )


@build_once
def _select_lines_over_budget(today: date) -> Select[*tuple[Any, ...]]:
    """Select the lines on which more is spent and ordered than was last adopted for them."""
    adopted = select_adopted(today).subquery()
    spent = select(Booking.year, Booking.line, COSTS.c.minor).join(COSTS, COSTS.c.id == Booking.leg_id)
    # The billed part of an order is among the costs already.
    not_billed = Order.minor - billed_to_line()
    ordered = select(Order.year, Order.line, not_billed).where(Order.ended_on.is_(None), not_billed > 0)
    used = union_all(spent, ordered).subquery()
    return (
        select(adopted.c.year, adopted.c.code)
        .join(used, and_(used.c.year == adopted.c.year, used.c.line == adopted.c.code))
        .group_by(adopted.c.year, adopted.c.code, adopted.c.minor)
        .having(func.sum(used.c.minor) > adopted.c.minor)
        .order_by(adopted.c.year, adopted.c.code)
    )


def _years_in_doubt(_actor: Actor, today: date) -> Iterator[PendingItem]:
    for year in list_unchecked_years():
        if year >= today.year and (names := list_doubted_payers(year)):
            yield PendingItem(
                GRANT_TWICE,
                headline=_("A grant may have been counted twice in the %(year)s budget", year=str(year)),
                link=link_to("budgets.show", year=year),
                detail=", ".join(names),
            )


INCOME_TO_CHECK = RareItems(may_manage_budgets, select_unchecked_years().exists(), _years_in_doubt)
