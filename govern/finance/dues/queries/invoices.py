"""Invoices with what is paid and open of each, and payments."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any, NamedTuple

from sqlalchemy import BigInteger, ColumnElement, Select, and_, case, exists, extract, false, func, or_, select, tuple_
from sqlalchemy.orm import aliased, joinedload, lazyload

from govern.database import fetch, holds_text
from govern.extensions import db
from govern.finance.dues.models import AccountMovement, EarlyDiscount, OpenItem, Payment
from govern.finance.dues.queries.accounts import open_on, suspension_on
from govern.finance.dues.rules import may_read_ledger, may_read_own_dues
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.standing import InvoiceState, days_late, state_of
from govern.finance.invoices.models import Instalment, Invoice, InvoiceSending
from govern.finance.invoices.queries import agreed_on, live_on
from govern.finance.invoices.rules import NOTES, OPENING
from govern.kernel.actor import Actor
from govern.people.members.models import Succession
from govern.people.members.queries.membership import absorbed_by
from govern.people.members.queries.register import member_card
from govern.services.cluster.queries import today_here

SAME_MONEY_DAYS = timedelta(days=7)
"""A payment of the same member and amount so near to another may be the same money."""
AT_ONCE = 1000
"""So many keys go into one statement."""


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
    """An invoice as lists show it on a day, with the member that owes it.

    ``due_on`` is the oldest unpaid due day, or the last one. ``items``: its open instalments, the oldest first.
    ``moved``: the reader's member has merged and this invoice went to its successor, whose payments it may not see.
    """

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
    credited_minor: int
    written_off_minor: int
    live: bool
    suspend_after_days: int
    items: Sequence[Any]
    on: date
    moved: bool = False

    @property
    def open_minor(self) -> int:
        return sum(item.open_minor for item in self.items)

    @property
    def to_pay_minor(self) -> int:
        return sum(item.to_pay_minor for item in self.items)

    @property
    def paid_minor(self) -> int:
        return self.amount_minor - self.credited_minor - self.written_off_minor - self.open_minor if self.live else 0

    @property
    def days_late(self) -> int:
        """Days since the oldest due day of what is to pay; 0 when nothing is late."""
        return max((days_late(item.due_on, item.to_pay_minor, self.on) for item in self.items), default=0)

    @property
    def state(self) -> InvoiceState:
        if not self.live:
            return InvoiceState(self.kind) if self.kind in NOTES else InvoiceState.CANCELLED
        if self.moved:
            return InvoiceState.MOVED
        if self.written_off_minor and not self.items:
            return InvoiceState.WRITTEN_OFF
        return state_of(self.paid_minor + self.open_minor, self.paid_minor, self.days_late)

    @property
    def suspends(self) -> bool:
        """Late enough for the member's vote to be suspended, and no relief that keeps it."""
        return self.days_late > self.suspend_after_days and not self.items[0].held

    @property
    def cursor(self) -> str:
        """Where the next page of a list starts: what is open comes first."""
        return f"{0 if self.items else 1}_{self.due_on.isoformat()}_{self.id}"


def credited_on(day: date) -> ColumnElement[int]:
    """What credit notes over a part had taken off the invoice by ``day``."""
    note = aliased(Invoice)
    total = select(-func.sum(note.amount_minor)).where(note.corrects_id == Invoice.id, note.issued_on <= day)
    return _whole(total)


def written_off_on(day: date) -> ColumnElement[int]:
    """What was written off of the invoice by ``day``, less what was recovered: that counts as paid."""
    total = select(-func.sum(AccountMovement.amount_minor)).where(
        AccountMovement.invoice_id == Invoice.id, AccountMovement.on <= day
    )
    return _whole(total)


def _whole(total: Select[int]) -> ColumnElement[int]:
    """The sum for each invoice as an integer; PostgreSQL would give a decimal."""
    return func.coalesce(total.correlate(Invoice).scalar_subquery(), 0).cast(BigInteger)


