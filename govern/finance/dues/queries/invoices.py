"""Invoices with what is paid and open of each, payments, and whom an overdue invoice concerns."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Date,
    Select,
    and_,
    case,
    cast,
    exists,
    extract,
    false,
    func,
    literal,
    or_,
    select,
    tuple_,
    union_all,
)

from govern.database import fetch
from govern.extensions import db
from govern.finance.dues.models import Payment, Tariff
from govern.finance.dues.queries.standing import granted_on, list_standing, paid_by
from govern.finance.dues.rules import may_read_ledger, may_read_own_dues
from govern.finance.dues.rules.standing import InvoiceState, Policy, state_of
from govern.finance.invoices.models import Instalment, Invoice, InvoiceSending
from govern.finance.invoices.queries import agreed_on, live_on
from govern.finance.invoices.rules import CREDIT_NOTE, OPENING
from govern.kernel.actor import Actor
from govern.people.members.queries.membership import list_heirs
from govern.people.members.queries.register import member_card
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class InvoiceFilter:
    """What the list of invoices is cut down to. ``view``: open, overdue, paid, cancelled, or "" for all of them."""

    view: str = ""
    year: int | None = None
    text: str = ""
    category: str = ""
    member_id: int | None = None


@dataclass(frozen=True, slots=True)
class InvoiceRow:
    """An invoice as lists show it on a day; ``due_on`` is the oldest unpaid due day, or the last one."""

    id: int
    number: str
    kind: str
    text: str
    fiscal_year: int
    issued_on: date
    currency: str
    amount_minor: int
    member_id: int
    member_code: str
    member_name: str
    category_name: str
    due_on: date
    paid_minor: int
    open_minor: int
    overdue_minor: int
    live: bool
    suspend_after_days: int
    spared: bool
    on: date

    @property
    def state(self) -> InvoiceState:
        """Derived from the facts of the day."""
        if not self.live:
            return InvoiceState.CREDIT_NOTE if self.kind == CREDIT_NOTE else InvoiceState.CANCELLED
        return state_of(self.amount_minor, self.paid_minor, self.overdue_minor)

    @property
    def days_late(self) -> int:
        """Days since the oldest unpaid due day; 0 when nothing is late."""
        return (self.on - self.due_on).days if self.overdue_minor else 0

    @property
    def suspends(self) -> bool:
        """Late enough for the member's vote to be suspended, and no relief that keeps it."""
        return self.days_late > self.suspend_after_days and not self.spared

    @property
    def cursor(self) -> str:
        """Where the next page of a list starts."""
        return f"{self.settled}_{self.due_on.isoformat()}_{self.id}"

    @property
    def settled(self) -> int:
        """0 while something is open, 1 afterwards: what is open comes first in lists."""
        return 0 if self.open_minor else 1


def instalments_on(day: date, *where: ColumnElement[bool]) -> Any:
    """Subquery: every live instalment on ``day`` with the part of it that the member's payments settle.

    Payments go to the oldest due day first: what an instalment gets is what is left after all before it. ``where``:
    conditions on the members, whose instalments are reckoned together.
    """
    before = func.sum(Instalment.amount_minor).over(
        partition_by=Invoice.member_id, order_by=(Instalment.due_on, Instalment.id), rows=(None, 0)
    )
    paid = (
        select(Payment.member_id, func.sum(Payment.amount_minor).label("total"))
        .where(paid_by(day))
        .group_by(Payment.member_id)
        .subquery("paid")
    )
    left = func.coalesce(paid.c.total, 0) - before + Instalment.amount_minor
    settled = case((left <= 0, 0), (left >= Instalment.amount_minor, Instalment.amount_minor), else_=left)
    return (
        select(
            Instalment.id,
            Instalment.invoice_id,
            Invoice.member_id,
            Instalment.position,
            Instalment.due_on,
            Instalment.amount_minor,
            settled.label("settled_minor"),
            (Instalment.amount_minor - settled).label("open_minor"),
        )
        .join(Invoice, Invoice.id == Instalment.invoice_id)
        .outerjoin(paid, paid.c.member_id == Invoice.member_id)
        .where(live_on(day), agreed_on(day), *where)
        .subquery("part")
    )


def open_on(day: date, *where: ColumnElement[bool]) -> Any:
    """Subquery: the same, only what is open. Members that owe nothing are left out first: paid years cost no time."""
    claimed = select(Invoice.member_id, Invoice.amount_minor).where(Invoice.issued_on <= day, *where)
    paid = select(Payment.member_id, -Payment.amount_minor).where(paid_by(day))
    both = union_all(claimed, paid).subquery("both")
    owing = select(both.c.member_id).group_by(both.c.member_id).having(func.sum(both.c.amount_minor) > 0)
    part = instalments_on(day, Invoice.member_id.in_(owing), *where)
    return select(part).where(part.c.open_minor > 0).subquery("open_part")