def sum_movements(invoice: Invoice, kind: MovementKind) -> int:
    """Return what is written off of the invoice, or recovered of that."""
    total = select(func.coalesce(func.sum(AccountMovement.amount_minor), 0))
    return abs(int(db.session.scalars(total.filter_by(invoice_id=invoice.id, kind=kind)).one()))


def sum_prepaid(invoices: Sequence[Invoice]) -> dict[int, int]:
    """Return by new invoice what the credit of its member has paid of it; all were issued on one day."""
    prepaid = {invoice.id: invoice.amount_minor for invoice in invoices}
    credit = Counter[int]()
    for invoice in invoices:
        credit[invoice.member_id] += invoice.amount_minor
    members = list(credit)
    for start in range(0, len(members), AT_ONCE):
        which = (OpenItem.member_id.in_(members[start : start + AT_ONCE]), open_on(invoices[0].issued_on))
        for item in db.session.execute(
            select(OpenItem.member_id, OpenItem.invoice_id, OpenItem.open_minor).where(*which)
        ):
            credit[item.member_id] -= item.open_minor
            if item.invoice_id in prepaid:
                prepaid[item.invoice_id] -= item.open_minor

    # An invoice that falls due before one that was paid early takes that payment, and the other one reopens.
    # That is no credit: the member had only as much as the new invoices exceed all that it owes now.
    for invoice in invoices:
        prepaid[invoice.id] = min(prepaid[invoice.id], max(credit[invoice.member_id], 0))
        credit[invoice.member_id] -= prepaid[invoice.id]
    return prepaid


def asks_refund_back(invoice: Invoice) -> bool:
    found = select(AccountMovement.id).filter_by(kind=MovementKind.RECLAIMED, text=invoice.number)
    return db.session.scalar(found.limit(1)) is not None


def has_open(day: Any, *where: ColumnElement[bool]) -> ColumnElement[bool]:
    """Condition: something of the invoice is open on ``day``."""
    return exists().where(OpenItem.invoice_id == Invoice.id, open_on(day), *where).correlate(Invoice)


def is_to_send(day: date) -> ColumnElement[bool]:
    """Condition: the invoice has to reach its member. It is open, or credit paid it at its issue.

    One that was paid later has evidently arrived. One that credit paid is still needed for the member's tax.
    """
    return or_(has_open(day), and_(live_on(day), ~has_open(Invoice.issued_on)))


def is_overdue(day: date) -> ColumnElement[bool]:
    """Condition: the item is to pay, and its day has passed."""
    return and_(OpenItem.to_pay_minor > 0, OpenItem.due_on < day)


def list_invoices(  # noqa: PLR0913 - a list, its filter and its page
    actor: Actor,
    chosen: InvoiceFilter | None = None,
    *,
    on: date | None = None,
    cursor: tuple[int, date, int] | None = None,
    backwards: bool = False,
    limit: int | None = None,
) -> list[InvoiceRow]:
    """Return invoices as they stand on ``on`` (today), only those ``actor`` may see.

    What is open comes first, the oldest due day before the others; then what is settled, the newest first. ``cursor``:
    start after this (settled, due day, id), or before it when ``backwards``; backwards rows come nearest first.
    """
    day, chosen = on or today_here(), chosen or InvoiceFilter()
    rows: list[Any] = []
    kinds = {"open": [0], "overdue": [0], "paid": [1], "cancelled": [1]}.get(chosen.view, [0, 1])
    for settled in kinds[::-1] if backwards else kinds:
        if cursor and (settled > cursor[0] if backwards else settled < cursor[0]):
            continue
        statement, key = _select_settled(day) if settled else _select_open(day)
        if cursor and cursor[0] == settled:
            edge = (-_day_number(cursor[1].year, cursor[1].month, cursor[1].day) if settled else cursor[1], cursor[2])
            statement = statement.where(tuple_(*key) < edge if backwards else tuple_(*key) > edge)
        statement = statement.where(*_conditions(actor, chosen, day))
        statement = statement.order_by(*(column.desc() if backwards else column for column in key))
        rows += db.session.execute(statement.limit(limit and limit - len(rows))).all()
    items: dict[int, list[Any]] = {row.id: [] for row in rows}
    found = select(OpenItem.__table__).where(open_on(day), OpenItem.invoice_id.in_(items))
    for item in db.session.execute(found.order_by(OpenItem.due_on, OpenItem.instalment_id)):
        items[item.invoice_id].append(item)
    listed = [InvoiceRow(**row._mapping, items=items[row.id], on=day) for row in rows]
    if actor.left_id is not None and not may_read_ledger(actor):
        return _without_successor(listed, actor.left_id, day)
    return listed


def _without_successor(rows: list[InvoiceRow], member_id: int, day: date) -> list[InvoiceRow]:
    """Return the rows as a member that has merged reads them: of what moved, nothing but that it moved."""
    merged_on = select(Succession.on).where(Succession.from_id == member_id, Succession.on <= day).scalar_subquery()
    open_since = select(OpenItem.invoice_id).where(
        OpenItem.invoice_id.in_([row.id for row in rows]), OpenItem.until_on >= merged_on
    )
    moved = set(db.session.scalars(open_since))
    if not moved:
        return rows
    shown = []
    # Not what is open first, which would tell what the successor has paid.
    for row in sorted(rows, key=lambda row: row.id, reverse=True):
        if row.id in moved and row.live:
            shown.append(replace(row, moved=True, items=[], member_id=member_id, written_off_minor=0))
        else:
            shown.append(row)
    return shown


def _select_rows(day: date, due_on: Any) -> Select[Any]:
    return select(
        Invoice.id,
        Invoice.number,
        Invoice.kind,
        Invoice.text,
        Invoice.fiscal_year,
        Invoice.issued_on,
        Invoice.currency,
        Invoice.amount_minor,
        member_card.c.id.label("member_id"),
        member_card.c.code.label("member_code"),
        member_card.c.name.label("member_name"),
        member_card.c.category_name,
        due_on.label("due_on"),
        credited_on(day).label("credited_minor"),
        written_off_on(day).label("written_off_minor"),
        live_on(day).label("live"),
        suspension_on(day).label("suspend_after_days"),
    )


def _select_open(day: date) -> tuple[Select[Any], Sequence[Any]]:
    """Select each open invoice by its oldest open item, in the order of an index: a page reads only its own rows."""
    first, other = aliased(OpenItem), aliased(OpenItem)
    older = tuple_(other.due_on, other.instalment_id) < tuple_(first.due_on, first.instalment_id)
    statement = (
        _select_rows(day, first.due_on)
        .join_from(first, Invoice, Invoice.id == first.invoice_id)
        .join(member_card, member_card.c.id == first.member_id)
        .where(open_on(day, first), ~exists().where(other.invoice_id == first.invoice_id, open_on(day, other), older))
    )
    return statement, (first.due_on, first.invoice_id)


def _select_settled(day: date) -> tuple[Select[Any], Sequence[Any]]:
    last = select(func.max(Instalment.due_on)).where(Instalment.invoice_id == Invoice.id, agreed_on(day))
    due_on = case((live_on(day), last.scalar_subquery()), else_=Invoice.issued_on)
    statement = _select_rows(day, due_on).join_from(Invoice, member_card, member_card.c.id == Invoice.member_id)
    place = -_day_number(*(extract(part, due_on) for part in ("year", "month", "day")))
    return statement.where(~has_open(day)), (place, Invoice.id)


def _day_number(year: Any, month: Any, day: Any) -> Any:
    """Rises with the day, in Python as in every database."""
    return year * 372 + month * 31 + day