def asked_on(day: date, *where: ColumnElement[bool]) -> Any:
    """Subquery: the same without what waivers take away, which is the oldest first, as in a member's standing."""
    part, granted = open_on(day, *where), granted_on(day)
    of_member = {"partition_by": part.c.member_id}
    each = (
        select(
            part,
            func.sum(part.c.open_minor).over(**of_member).label("owed"),
            func.sum(part.c.open_minor).over(**of_member, order_by=(part.c.due_on, part.c.id)).label("until"),
            func.coalesce(granted.c.waived_minor, 0).label("waived_minor"),
            func.coalesce(granted.c.waived_percent, 0).label("waived_percent"),
        )
        .outerjoin(granted, granted.c.member_id == part.c.member_id)
        .subquery("each_open")
    )
    share = each.c.owed * each.c.waived_percent
    left = each.c.until - each.c.waived_minor - (share - share % 100) // 100
    columns = [each.c[column.name] for column in part.c if column.name != "open_minor"]
    asked = case((left < each.c.open_minor, left), else_=each.c.open_minor).label("open_minor")
    return select(*columns, asked).where(left > 0).subquery("asked_part")


def totals_on(day: date) -> Any:
    """Subquery: for each invoice with something open on ``day`` how much, how much is overdue, since when."""
    part = open_on(day)
    return (
        select(
            part.c.invoice_id,
            func.sum(part.c.open_minor).label("open_minor"),
            func.sum(case((part.c.due_on < day, part.c.open_minor), else_=0)).label("overdue_minor"),
            func.min(part.c.due_on).label("due_on"),
        )
        .group_by(part.c.invoice_id)
        .subquery("sums")
    )


@dataclass(frozen=True, slots=True)
class Late:
    """A member with something overdue; ``suspended``: its vote is suspended for it."""

    days_overdue: int
    overdue_minor: int
    suspended: bool


def suspension_on(day: date) -> ColumnElement[int]:
    """How many days late suspends the vote on ``day``, by the tariff of its year."""
    terms = select(Tariff.suspend_after_days).where(Tariff.from_year <= day.year).order_by(Tariff.from_year.desc())
    return func.coalesce(terms.limit(1).scalar_subquery(), Policy("").suspend_after_days)


def list_late(on: date) -> dict[int, Late]:
    """Members with something overdue on ``on``. Two statements, four where holds, waivers or successions matter.

    Agrees with ``list_standing``: what is waived is not late, and a hold suspends nobody.
    """
    rows = db.session.execute(_late_statement(on)).all()
    if any(granted for *_facts, granted in rows) or (rows and list_heirs(on)):
        found = list_standing(on).items()
        return {key: Late(one.days_overdue, one.overdue_minor, not one.good) for key, one in found if one.overdue_minor}
    return {
        member_id: Late((on - oldest).days, int(overdue), (on - oldest).days > limit)
        for member_id, oldest, overdue, limit, _granted in rows
    }


@lru_cache(maxsize=8)
def _late_statement(on: date) -> Select[Any]:
    # Kept: composing it costs more than running it.
    part, granted = open_on(on), granted_on(on)
    return (
        select(
            part.c.member_id,
            func.min(part.c.due_on),
            func.sum(part.c.open_minor),
            suspension_on(on),
            func.count(granted.c.member_id),
        )
        .outerjoin(granted, granted.c.member_id == part.c.member_id)
        .where(part.c.due_on < on)
        .group_by(part.c.member_id)
    )


def select_invoices(actor: Actor, chosen: InvoiceFilter, on: date) -> Select[Any]:
    """The invoices ``actor`` may see: its own member's for representatives, all for who reads the ledger, else none."""
    sums, live = totals_on(on), live_on(on)
    last = select(func.max(Instalment.due_on)).where(Instalment.invoice_id == Invoice.id, agreed_on(on))
    due_on = func.coalesce(sums.c.due_on, case((live, last.scalar_subquery())), Invoice.issued_on)
    granted = granted_on(on)
    spared = func.coalesce(granted.c.hold + granted.c.waived_minor + granted.c.waived_percent, 0) > 0
    open_minor = func.coalesce(sums.c.open_minor, 0)
    statement = (
        select(
            Invoice.id,
            Invoice.number,
            Invoice.kind,
            Invoice.text,
            Invoice.fiscal_year,
            Invoice.issued_on,
            Invoice.currency,
            Invoice.amount_minor,
            Invoice.member_id,
            member_card.c.code.label("member_code"),
            member_card.c.name.label("member_name"),
            member_card.c.category_name,
            cast(due_on, Date).label("due_on") if db.engine.dialect.name != "sqlite" else due_on.label("due_on"),
            case((live, Invoice.amount_minor - open_minor), else_=0).label("paid_minor"),
            open_minor.label("open_minor"),
            func.coalesce(sums.c.overdue_minor, 0).label("overdue_minor"),
            live.label("live"),
            suspension_on(on).label("suspend_after_days"),
            spared.label("spared"),
        )
        .join(member_card, member_card.c.id == Invoice.member_id)
        .outerjoin(sums, sums.c.invoice_id == Invoice.id)
        .outerjoin(granted, granted.c.member_id == Invoice.member_id)
    )
    if not may_read_ledger(actor):
        statement = statement.where(Invoice.member_id == actor.pays_for if may_read_own_dues(actor) else false())
    return _narrowed(statement, chosen, sums, live)