def _conditions(actor: Actor, chosen: InvoiceFilter, day: date) -> list[ColumnElement[bool]]:
    views = {"overdue": has_open(day, is_overdue(day)), "paid": live_on(day), "cancelled": ~live_on(day)}
    found = [views[chosen.view]] if chosen.view in views else []
    member_id = chosen.member_id
    if not may_read_ledger(actor):
        if not may_read_own_dues(actor) or member_id not in (None, actor.pays_for):
            return [false()]
        member_id = actor.pays_for
    if member_id is not None:
        found.append(or_(Invoice.member_id == member_id, Invoice.member_id.in_(absorbed_by(member_id, day))))
    if chosen.year is not None:
        found.append(Invoice.fiscal_year == chosen.year)
    if chosen.category:
        found.append(member_card.c.category_code == chosen.category)
    if chosen.text:
        columns = (member_card.c.name, member_card.c.code, Invoice.number)
        found.append(holds_text(chosen.text, *columns))
    return found


def list_invoices_of(actor: Actor, member_id: int) -> list[InvoiceRow]:
    """Return the invoices of a member and of those it took over, if ``actor`` may see them."""
    return list_invoices(actor, InvoiceFilter(member_id=member_id))


class InstalmentRow(NamedTuple):
    """An instalment on a day. ``settled_minor``: paid, credited or written off; ``item``: None once all of it is."""

    position: int
    due_on: date
    amount_minor: int
    settled_minor: int
    open_minor: int
    item: OpenItem | None


def list_instalments(invoice: Invoice, on: date) -> list[InstalmentRow]:
    """Return the parts of an invoice that is live on ``on``."""
    statement = (
        select(Instalment, OpenItem)
        .join(Invoice, Invoice.id == Instalment.invoice_id)
        .outerjoin(OpenItem, and_(OpenItem.instalment_id == Instalment.id, open_on(on)))
        .where(Invoice.id == invoice.id, live_on(on), agreed_on(on))
        .options(lazyload("*"))
    )
    rows = []
    for part, item in db.session.execute(statement.order_by(Instalment.position)):
        minor = item.open_minor if item else 0
        rows.append(
            InstalmentRow(part.position, part.due_on, part.amount_minor, part.amount_minor - minor, minor, item)
        )
    return rows


def list_unsent(fiscal_year: int, on: date, *, limit: int | None = None) -> Sequence[Invoice]:
    """Return invoices of a fiscal year that are to be sent and never were, in the order of their numbers."""
    statement = select(Invoice).where(
        Invoice.fiscal_year == fiscal_year,
        Invoice.kind != OPENING,
        is_to_send(on),
        ~exists().where(InvoiceSending.invoice_id == Invoice.id),
    )
    return db.session.scalars(statement.order_by(Invoice.year, Invoice.sequence).limit(limit)).all()


def get_payment(payment_id: int) -> Payment:
    return fetch(Payment, payment_id)


def list_payments(actor: Actor, member_id: int) -> Sequence[Payment]:
    """Return the payments of a member, newest first; none when ``actor`` may not see them."""
    allowed = may_read_ledger(actor) or (may_read_own_dues(actor) and actor.pays_for == member_id)
    statement = select(Payment).where(Payment.member_id == member_id if allowed else false())
    statement = statement.options(joinedload(Payment.discount))
    return db.session.scalars(statement.order_by(Payment.received_on.desc(), Payment.id.desc())).all()


def select_payments_near(first: date, last: date) -> Select[Payment]:
    """Select the payments that stand and that money of these days can be, oldest first."""
    near = Payment.received_on.between(first - SAME_MONEY_DAYS, last + SAME_MONEY_DAYS)
    came_in = Payment.id.not_in(select(EarlyDiscount.payment_id))
    return select(Payment).where(near, came_in, Payment.reversed_on.is_(None)).order_by(Payment.received_on, Payment.id)