def _narrowed(statement: Select[Any], chosen: InvoiceFilter, sums: Any, live: ColumnElement[bool]) -> Select[Any]:
    views = {
        "open": sums.c.open_minor > 0,
        "overdue": sums.c.overdue_minor > 0,
        "paid": and_(live, sums.c.invoice_id.is_(None)),
        "cancelled": ~live,
    }
    if chosen.view in views:
        statement = statement.where(views[chosen.view])
    if chosen.year is not None:
        statement = statement.where(Invoice.fiscal_year == chosen.year)
    if chosen.member_id is not None:
        statement = statement.where(Invoice.member_id == chosen.member_id)
    if chosen.category:
        statement = statement.where(member_card.c.category_code == chosen.category)
    if chosen.text:
        like = "%" + chosen.text.replace("/", "//").replace("%", "/%").replace("_", "/_") + "%"
        statement = statement.where(
            or_(
                *(column.ilike(like, escape="/") for column in (member_card.c.name, member_card.c.code, Invoice.number))
            )
        )
    return statement


def list_invoices(  # noqa: PLR0913 - a list, its filter and its page
    actor: Actor,
    chosen: InvoiceFilter | None = None,
    *,
    on: date | None = None,
    cursor: tuple[int, date, int] | None = None,
    backwards: bool = False,
    limit: int | None = None,
) -> list[InvoiceRow]:
    """Invoices as they stand on ``on`` (today), only those ``actor`` may see.

    What is open comes first, the oldest due day before the others; then what is settled, the newest first. ``cursor``:
    start after this (settled, due day, id), or before it when ``backwards``; backwards rows come nearest first.
    """
    day = on or today_here()
    found = select_invoices(actor, chosen or InvoiceFilter(), day).subquery("found")
    settled = case((found.c.open_minor > 0, 0), else_=1)
    year, month, of_month = (extract(part, found.c.due_on) for part in ("year", "month", "day"))
    place = (1 - 2 * settled) * _day_number(year, month, of_month)
    key = tuple_(settled, place, found.c.id)
    statement = select(found)
    if cursor is not None:
        due = cursor[1]
        number = (1 - 2 * cursor[0]) * _day_number(due.year, due.month, due.day)
        edge = tuple_(literal(cursor[0]), literal(number), literal(cursor[2]))
        statement = statement.where(key < edge if backwards else key > edge)
    order = [column.desc() if backwards else column.asc() for column in (settled, place, found.c.id)]
    rows = db.session.execute(statement.order_by(*order).limit(limit))
    return [InvoiceRow(**row._mapping, on=day) for row in rows]


def _day_number(year: Any, month: Any, day: Any) -> Any:
    """Rises with the day, in Python as in every database."""
    return year * 372 + month * 31 + day


def list_invoices_of(actor: Actor, member_id: int) -> list[InvoiceRow]:
    """The member's invoices as they stand today, if ``actor`` may see them."""
    return list_invoices(actor, InvoiceFilter(member_id=member_id))


def get_payment(payment_id: int) -> Payment:
    """The payment, or NotFoundError."""
    return fetch(Payment, payment_id)


def list_instalments(invoice: Invoice, on: date) -> Sequence[Any]:
    """The parts of a live invoice on ``on``: position, due_on, amount_minor, settled_minor, open_minor."""
    part = instalments_on(on)
    return db.session.execute(select(part).where(part.c.invoice_id == invoice.id).order_by(part.c.position)).all()


def list_unsent(fiscal_year: int, on: date, *, limit: int | None = None) -> Sequence[Invoice]:
    """Invoices of a fiscal year that are still open and were never sent, in the order of their numbers."""
    part = open_on(on)
    statement = select(Invoice).where(
        Invoice.fiscal_year == fiscal_year,
        Invoice.kind.not_in([CREDIT_NOTE, OPENING]),
        Invoice.id.in_(select(part.c.invoice_id)),
        ~exists().where(InvoiceSending.invoice_id == Invoice.id),
    )
    return db.session.scalars(statement.order_by(Invoice.year, Invoice.sequence).limit(limit)).all()


def list_payments(actor: Actor, member_id: int) -> Sequence[Payment]:
    """Payments of a member, newest first; empty when ``actor`` may not see them."""
    allowed = may_read_ledger(actor) or (may_read_own_dues(actor) and actor.pays_for == member_id)
    statement = select(Payment).where(Payment.member_id == member_id if allowed else false())
    return db.session.scalars(statement.order_by(Payment.received_on.desc(), Payment.id.desc())).all()
